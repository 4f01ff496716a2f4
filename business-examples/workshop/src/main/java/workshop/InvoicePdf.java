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

    static byte[] of(Invoice invoice, LocalDate day) throws IOException {
        try (var document = new PDDocument();
                var fontFile = PDDocument.class.getResourceAsStream(FONT)) {
            var sheet = new PDPage(PDRectangle.A4);
            document.addPage(sheet);
            try (var page = new PDPageContentStream(document, sheet)) {
                new InvoicePdf(page, PDType0Font.load(document, fontFile)).print(invoice, day);
            }
            var bytes = new ByteArrayOutputStream();
            document.save(bytes);
            return bytes.toByteArray();
        }
    }

    private void print(Invoice invoice, LocalDate day) throws IOException {
        line("Werkstatt Limmat, Zürich", day.format(DateTimeFormatter.ofPattern("d. MMMM uuuu", Workshop.SWISS)));
        line("Rechnung " + invoice.reference(), "");
        height -= LINE;
        for (var item : invoice.items()) {
            line(item.description(), francs(item.amount()));
        }
        for (var tax : Objects.requireNonNullElse(invoice.taxes(), List.<Invoice.Tax>of())) {
            line("MWST " + tax.rate() + " % auf " + francs(tax.net()), francs(tax.amount()));
        }
        line("Rundung", francs(Objects.requireNonNullElse(invoice.rounding(), BigDecimal.ZERO)));
        height -= LINE;
        line("Total", francs(invoice.amount()));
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
