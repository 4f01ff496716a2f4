package kontor.testrunner;

/** The run cannot start, for a reason that the message explains to the user. */
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    Refusal(String message) {
        super(message);
    }
}
