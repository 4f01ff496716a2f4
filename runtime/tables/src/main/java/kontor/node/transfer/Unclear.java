package kontor.node.transfer;

/** A file is ambiguous, or unreadable without further options. The message names the option to give. */
public final class Unclear extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Unclear(String message) {
        super(message);
    }
}
