package kontor.node.simulation.lives;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import kontor.kernel.run.OwnCode;
import kontor.testkit.virtual.Outside;
import kontor.testkit.virtual.Witness;
import org.jspecify.annotations.Nullable;

/** The service that the steps of drawn programs call. */
public final class Partner {
    static final String OUTAGE = "the partner is down";

    private static final ScopedValue<Partner> CURRENT = ScopedValue.newInstance();

    private final Map<String, Set<Request>> requests = new HashMap<>();
    private final Predicate<String> scores;

    private record Request(String key, String what, String value) {}

    /** Takes the test of whether a loan can be scored at the moment. */
    Partner(Predicate<String> scores) {
        this.scores = scores;
    }

    /** Has an effect for a run, unless the same request came before. */
    public static void call(String key, String run, String what, @Nullable Object value) {
        var text = value instanceof Number ? Field.meaning(new BigDecimal(value.toString())) : String.valueOf(value);
        CURRENT.get().requests.computeIfAbsent(run, _ -> new LinkedHashSet<>()).add(new Request(key, what, text));
    }

    /** Has the same effect, but makes the step's body capture one more value. */
    public static void callNoting(int unused, String key, String run, String what, @Nullable Object value) {
        call(key, run, what, value);
    }

    public static void score(String loan) throws IOException {
        if (!CURRENT.get().scores.test(loan)) {
            throw new IOException(OUTAGE);
        }
    }

    Outside asOutside() {
        return new Outside() {
            @Override
            public JsonNode call(Witness.Call call) {
                throw new UnsupportedOperationException("drawn programs use no connector: " + call);
            }

            @Override
            public OwnCode.Ending execute(Witness.Call call, OwnCode code) {
                return ScopedValue.where(CURRENT, Partner.this).call(code::execute);
            }
        };
    }

    /** Returns a run's effects. Ids and random numbers, which begin with #, are numbered: it only matters which of them are equal. */
    List<String> effects(String run) {
        var all = requests.getOrDefault(run, Set.of());
        var ids = all.stream()
                .map(Request::value)
                .filter(value -> value.startsWith("#"))
                .distinct()
                .toList();
        return all.stream()
                .map(one -> (one.what() + " "
                                + (ids.contains(one.value()) ? "#" + ids.indexOf(one.value()) : one.value()))
                        .strip())
                .toList();
    }
}
