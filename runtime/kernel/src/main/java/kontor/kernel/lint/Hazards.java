package kontor.kernel.lint;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The places in the code of one rule whose result depends on a guarantee of edition 2. Fields are named like {@code Debtor.owed}.
 *
 * @param overwrites the writes of a field that was read before, by field
 * @param unchecked the first write of a value that is computed from a message or a result, by field
 * @param lateSets the first write of a computed value after a call that may fail, by field
 * @param sets the first write of each field
 * @param places the first place of each other kind
 */
record Hazards(
        Map<String, Overwrite> overwrites,
        Map<String, String> unchecked,
        Map<String, String> lateSets,
        Map<String, String> sets,
        Map<Kind, String> places) {
    static final Hazards NONE = new Hazards(Map.of(), Map.of(), Map.of(), Map.of(), Map.of());

    enum Kind {
        READS_TIME,
        WAITS,
        EACH,
        EFFECT_AFTER_EACH,
        EFFECT_AFTER_STOPPED_UNDO,
        FIRST_OF_EVENTS,
        EQUAL_WAITS
    }

    /**
     * The places of a read and of the write that follows it.
     *
     * @param effect that of an effect or wait in between; null if there is none
     */
    record Overwrite(String read, @Nullable String effect, String write) {}
}
