package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.personal.Erasure;
import kontor.kernel.personal.PersonalData;
import kontor.kernel.personal.Persons;
import kontor.sdk.Do;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.AgentExchange;
import kontor.sdk.spi.AgentPlan;
import org.jspecify.annotations.Nullable;

/** The conversation that an agent continues: its last exchanges, and the persons that it belongs to. */
final class AgentMemory {
    private static final int EXCHANGES = 20;

    /** That many exchanges fit a step, however their characters are encoded. */
    private static final int MAX_TEXT = 5_000;

    private final String agent;
    private final String id;
    private final Set<String> persons;
    private final List<AgentExchange> newestFirst;

    /** Reads the conversation, in recorded steps. */
    AgentMemory(AgentPlan.Conversation wanted, String agent, Steps steps, EntitySteps entities) {
        var code = steps.code();
        if (code.noun(AgentExchange.class) == null) {
            throw AgentTool.misuse("cannot remember, because a business has its own noun AgentExchange; rename that");
        }
        if (wanted.id() == null || wanted.id().isBlank()) {
            throw AgentTool.misuse("has a conversation without an id, which all callers would share; give it one");
        }
        var named = wanted.noun() == null ? null : code.noun(wanted.noun());
        this.agent = agent;
        this.id = named == null ? wanted.id() : named.firstName() + "/" + wanted.id();
        this.persons = owners(named, wanted.id(), code.personal(), entities);
        var ofThis = Do.where($.AgentExchange.conversation.is(id), $.AgentExchange.agent.is(agent));
        this.newestFirst = Do.db.list($.AgentExchange, ofThis, $.AgentExchange.number.descending(), EXCHANGES);
    }

    private static Set<String> owners(@Nullable NounModel named, String id, PersonalData data, EntitySteps entities) {
        var all = new TreeSet<String>();
        var withValues = new TreeSet<String>();
        for (var name : named == null ? new TreeSet<>(data.persons()) : Set.of(named.name())) {
            var noun = entities.noun(name);
            var layout = data.ofNoun(name);
            if (layout == null) {
                continue;
            }
            var row = entities.find(noun, id);
            all.addAll(layout.linked(row));
            if (data.isPerson(noun) && (named != null || !row.isNull())) {
                all.add(Persons.of(noun, id));
            }
            withValues.addAll(layout.persons(row));
        }
        // A forgotten person of another noun may have had the same id. Their key would erase all that follows.
        return named == null && !withValues.isEmpty() ? withValues : all;
    }

    String id() {
        return id;
    }

    Set<String> persons() {
        return persons;
    }

    /** Returns the exchanges that the model sees, oldest first. */
    ArrayNode earlier() {
        var earlier = Json.list();
        newestFirst.reversed().stream()
                .filter(one -> !Erasure.TEXT.equals(one.question()))
                .forEach(one ->
                        earlier.addObject().put("question", one.question()).put("answer", one.answer()));
        return earlier;
    }

    void remember(String question, JsonNode answer) {
        long number = newestFirst.isEmpty() ? 1 : newestFirst.getFirst().number() + 1;
        var text = answer.isTextual() ? answer.asText() : Json.text(answer);
        Do.db.create(
                $.AgentExchange,
                new AgentExchange(
                        Do.newId(), agent, id, number, Excerpts.cut(question, MAX_TEXT), Excerpts.cut(text, MAX_TEXT)));
    }
}
