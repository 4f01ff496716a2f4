package kontor.node.whatif;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kontor.kernel.file.FileStore;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.JsonSchema;
import kontor.kernel.model.SchemaFiller;
import kontor.kernel.model.Shapes;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.provision.Resources;
import kontor.kernel.provision.Secrets;
import kontor.kernel.provision.Settings;
import kontor.kernel.run.Databases;
import kontor.kernel.run.OwnCode;
import kontor.kernel.run.Precedent;
import kontor.kernel.run.Provisions;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Ticket;
import kontor.sdk.KontorException;
import kontor.sdk.StoredFile;
import kontor.sdk.spi.Code;
import kontor.testkit.virtual.Outside;
import kontor.testkit.virtual.Witness;
import kontor.virtual.DefaultAnswers;
import org.jspecify.annotations.Nullable;

/**
 * The world around a copy. It has no connector, no data source and no secret, and never executes the body of a step. A call gets
 * the answer that was recorded for it, or else the default of a rehearsal.
 */
final class SwitchedOff implements Outside {
    private final Copy.Script script;
    private final InstantSource clock;
    private final Provisions provisions;
    private final DefaultAnswers defaults = new DefaultAnswers();

    SwitchedOff(Copy.Script script, Settings settings, FileStore files, InstantSource clock) {
        this.script = script;
        this.clock = clock;
        this.provisions = new Provisions(settings, Secrets.NONE, new Resources(), Databases.NONE, files);
    }

    @Override
    public JsonNode call(Witness.Call call) {
        return defaults.to(call, clock.instant());
    }

    @Override
    public OwnCode.Ending execute(Witness.Call call, OwnCode code) {
        return code.executeInstead(() -> code.resultType() == Void.class ? null : madeUp(code));
    }

    private static JsonNode madeUp(OwnCode code) {
        if (code.resultType() == StoredFile.class) {
            return Json.of(CopyFiles.MADE_UP);
        }
        var schema = JsonSchema.forTool(Shapes.of(code.resultType()));
        for (var part : schema.findParents("format")) {
            if (part.path("format").asText().equals("file-id")) {
                ((ObjectNode) part).put("const", CopyFiles.MADE_UP);
            }
        }
        return SchemaFiller.fill(code.name(), schema);
    }

    @Override
    public Provisions provisions() {
        return provisions;
    }

    @Override
    public RunRecord named(RunRecord run, Message message) {
        return script.named(run, message);
    }

    @Override
    public Outside of(Ticket ticket) {
        return new Attempt(script.guide(ticket));
    }

    private final class Attempt implements Outside, Precedent {
        private final Guide guide;
        private @Nullable Step step;
        private Consumer<Duration> delay = _ -> {};

        Attempt(Guide guide) {
            this.guide = guide;
        }

        @Override
        public Precedent precedent(Consumer<Duration> delay) {
            this.delay = delay;
            return this;
        }

        @Override
        public void begins(int index, StepKind kind, String target, JsonNode request, String hash) {
            step = new Step(index, kind, target, request, hash);
            guide.begins(step);
        }

        @Override
        public boolean isInCopy() {
            return true;
        }

        @Override
        public boolean readsClock(int index, boolean own) {
            return guide.readsClock(index, own);
        }

        @Override
        public boolean hasHappened() {
            return guide.recorded() != null;
        }

        @Override
        public void lacksSecret() {
            guide.lacksSecret();
        }

        @Override
        public void mayReadErased(String component) {
            guide.mayReadErased(component);
        }

        @Override
        public Instant continued(String run, int index, Instant ended) {
            return script.continued(run, index, ended);
        }

        @Override
        public Outcome outcome(Supplier<Outcome> action) {
            var current = Objects.requireNonNull(step);
            return guide.outcome(
                    switch (current.kind()) {
                        case EMBED, FORGET -> Outcome::done;
                        case SEARCH -> this::nothingFound;
                        default -> current.makesFileOrLink() ? () -> assumed(action) : action;
                    },
                    delay);
        }

        // Production would give another id or address.
        private Outcome assumed(Supplier<Outcome> action) {
            guide.assumesName();
            return action.get();
        }

        private Outcome nothingFound() {
            guide.assumes();
            return new Outcome.Done(Json.list());
        }

        @Override
        public JsonNode call(Witness.Call call) throws IOException {
            var recorded = guide.recorded();
            if (recorded == null) {
                repeatCustomer(call);
                return standIn(call);
            }
            return switch (recorded.outcome()) {
                case Outcome.Done(var value) -> value;
                case Outcome.Refused refused -> throw refused.thrown();
                case null -> throw new IOException("it has not succeeded in production");
            };
        }

        // Another price makes another Checkout session. Its customer is assumed to do what they did in production.
        private void repeatCustomer(Witness.Call call) {
            if (guide.counterpart() instanceof StepRecord was
                    && was.target().equals("stripe." + StripeCheckout.LIST)
                    && was.outcome() instanceof Outcome.Done(var value)) {
                for (var session : value.path("items")) {
                    if (session.path("id").equals(was.request().path("known"))) {
                        defaults.stripeAccount()
                                .completeLike(
                                        call.request().path("known").asText(),
                                        Objects.requireNonNull(Json.as(session, StripeCheckout.Session.class)));
                    }
                }
            }
        }

        private JsonNode standIn(Witness.Call call) {
            try {
                var answer = SwitchedOff.this.call(call);
                if (Objects.requireNonNull(step).isCall()) {
                    guide.assumes();
                }
                return answer;
            } catch (KontorException e) {
                if (Code.INCOMPLETE_CALL.is(e.code())) {
                    guide.lacksAnswer();
                }
                throw e;
            }
        }

        @Override
        public OwnCode.Ending execute(Witness.Call call, OwnCode code) {
            var recorded = guide.recorded();
            if (recorded == null) {
                guide.assumes();
                guide.skipsBody(code.resultType() != Void.class);
                return SwitchedOff.this.execute(call, code);
            }
            guide.skipsBody(code.resultType() != Void.class);
            return switch (recorded.outcome()) {
                case Outcome.Done(var value) -> new OwnCode.Ending.Returned(value);
                case Outcome.Refused(var error, var reason, var _)
                when Code.REFUSED_BY_RULE.is(error) -> new OwnCode.Ending.Refused(reason);
                case null, default ->
                    new OwnCode.Ending.Failed(Code.STEP_FAILED.id(), code.title() + " has not succeeded in production");
            };
        }
    }
}
