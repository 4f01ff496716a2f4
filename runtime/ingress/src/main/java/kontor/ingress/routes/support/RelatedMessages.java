package kontor.ingress.routes.support;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.RoleFilter;
import kontor.ingress.routes.references.ReferenceField;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Requirements;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Message;
import kontor.kernel.release.Inventory;
import kontor.kernel.release.Past;
import kontor.kernel.run.DelayedSend;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.kernel.where.Matching;

/**
 * The delayed messages that concern an entity, for a caller who may read both the message and the run that has sent it. A store finds
 * them only by their time, so they come either from the steps of the entity's runs or from a scan.
 */
final class RelatedMessages {
    private final ApiContext context;
    private final Call call;
    private final RelatedRows related;
    private final List<RunRecord> runs;
    private final Set<String> runIds;
    private final Set<String> subjects;

    @Schema(name = "RelatedDelayedMessage", required = true)
    record Delayed(
            String id,
            String type,
            Instant due,
            @Schema("The run that has sent it") String run,
            String rule) {}

    private record Candidate(Message message, Instant due, String run, String rule) {}

    RelatedMessages(ApiContext context, Call call, RelatedRows related, List<RunRecord> runs) {
        this.context = context;
        this.call = call;
        this.related = related;
        this.runs = runs;
        this.runIds = runs.stream().map(RunRecord::id).collect(Collectors.toSet());
        this.subjects = related.subjects();
    }

    /** Returns those that the entity's runs have sent, earliest first. */
    List<Delayed> ofRuns(SendSteps sends) {
        related.gaps()
                .add(
                        "Delayed messages are left out if they are overdue, or if no run about this entity or its rows has sent them.");
        return listed(runs.stream().flatMap(run -> sends.of(run).stream().flatMap(step -> pending(run, step))));
    }

    private Stream<Candidate> pending(RunRecord run, StepRecord step) {
        var id = SendSteps.message(step);
        return DelayedSend.of(step.request()).stream()
                .filter(send -> send.at().isAfter(context.clock().instant()))
                .map(send -> new Candidate(
                        Message.of(id, Message.RUNS, step.target(), id, step.startedAt(), send.data(), ""),
                        send.at(),
                        run.id(),
                        run.rule()));
    }

    /** Returns all of them, earliest first. It reads every delayed message of the store. */
    List<Delayed> ofStore(Past past) {
        return listed(IntStream.range(0, past.overview().shards())
                .boxed()
                .flatMap(shard -> past.delayed(shard, Inventory.END_OF_TIME).stream())
                .map(due -> {
                    var message = Objects.requireNonNull(due.message());
                    var cause = Objects.requireNonNullElse(message.cause(), Cause.UNKNOWN);
                    return new Candidate(
                            message,
                            due.at(),
                            Objects.requireNonNullElse(cause.run(), ""),
                            Objects.requireNonNullElse(cause.rule(), ""));
                }));
    }

    private List<Delayed> listed(Stream<Candidate> candidates) {
        var filter = new RoleFilter(context, call);
        var requirements = new Requirements(context.model());
        return candidates
                .filter(one -> filter.may(Permission.Operation.READ, one.rule))
                .map(one -> new Candidate(context.model().translate(one.message), one.due, one.run, one.rule))
                .filter(one -> call.rights().has(requirements.toRead(one.message)) && concerns(one))
                .map(one -> new Delayed(one.message.id(), one.message.type(), one.due, one.run, one.rule))
                .distinct()
                .sorted(Comparator.comparing(Delayed::due))
                .toList();
    }

    private boolean concerns(Candidate candidate) {
        var message = candidate.message;
        var verb = context.model().verb(message.type());
        var subject = verb == null ? null : verb.subjectOf(message.data());
        var isOwn = subject == null
                ? runIds.contains(candidate.run) || related.isRecipientOf(message.type(), message.data())
                : subjects.contains(subject) && !new Namesakes(context, related).isOne(message.type(), subject);
        return isOwn
                || (verb != null
                        && ReferenceField.of(context.model(), verb.shape()).stream()
                                .anyMatch(field -> related.includes(
                                        field.target().name(),
                                        Matching.at(message.data(), field.path())
                                                .asText())));
    }
}
