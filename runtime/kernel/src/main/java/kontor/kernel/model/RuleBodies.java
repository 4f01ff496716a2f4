package kontor.kernel.model;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.flow.FlowControl;
import kontor.kernel.flow.FlowControls;
import kontor.kernel.message.Message;
import kontor.kernel.model.RuleModel.Body;
import kontor.kernel.model.RuleModel.Listens;
import kontor.kernel.model.RuleModel.Options;
import kontor.kernel.model.RuleModel.When;
import kontor.kernel.schedule.Cron;
import kontor.sdk.KontorException;
import kontor.sdk.Rule;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.spi.Code;
import kontor.sdk.words.AnyOf;
import kontor.sdk.words.From;
import kontor.sdk.words.Source;
import kontor.sdk.words.Trigger;
import kontor.sdk.words.Verb;
import org.jspecify.annotations.Nullable;

/** Adapts the sdk's rules, whose bodies take records, to rule models, whose bodies take JSON messages. */
final class RuleBodies {
    private RuleBodies() {}

    static <P> RuleModel on(String name, String business, Edition edition, Rule.On<P> rule, String fingerprint) {
        var listens = switch (rule.source()) {
            case AnyOf<?> any -> new Listens.ToAny(any.noun());
            case Verb<?> verb -> new Listens.To(verb.name(), rule.answers());
            case From<?> from -> new Listens.To(from.name(), false);
            case Trigger<?> trigger -> new Listens.To(trigger.name(), false);
        };
        var test = rule.when();
        var flow = FlowControls.of(name, rule, message -> payload(rule.source(), message));
        var when = when(rule, flow);
        var sender = rule.source() instanceof From<?> from ? from.sender() : null;
        Body body = message -> {
            enter(rule.lambda());
            if (sender != null && !SenderFilter.isFrom(sender, message)) {
                return Json.of(null);
            }
            P payload = payload(rule.source(), message);
            if (test != null && !test.test(payload)) {
                return Json.of(null);
            }
            return Json.of(rule.body().run(payload));
        };
        return new RuleModel(
                name,
                business,
                listens,
                options(edition, rule, rule.isParallel(), rule.isInOrder()),
                fingerprint,
                sender == null ? when : new SenderFilter(sender, when),
                rule.batchBody() == null ? body : batch(rule),
                flow);
    }

    private static Options options(Edition edition, Rule rule, boolean parallel, boolean inOrder) {
        var declined = rule.choices().entrySet().stream()
                .filter(choice -> !choice.getValue())
                .map(Map.Entry::getKey);
        return new Options(
                rule.retry(),
                rule.timeout(),
                parallel,
                inOrder,
                edition.guaranteesOf(rule),
                Guarantees.NONE.with(declined.toArray(Guarantee[]::new)));
    }

    // Never left: the thread belongs to this attempt, whose compensations execute after the body has ended.
    private static void enter(Object lambda) {
        var _ = ReleaseContext.enter(lambda.getClass());
    }

    private static <P> When when(Rule.On<P> rule, FlowControl flow) {
        var test = rule.when();
        if (test == null) {
            return _ -> true;
        }
        When when = message -> {
            try (var _ = ReleaseContext.enter(rule.lambda().getClass())) {
                return test.test(payload(rule.source(), message));
            }
        };
        if (test.getClass().getName().startsWith("kontor.kernel.builtin.")) {
            return lenient(when);
        }
        // A message whose test throws must not replace others, or fail their batch.
        return new AuthorsWhen(flow.collect() == null ? lenient(when) : when);
    }

    // The message of a batch has the list of all payloads as its data.
    private static <P> Body batch(Rule.On<P> rule) {
        var body = Objects.requireNonNull(rule.batchBody());
        var test = rule.when();
        return message -> {
            enter(rule.lambda());
            var payloads = message.data()
                    .valueStream()
                    .map(data -> payload(rule.source(), message.as(message.type(), data)))
                    .filter(payload -> test == null || test.test(payload))
                    .toList();
            if (!payloads.isEmpty()) {
                body.run(payloads);
            }
            return Json.of(null);
        };
    }

    // If the test throws, the run is started anyway, so that it fails visibly.
    private static When lenient(When when) {
        return message -> {
            try {
                return when.test(message);
            } catch (RuntimeException e) {
                return true;
            }
        };
    }

    static RuleModel every(String name, String business, Edition edition, Rule.Every rule, String fingerprint) {
        var cron = cron(name, rule);
        Body body = _ -> {
            enter(rule.body());
            rule.body().run();
            return Json.of(null);
        };
        return new RuleModel(
                name,
                business,
                new Listens.Ticks(cron, rule.missed(), rule.overlaps()),
                options(edition, rule, true, false),
                fingerprint,
                _ -> true,
                body,
                FlowControls.of(name, rule));
    }

    // A schedule that never ticks, such as one for February 30, is a mistake.
    private static Cron cron(String rule, Rule.Every every) {
        try {
            var cron = Cron.of(every.schedule().cron(), every.zone());
            if (cron.next(Instant.EPOCH).isPresent()) {
                return cron;
            }
        } catch (KontorException e) {
            throw new KontorException(e.code(), "rule " + rule + ": " + e.getMessage(), e);
        }
        throw new KontorException(
                Code.INVALID_CRON,
                "rule " + rule + ": '" + every.schedule().cron() + "' never ticks: none of its months has such a day");
    }

    @SuppressWarnings("unchecked")
    private static <P> P payload(Source<P> source, Message message) {
        return switch (source) {
            case Verb<P> verb -> decoded(message, verb.payload());
            case From<P> from -> decoded(message, from.event().payload());
            case Trigger<P> trigger -> decoded(message, trigger.noun().type());
            case AnyOf<?> _ ->
                (P) new kontor.sdk.Message<>(
                        message.id(), message.type(), message.subject(), message.time(), Json.text(message.data()));
        };
    }

    private static <T> T decoded(Message message, Class<T> type) {
        @Nullable
        T value = message.source().equals(Message.DB)
                ? UnreadableRows.read(message.data(), type)
                : Json.as(message.data(), type);
        if (value == null) {
            throw new KontorException(
                    Code.BODY_MISFIT,
                    "the message " + message.id() + " of type " + message.type() + " has no data; expected "
                            + type.getSimpleName());
        }
        return value;
    }
}
