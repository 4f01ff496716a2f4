package kontor.store.embedded.backup;

/** An item of a backup is missing, cut or altered. The message names it. */
final class Damage extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private static final String MISSING = "is missing";

    Damage(String item, String problem) {
        super(item + " " + problem);
    }

    static Damage missing(String item) {
        return new Damage(item, MISSING);
    }

    static Damage cut(String item) {
        return new Damage(item, "is cut short");
    }

    static Damage altered(String item, String evidence) {
        return new Damage(item, "is altered (" + evidence + ")");
    }

    boolean isMissing() {
        return text().endsWith(MISSING);
    }

    String text() {
        return String.valueOf(getMessage());
    }
}
