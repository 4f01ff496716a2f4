package workshop;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.newId;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.step;
import static kontor.sdk.Do.user;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import kontor.sdk.Business;
import kontor.sdk.Question;
import kontor.sdk.Rule;
import kontor.sdk.StoredFile;
import kontor.sdk.builtin.API.Response;
import kontor.sdk.builtin.Email.Mail;
import kontor.sdk.builtin.Invoice;

/** Takes a photo from a customer's browser, asks about the price by a link, and mails the invoice as a PDF. */
public final class Workshop implements Business {
    static final Locale SWISS = Locale.of("de", "CH");
    private static final ZoneId ZURICH = ZoneId.of("Europe/Zurich");
    private static final String VAT = "8.1";
    private static final Invoice.Party SELLER =
            new Invoice.Party("Werkstatt Limmat", List.of("Musterstrasse 1", "8005 Zürich"), "CHE-000.000.000 MWST");

    final Rule request = on($.API.called, call -> {
                var email = call.query() == null ? null : call.query().get("email");
                if (!"/repairs".equals(call.path()) || email == null || call.raw() == null) {
                    return Response.error(400, "POST the photo to /api/repairs?email=ADDRESS");
                }
                var repair = db.create($.Repair, new Repair(newId(), email, call.file(), null, null));
                return Response.ok(Map.of("id", repair.id()));
            })
            .parallel();

    final Rule quote = on($.Repair.quoted, quoted -> {
        var decision = user.decide(Question.choice("quote", "Shall we repair it?", "yes", "no")
                .about($.Repair, quoted.repair())
                .to(db.get($.Repair, quoted.repair()).email())
                .showing("price with VAT", "CHF " + quoted.price().toPlainString())
                .within(days(14)));
        db.update($.Repair, quoted.repair(), $.Repair.answer.to(decision.outcome()));
    });

    final Rule bill = on($.Repair.finished, done -> {
                var repair = db.get($.Repair, done.repair());
                var today = LocalDate.ofInstant(now(), ZURICH);
                var items = List.of(
                        Invoice.Item.of("Arbeit", 1, done.labour()).taxed(VAT),
                        Invoice.Item.of("Material", 1, done.parts()).taxed(VAT));
                var buyer = new Invoice.Party(
                        done.name() == null ? "Auftrag " + repair.id() : done.name(), done.address(), null);
                var details = Invoice.Details.issued(today)
                        .supplied(today)
                        .due(today.plusDays(30))
                        .between(SELLER, buyer);
                var invoice = send(
                        $.Invoice.create,
                        Invoice.Create.of(repair.id(), "CHF", items)
                                .withPrices(Invoice.Prices.NET)
                                .roundedTo("0.05")
                                .withDetails(details)
                                .inSeries("RE-" + today.getYear()));
                var pdf = step(
                        "print",
                        StoredFile.class,
                        _ -> StoredFile.create(
                                invoice.reference() + ".pdf", "application/pdf", InvoicePdf.of(invoice)));
                db.update($.Repair, repair.id(), $.Repair.invoice.to(pdf));
                send(
                        $.Email.send,
                        Mail.to(repair.email(), "invoice", invoice)
                                .with("due", today.plusDays(30))
                                .forReader(SWISS, ZURICH)
                                .attach(pdf));
            })
            .parallel();

    // Only the owner of the address can confirm it. The invoice stays, because the law wants it kept.
    final Rule erase = on($.Repair.erase, wanted -> {
        var decision =
                user.decide(Question.choice("erasure", "Shall we erase your address and your photo?", "erase", "keep")
                        .about($.Repair, wanted.repair())
                        .to(db.get($.Repair, wanted.repair()).email())
                        .within(days(14)));
        if (decision.outcome().equals("erase")) {
            db.forget($.Repair, wanted.repair());
        }
    });
}
