package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kontor.kernel.model.Json;
import kontor.kernel.port.Connector;
import kontor.kernel.run.OwnCode;
import kontor.kernel.run.Provisions;
import kontor.kernel.run.StepKind;
import kontor.testkit.virtual.Outside;
import kontor.testkit.virtual.Witness.Call;
import kontor.virtual.DefaultAnswers;
import kontor.virtual.VirtualStripe;
import org.jspecify.annotations.Nullable;

/**
 * The outside world of a rehearsal. It records every call, and answers as the test specifies, or else with the
 * {@link DefaultAnswers}. Uses are counted against their rates, in virtual time.
 */
public final class OutsideWorld implements Outside {
    private final Map<String, Answer> answers;
    private final Map<String, Connector> connectors;
    private final Provisions provisions;
    private final Map<String, Integer> counts = new HashMap<>();
    private final List<Call> calls = new ArrayList<>();
    private final List<Execution> executed = new ArrayList<>();
    private final DefaultAnswers defaults = new DefaultAnswers();
    private @Nullable RehearsedMails mails;
    private Supplier<Instant> time = () -> Rehearsal.START;

    /** The outside world's answer to an operation. */
    @FunctionalInterface
    public interface Answer {
        /**
         * Returns the answer.
         *
         * @param request the request
         * @param call the number of this call of the operation, from 1
         */
        @Nullable
        Object to(JsonNode request, int call) throws Exception;
    }

    /** The body of a step was executed, because the step has no answer. */
    record Execution(String step, String key) {}

    OutsideWorld(Map<String, Answer> answers, Map<String, Connector> connectors) {
        this(answers, connectors, Provisions.none());
    }

    OutsideWorld(Map<String, Answer> answers, Map<String, Connector> connectors, Provisions provisions) {
        this.provisions = provisions;
        this.answers = new LinkedHashMap<>(answers);
        this.connectors = connectors;
    }

    /** Sets the clock by which uses are counted against rates. */
    void time(Supplier<Instant> clock) {
        time = clock;
    }

    /** Lets emails be rendered from their templates. */
    void render(RehearsedMails rendered) {
        mails = rendered;
    }

    @Override
    public Provisions provisions() {
        return provisions;
    }

    VirtualStripe stripe() {
        return defaults.stripeAccount();
    }

    List<Call> calls() {
        return List.copyOf(calls);
    }

    List<Execution> executed() {
        return List.copyOf(executed);
    }

    @Override
    public JsonNode call(Call call) throws Exception {
        calls.add(call);
        return answered(call);
    }

    @Override
    public OwnCode.Ending execute(Call call, OwnCode code) {
        calls.add(call);
        var name = code.kind() == StepKind.STEP ? call.connector() + "." + call.operation() : nameOfSql(code.name());
        var answer = answers.get(name);
        if (answer != null) {
            return code.executeInstead(() -> answer.to(call.request(), counts.merge(name, 1, Integer::sum)));
        }
        if (code.kind() == StepKind.STEP) {
            executed.add(new Execution(code.title(), code.key()));
        }
        return code.execute();
    }

    // The answer of a transaction or a query may name its data source.
    private String nameOfSql(String step) {
        return answers.containsKey("sql." + step) ? "sql." + step : "sql" + step.substring(step.indexOf('.'));
    }

    /** Returns the embedding for a given entity. The call is not recorded. */
    float[] embedding(String text) {
        try {
            var answer = answered(new Call("ai", "embed", Json.object().put("text", text), "given"));
            var numbers = answer.path("embedding");
            var vector = new float[numbers.size()];
            for (int i = 0; i < vector.length; i++) {
                vector[i] = numbers.get(i).floatValue();
            }
            return vector;
        } catch (Exception e) {
            throw new AssertionError("a given entity could not be embedded: " + e, e);
        }
    }

    private JsonNode answered(Call call) throws Exception {
        var name = call.connector() + "." + call.operation();
        var answer = answers.get(name);
        if (answer != null) {
            return Json.of(answer.to(call.request(), counts.merge(name, 1, Integer::sum)));
        }
        var connector = connectors.get(call.connector());
        if (connector != null) {
            return connector.call(call.operation(), call.request(), call.key());
        }
        if (mails != null && name.equals("templates.render")) {
            return mails.rendered(call.request());
        }
        var standard = defaults.to(call, time.get());
        return mails != null && name.equals("email.compose") ? mails.composed(call.request(), standard) : standard;
    }
}
