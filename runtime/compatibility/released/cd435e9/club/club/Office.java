package club;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.sdk.Do.*;

import java.util.List;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.StoredFile;
import kontor.sdk.builtin.Invoice;

/** Leaves files, a numbered invoice, an agent's turn, and a run whose branches sleep. */
public final class Office implements Business {
    final Rule card = on($.Card.ordered, order -> {
        var terms = StoredFile.create("terms.txt", "text/plain", "Terms".getBytes(UTF_8));
        var photo = StoredFile.create("photo.txt", "text/plain", "Photo".getBytes(UTF_8));
        db.create($.Card, new Card(order.id(), terms, photo, 0));
        var items = List.of(new Invoice.Item("Card", money("10.00"), 1L).taxed("8.1"));
        send(
                $.Invoice.create,
                Invoice.Create.of(order.id(), "CHF", items)
                        .withPrices(Invoice.Prices.NET)
                        .inSeries("C"));
        ai.agent("Be brief.").conversation(order.id()).ask("Greet the member.");
        var points = all(List.of(1, 2, 3), Integer.class, n -> {
            int worth = step("worth", Integer.class, key -> n * 10);
            sleep(days(n));
            return worth;
        });
        db.update(
                $.Card,
                order.id(),
                $.Card.points.plus(points.stream().mapToInt(n -> n).sum()));
    });
}
