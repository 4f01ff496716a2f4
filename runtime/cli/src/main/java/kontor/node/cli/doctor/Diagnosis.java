package kontor.node.cli.doctor;

import java.util.Locale;

/**
 * The result of one of the doctor's checks.
 *
 * @param name the subject of the check
 * @param state the verdict
 * @param found the observation behind the verdict
 * @param advice the recommended action, or empty if none is needed
 */
public record Diagnosis(String name, State state, String found, String advice) {
    public enum State {
        OK,
        NOTE,
        SKIPPED,
        FAILED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Diagnosis ok(String name, String found) {
        return new Diagnosis(name, State.OK, found, "");
    }

    /** Worth knowing, but not an obstacle. */
    static Diagnosis note(String name, String found, String advice) {
        return new Diagnosis(name, State.NOTE, found, advice);
    }

    /** Not checked, because something else prevents it. */
    static Diagnosis skipped(String name, String found, String advice) {
        return new Diagnosis(name, State.SKIPPED, found, advice);
    }

    /** A node would not start, or would not work well. */
    static Diagnosis failed(String name, String found, String advice) {
        return new Diagnosis(name, State.FAILED, found, advice);
    }

    public boolean isFailed() {
        return state == State.FAILED;
    }
}
