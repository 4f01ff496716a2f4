package kontor.node.whatif;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import kontor.kernel.entity.TransactionPart;
import kontor.kernel.run.StepArguments;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;

/** A step that a run asks for, or has recorded. */
record Step(int index, StepKind kind, String target, JsonNode request, String hash) {
    static final String MAIL = "email.compose";
    private static final String DELIVERY = "Delivery";

    /** Calls that belong to another effect, or reach nobody. */
    private static final Set<String> INTERNAL = Set.of(
            "email.link",
            "email.deliver",
            "slack.deliver",
            "rates.take",
            "keys.generate",
            "keys.token",
            "keys.code",
            "templates.render",
            "templates.address",
            "ai.tool");

    static Step of(StepRecord step) {
        return new Step(step.index(), StepKind.of(step), step.target(), StepArguments.without(step), step.hash());
    }

    /** Whether a noun's rows count as rows. A delivery counts as its mail or call. */
    static boolean isReported(String noun) {
        return !noun.equals(DELIVERY);
    }

    boolean writes() {
        return !written().isEmpty();
    }

    /** The entities that the step asks to change. */
    List<Row> written() {
        return kind.written(target, request).stream().map(Row::of).toList();
    }

    /** The entities that the step reads, tests or changes by their ids. Each of them may decide its outcome. */
    List<Row> entities() {
        return switch (kind) {
            case GET, FIND, VERSIONED, CREATED_AT, ROW -> List.of(Row.of(target));
            case TRANSACTION ->
                TransactionPart.in(request).stream()
                        .map(part -> new Row(part.noun(), part.id()))
                        .distinct()
                        .toList();
            default -> written();
        };
    }

    boolean readsRows() {
        return switch (kind) {
            case LIST, COUNT, SUM, MIN, MAX, COUNT_BY, SUM_BY, EACH -> true;
            default -> false;
        };
    }

    boolean sends() {
        return kind == StepKind.SEND || kind == StepKind.ASK;
    }

    boolean waits() {
        return kind == StepKind.SLEEP || kind == StepKind.NEXT;
    }

    boolean startsRows() {
        return kind == StepKind.EACH || kind == StepKind.ALL || kind == StepKind.FIRST;
    }

    boolean isMail() {
        return kind == StepKind.CALL && target.equals(MAIL);
    }

    /** Whether the step asks something of a service or a database, other than a mail. */
    boolean isCall() {
        return kind.callsOutside() && !isMail() && !isFile() && !INTERNAL.contains(target);
    }

    boolean isFile() {
        return kind == StepKind.CALL && target.startsWith("files.");
    }

    boolean makesFile() {
        return isFile() && target.equals("files.create");
    }

    boolean makesFileOrLink() {
        return makesFile() || (isFile() && target.equals("files.link"));
    }

    /** Whether a model answers the step. */
    boolean asksModel() {
        return isCall() && target.startsWith("ai.");
    }

    /** The template of a mail, or else its subject. Empty for other steps. */
    String template() {
        var isMail = isMail() || (kind == StepKind.SEND && target.equals("Email.send"));
        return isMail ? request.path("template").asText("") : "";
    }

    /** A mail or a call, in a few words. */
    String title() {
        if (!isMail()) {
            return kind.isOwnCode() ? kind.word() + " " + target : target.replace("slack.compose", "slack.post");
        }
        var name = template().isEmpty() ? request.path("subject").asText("") : template();
        return name + " to " + request.path("to").asText("");
    }
}
