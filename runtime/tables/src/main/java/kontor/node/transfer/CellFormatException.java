package kontor.node.transfer;

/** A cell cannot be parsed as its field's type. The message says what was expected. */
final class CellFormatException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CellFormatException(String message) {
        // No stack trace: many rows may be refused, and it would add nothing.
        super(message, null, false, false);
    }

    static CellFormatException expected(String what, String got) {
        return new CellFormatException("expected " + what + ", got " + Cells.quoted(got));
    }
}
