package kontor.store.cut;

/** An attempt cannot be proved consistent; the message says why. Another attempt may succeed. */
final class Voided extends RuntimeException {
    private static final long serialVersionUID = 1;

    Voided(String reason) {
        super(reason, null, false, false);
    }
}
