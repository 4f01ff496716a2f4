package workshop;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.text.NumberFormat;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import kontor.sdk.builtin.Invoice;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.jspecify.annotations.Nullable;

/** Prints an invoice on one page, with PDFBox. */
final class InvoicePdf {
    /** PDFBox brings this font, so the page does not depend on those of the machine. */
    private static final String FONT = "/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf";

    private static final float LEFT = 70;
    private static final float RIGHT = 525;
    private static final float SIZE = 11;
    private static final float LINE = 20;

    private final PDPageContentStream page;
    private final PDFont font;
    private float height = 760;

    private InvoicePdf(PDPageContentStream page, PDFont font) {
        this.page = page;
        this.font = font;
    }

    static byte[] of(Invoice invoice) throws IOException {
        try (var document = new PDDocument();
                var fontFile = PDDocument.class.getResourceAsStream(FONT)) {
            var sheet = new PDPage(PDRectangle.A4);
            document.addPage(sheet);
            try (var page = new PDPageContentStream(document, sheet)) {
                new InvoicePdf(page, PDType0Font.load(document, fontFile)).print(invoice);
            }
            var bytes = new ByteArrayOutputStream();
            document.save(bytes);
            return bytes.toByteArray();
        }
    }

    private void print(Invoice invoice) throws IOException {
        var details = Objects.requireNonNull(invoice.details());
        party(details.seller());
        party(details.buyer());
        line((invoice.corrects() == null ? "Rechnung " : "Gutschrift ") + invoice.reference(), "");
        lineIfGiven("Zur Rechnung", invoice.correctsReference());
        lineIfGiven("Datum", day(details.issuedOn()));
        lineIfGiven("Leistungsdatum", day(details.suppliedOn()));
        lineIfGiven("Zahlbar bis", day(details.dueOn()));
        height -= LINE;
        amounts(invoice);
        height -= LINE;
        lineIfGiven("Ohne MWST", details.exemption());
        lineIfGiven("Bemerkung", details.note());
    }

    private void party(Invoice.@Nullable Party party) throws IOException {
        if (party != null) {
            line(party.name(), Objects.requireNonNullElse(party.taxId(), ""));
            for (var part : Objects.requireNonNullElse(party.address(), List.<String>of())) {
                line(part, "");
            }
            height -= LINE;
        }
    }

    private void amounts(Invoice invoice) throws IOException {
        for (var item : invoice.items()) {
            var units = item.unitPrice() == null ? "" : ", " + item.units() + " × " + francs(item.unitPrice());
            line(item.description() + units, francs(item.amount()));
        }
        for (var tax : Objects.requireNonNullElse(invoice.taxes(), List.<Invoice.Tax>of())) {
            line("MWST " + tax.rate() + " % auf " + francs(tax.net()), francs(tax.amount()));
        }
        line("Rundung", francs(Objects.requireNonNullElse(invoice.rounding(), BigDecimal.ZERO)));
        height -= LINE;
        line("Total", francs(invoice.amount()));
    }

    private static @Nullable String day(@Nullable LocalDate day) {
        return day == null ? null : day.format(DateTimeFormatter.ofPattern("d. MMMM uuuu", Workshop.SWISS));
    }

    private void lineIfGiven(String label, @Nullable String value) throws IOException {
        if (value != null) {
            line(label, value);
        }
    }

    private static String francs(BigDecimal amount) {
        return NumberFormat.getCurrencyInstance(Workshop.SWISS).format(amount);
    }

    private void line(String left, String right) throws IOException {
        write(left, LEFT);
        write(right, RIGHT - font.getStringWidth(right) * SIZE / 1000);
        height -= LINE;
    }

    private void write(String text, float from) throws IOException {
        page.beginText();
        page.setFont(font, SIZE);
        page.newLineAtOffset(from, height);
        page.showText(text);
        page.endText();
    }
}
