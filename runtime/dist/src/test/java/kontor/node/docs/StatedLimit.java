package kontor.node.docs;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.kernel.Limits;

/** A size of {@link Limits}, with the phrases by which a text refers to it. */
enum StatedLimit {
    MESSAGE(
            Limits.MESSAGE,
            "(message|event)('s)? (data|payload)|(data|payload) of (a|an|one) (message|event)|an? (message|event) (can|may|is limited)",
            "message|event"),
    ENTITY(Limits.ENTITY, "entity('s)? state(?! together)|state of an entity|an entity (can|may|is limited)", "entity"),
    VALUE(Limits.VALUE, "step's (request|result)|result of a step|a step records|`first` \\| [\\d,]+ items", "step"),
    BRANCH_RESULTS(Limits.BRANCH_RESULTS, "results of (one|an) `all`", "`all`");

    private static final String SIZE = "(?<size>\\d+(\\.\\d+)? [KMG]iB)";

    private final int bytes;
    private final String subject;
    private final String unit;

    /** The subject precedes the size in its sentence; the unit follows it, as in "per message". */
    StatedLimit(int bytes, String subject, String unit) {
        this.bytes = bytes;
        this.subject = subject;
        this.unit = unit;
    }

    /** Returns the limit as the manual writes it. */
    String size() {
        var kib = bytes / 1024;
        return kib < 1024
                ? kib + " KiB"
                : BigDecimal.valueOf(kib / 1024.0).stripTrailingZeros().toPlainString() + " MiB";
    }

    /** Returns the passages that state this limit, correctly or not. */
    List<MatchResult> statementsIn(String text) {
        var unwrapped = text.replaceAll("\\s+", " ");
        var sizeLast = "(?i)(" + subject + ")[^.;\\d]{0,50}" + SIZE;
        var sizeFirst = SIZE + " (of \\w+ )?(per|an?|for (an?|each|one)) (" + unit + ")(?!\\w)";
        return Stream.of(sizeLast, sizeFirst)
                .flatMap(form -> Pattern.compile(form).matcher(unwrapped).results())
                .toList();
    }

    List<String> contradictionsIn(String text) {
        return statementsIn(text).stream()
                .filter(found -> !found.group("size").equals(size()))
                .map(MatchResult::group)
                .toList();
    }
}
