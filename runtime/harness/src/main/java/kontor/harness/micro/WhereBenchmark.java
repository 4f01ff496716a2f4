package kontor.harness.micro;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** A condition with an equality and a range. */
@State(Scope.Thread)
public class WhereBenchmark {
    private final NounModel noun = Fixtures.noun("Reading");
    private final JsonNode where = Json.parse("{\"meter\":\"m7\",\"amount\":{\"$gte\":10,\"$lt\":500}}");
    private final Filter filter = Filters.parse(where, noun);
    private final EntityState row = new EntityState(
            1,
            Fixtures.NOW,
            Fixtures.NOW,
            false,
            Json.object().put("id", "r1").put("meter", "m7").put("amount", 250).put("touched", 0),
            "");

    /** It is read, and checked against the noun. */
    @Benchmark
    public Filter parse() {
        return Filters.parse(where, noun);
    }

    /** It is tested on a row that matches. */
    @Benchmark
    public boolean test() {
        return Matching.test(filter, noun, "r1", row);
    }
}
