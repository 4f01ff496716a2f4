package kontor.testkit;

import static kontor.testkit.Playthrough.join;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.run.Branches;
import kontor.kernel.run.RunRecord;
import kontor.kernel.shard.EachPage;

/** The outcome of a story, as comparable lines: entities with their histories, messages, and runs. */
final class StoryOutcome {
    private static final int ALL = 1_000_000;
    private final Playthrough playthrough;
    private final List<String> lines = new ArrayList<>();

    private StoryOutcome(Playthrough playthrough) {
        this.playthrough = playthrough;
    }

    static List<String> of(Playthrough playthrough) {
        var outcomes = new StoryOutcome(playthrough);
        playthrough.model().nouns().forEach(outcomes::entities);
        outcomes.messages();
        outcomes.runs();
        return outcomes.lines;
    }

    private void entities(NounModel noun) {
        for (var id : new Rehearsed(playthrough).ids(noun.name())) {
            var state = join(playthrough.store().entity(noun.name(), id)).orElseThrow();
            lines.add(noun.name() + " '" + id + "' version " + state.version() + (state.deleted() ? " deleted " : " ")
                    + Json.text(Json.of(state.state())));
            join(playthrough.store().history(noun.name(), id, 0, ALL)).forEach(event -> event(noun, id, event));
        }
    }

    private void event(NounModel noun, String id, EntityEvent event) {
        lines.add("  " + noun.name() + " '" + id + "' " + event.version() + " "
                + event.kind().word() + " " + Json.text(event.change()) + " by step "
                + event.key().step() + " of " + rule(event));
    }

    private static String rule(EntityEvent event) {
        return event.cause() == null ? "nobody" : Objects.toString(event.cause().rule());
    }

    private void messages() {
        playthrough.store().everyMessage().stream()
                .filter(message -> !message.type().equals(EachPage.TYPE))
                .map(message -> "message " + message.type() + " of '" + message.subject() + "' " + message.source()
                        + " " + message.id() + " " + Json.text(message.data()))
                .sorted()
                .forEach(lines::add);
    }

    private void runs() {
        playthrough.store().everyRun().stream().map(StoryOutcome::run).sorted().forEach(lines::add);
    }

    private static String run(RunRecord run) {
        var result = run.result() == null ? "" : " -> " + Json.text(shown(run, run.result()));
        return "run " + run.rule() + (run.row() == null ? "" : "[" + run.row() + "]") + " of " + run.message() + " is "
                + run.state().word() + (run.timerAt() == null ? "" : " until " + run.wakeAt())
                + (run.error() == null ? "" : " " + error(run.error())) + result;
    }

    // A branch also reports the stamps of the messages that it has received, which a restart shifts by nanoseconds.
    private static JsonNode shown(RunRecord run, JsonNode result) {
        return run.row() != null && result.has(Branches.VALUE) ? result.get(Branches.VALUE) : result;
    }

    private static String error(Outcome.Refused error) {
        return error.code() + " " + error.detail();
    }

    /** The first lines that only one of two outcomes has. */
    static List<String> difference(List<String> without, List<String> with) {
        var difference = new ArrayList<String>();
        without.stream().filter(line -> !with.contains(line)).limit(10).forEach(line -> difference.add("- " + line));
        with.stream().filter(line -> !without.contains(line)).limit(10).forEach(line -> difference.add("+ " + line));
        return difference;
    }
}
