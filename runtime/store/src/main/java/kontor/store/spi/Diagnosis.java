package kontor.store.spi;

import java.util.Locale;

/**
 * The result of one of the checks of {@code ./kontor doctor}.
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

    public static Diagnosis ok(String name, String found) {
        return new Diagnosis(name, State.OK, found, "");
    }

    /** Worth knowing, but not an obstacle. */
    public static Diagnosis note(String name, String found, String advice) {
        return new Diagnosis(name, State.NOTE, found, advice);
    }

    /** Not checked, because something else prevents it. */
    public static Diagnosis skipped(String name, String found, String advice) {
        return new Diagnosis(name, State.SKIPPED, found, advice);
    }

    /** A node would not start, or would not work well. */
    public static Diagnosis failed(String name, String found, String advice) {
        return new Diagnosis(name, State.FAILED, found, advice);
    }

    public boolean isFailed() {
        return state == State.FAILED;
    }
}
