package kontor.store.content;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.entity.Stored;
import kontor.kernel.file.FileIds;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.personal.PersonalData;
import kontor.kernel.port.Write;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.log.JointWrite;
import kontor.store.content.Holder.Kind;
import org.jspecify.annotations.Nullable;

/** The references to files that one write stores. */
final class References {
    private final Model model;
    private final Map<String, OfFile> files = new HashMap<>();

    /** The references to one file. */
    static final class OfFile {
        private final List<Holder> holders = new ArrayList<>();
        private final Set<String> nouns = new HashSet<>();
        private final Set<String> verbs = new HashSet<>();
        private boolean isInHistory;
        private boolean isDelayed;

        List<Holder> holders() {
            return holders;
        }

        Set<String> nouns() {
            return nouns;
        }

        Set<String> verbs() {
            return verbs;
        }

        boolean isDelayed() {
            return isDelayed;
        }

        boolean isInHistory() {
            return isInHistory;
        }
    }

    private References(Model model) {
        this.model = model;
    }

    /** Returns them by the ids of their files. */
    static Map<String, OfFile> in(Write write, Model model) {
        var references = new References(model);
        switch (write) {
            case ShardRecord record -> record.events().forEach(references::event);
            case JointWrite joint ->
                joint.segments().forEach(segment -> segment.events().forEach(references::event));
            default -> Write.entitiesOf(write).forEach(references::entity);
        }
        return references.files;
    }

    /** Returns the files that a run's steps mention. */
    static Stream<String> in(List<StepRecord> steps) {
        return steps.stream()
                .flatMap(step -> step.outcome() instanceof Outcome.Done(var value)
                        ? Stream.of(step.request(), value)
                        : Stream.of(step.request()))
                .flatMap(value -> FileIds.mentioned(value).stream());
    }

    // No default: each new kind of event needs a decision here.
    private void event(ShardEvent event) {
        switch (event) {
            case ShardEvent.EntityWritten written -> entity(written.stored());
            case ShardEvent.Accepted accepted -> message(accepted.message(), Kind.MESSAGE);
            case ShardEvent.Delayed delayed -> {
                message(delayed.message(), Kind.UNDERWAY);
                FileIds.forEachMentioned(delayed.message().data(), id -> of(id).isDelayed = true);
            }
            case ShardEvent.Posted posted -> {
                // Any other envelope repeats the result of a run.
                if (posted.envelope() instanceof Envelope.Sent sent) {
                    message(sent.message(), Kind.UNDERWAY);
                }
            }
            case ShardEvent.Stepped stepped -> stepped.steps().forEach(step -> step(stepped.run(), step));
            case ShardEvent.Answered answered -> outcome(answered.run(), answered.outcome());
            case ShardEvent.Moved moved -> inRun(moved.run().id(), moved.run().result());
            case ShardEvent.Dispatched _,
                    ShardEvent.Taken _,
                    ShardEvent.Delivered _,
                    ShardEvent.Undelayed _,
                    ShardEvent.Cancelling _,
                    ShardEvent.Awaiting _,
                    ShardEvent.WaitFiled _,
                    ShardEvent.AwaitingOver _,
                    ShardEvent.EachMoved _,
                    ShardEvent.FlowMoved _,
                    ShardEvent.Ticked _,
                    ShardEvent.Scheduled _,
                    ShardEvent.Skipped _,
                    ShardEvent.Paused _ -> {}
        }
    }

    private void entity(Stored stored) {
        var mentioned = FileIds.mentioned(stored.event().change());
        var noun = mentioned.isEmpty() ? null : model.noun(stored.noun());
        for (var id : mentioned) {
            if (noun != null && PersonalData.holdsCopies(noun)) {
                of(id).holders.add(new Holder(Kind.COPY, noun.name(), stored.id()));
            } else {
                of(id).isInHistory = true;
                of(id).holders.add(Holder.ofHistory(noun == null ? stored.noun() : noun.firstName(), stored.id()));
            }
        }
        if (noun != null) {
            FileIds.declared(noun.shape(), stored.event().change())
                    .values()
                    .forEach(id -> of(id).nouns.add(noun.name()));
        }
        stored.caused().forEach(caused -> held(caused.message(), Kind.MESSAGE));
    }

    // A write over HTTP may still be refused, so only its entity's event lets the noun's readers in.
    private void message(Message message, Kind kind) {
        held(message, kind);
        if (!files.isEmpty() && !message.type().equals(Names.WRITE)) {
            FileIds.declared(model, message).values().forEach(id -> of(id).verbs.add(message.type()));
        }
    }

    private void held(Message message, Kind kind) {
        FileIds.forEachMentioned(
                message.data(), id -> of(id).holders.add(new Holder(kind, message.source(), message.id())));
    }

    private void step(String run, StepRecord step) {
        inRun(run, step.request());
        outcome(run, step.outcome());
    }

    private void outcome(String run, @Nullable Outcome outcome) {
        if (outcome instanceof Outcome.Done(var value)) {
            inRun(run, value);
        }
    }

    private void inRun(String run, @Nullable JsonNode value) {
        FileIds.forEachMentioned(value, id -> of(id).holders.add(new Holder(Kind.RUN, "", run)));
    }

    private OfFile of(String id) {
        return files.computeIfAbsent(id, _ -> new OfFile());
    }
}
