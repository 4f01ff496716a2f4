package kontor.harness.report;

import java.util.List;
import java.util.Locale;

/** The elements that all charts are drawn with. */
final class Svg {
    /** Distinguishable with the common kinds of colour blindness. */
    static final List<String> COLOURS = List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00");

    static final int WIDTH = 720;
    static final String END = "</svg>\n";

    private Svg() {}

    /** The beginning of a document, with a white background and its title at {@code left}. */
    static String begin(int height, int left, String title) {
        return "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 " + WIDTH + " " + height + "' width='" + WIDTH
                + "' font-family='sans-serif' font-size='13' fill='#222' role='img'>\n<title>" + escape(title)
                + "</title>\n<rect width='100%' height='100%' fill='#fff'/>\n"
                + text(left, 26, "font-size='16' font-weight='bold'", title);
    }

    static String dot(double x, double y, String colour) {
        return "<circle cx='" + round(x) + "' cy='" + round(y) + "' r='4' fill='" + colour + "'/>\n";
    }

    static String line(double x1, double y1, double x2, double y2, String colour) {
        return "<path d='M" + round(x1) + " " + round(y1) + "L" + round(x2) + " " + round(y2) + "' stroke='" + colour
                + "'/>\n";
    }

    static String box(double x, double y, double width, double height, String colour) {
        return "<rect x='" + round(x) + "' y='" + round(y) + "' width='" + round(width) + "' height='" + round(height)
                + "' fill='" + colour + "'/>\n";
    }

    static String text(double x, double y, String attributes, String text) {
        return "<text x='" + round(x) + "' y='" + round(y) + "' " + attributes + ">" + escape(text) + "</text>\n";
    }

    static String round(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }
}
