package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import kontor.kernel.file.FileIds;
import kontor.kernel.file.FileStore;
import kontor.kernel.file.NewFile;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.FileReferences;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.Values;
import kontor.kernel.webhook.IncomingWebhook;
import kontor.kernel.webhook.WebhookBodies;
import kontor.sdk.KontorException;
import kontor.sdk.StoredFile;
import kontor.sdk.builtin.API;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.FileAccess;
import org.jspecify.annotations.Nullable;

/** The methods of a file in a rule's body, as steps. No step records a file's content, which never changes. */
public final class FileSteps implements FileAccess {
    private final RunHost host;
    private final Steps steps;

    public FileSteps(RunHost host, Steps steps) {
        this.host = host;
        this.steps = steps;
    }

    // The content is no part of the request: a PDF has the time of its making, and would differ at each replay.
    @Override
    public String create(String name, String type, InputStream content) {
        var request = Json.object().put("name", name).put("type", type);
        return step("create", request, index -> {
                    var file = new NewFile(name, type, Ids.ofStep(steps.runId(), index, "file"), null);
                    return store().put(file, content).id();
                })
                .asText();
    }

    @Override
    public StoredFile.About about(String id) {
        return Values.of(step("about", Json.object().put("file", id), _ -> store().about(id)), StoredFile.About.class);
    }

    @Override
    public String link(String id, Duration validity) {
        FileStore.checkValidity(validity);
        var request = Json.object().put("file", id).put("validity", validity.toString());
        return step("link", request, _ -> store().link(id, validity)).asText();
    }

    @Override
    public InputStream open(String id) {
        about(id);
        if (!host.hasFiles()) {
            steps.journal().differs("it reads the content of a file, which a check does not have");
        }
        var in = unrecorded(() -> store().open(id));
        return new InputStream() {
            @Override
            public int read() {
                return unrecorded(in::read);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) {
                return unrecorded(() -> in.read(bytes, offset, length));
            }

            @Override
            public void close() throws IOException {
                in.close();
            }
        };
    }

    @Override
    public @Nullable String uploader(String id) {
        return step("uploader", Json.object().put("file", id), _ -> Json.of(store().uploader(id)))
                .textValue();
    }

    @Override
    public void allow(String id) {
        steps.callerFiles().allow(id);
    }

    @Override
    public void suspect(String id) {
        steps.callerFiles().suspect(id);
    }

    /** Refuses the files of a value from outside that do not exist. Whether the caller may use them is decided when they are used. */
    public void requireAll(Shape shape, JsonNode value) {
        if (!FileIds.mentioned(value).isEmpty()) {
            FileIds.declared(shape, value)
                    .values()
                    .forEach(id -> step(
                            "about",
                            Json.object().put("file", id),
                            _ -> host.provisions().files().about(id)));
        }
    }

    /** Refuses the files of a message that its caller at {@code /api} may not use. */
    void requireUsable(Shape shape, JsonNode payload) {
        if (!steps.callerFiles().isEmpty()) {
            FileIds.declared(shape, payload).values().forEach(this::requireUsable);
        }
    }

    /** Returns the answer of a rule, unless it is a response with a file that its caller may not use. */
    public JsonNode checkedResponse(JsonNode answer) {
        if (!steps.callerFiles().isEmpty()
                && answer.path("headers")
                        .path(API.Response.BODY_HEADER)
                        .asText()
                        .equals("file")) {
            requireUsable(answer.path("body").asText());
        }
        return answer;
    }

    // A run that an earlier release has executed past this point has no such step.
    private void requireUsable(String id) {
        if (steps.callerFiles().isUnproven(id) && !steps.journal().continuesOtherThan(StepKind.CALL, "files.check")) {
            step("check", Json.object().put("file", id), _ -> store().about(id).id());
        }
    }

    /** Returns the refusal of a file, within a step that records it; null if the run may use the file. */
    Outcome.@Nullable Refused refusalOfUse(String id) {
        return outcome(() -> store().about(id)) instanceof Outcome.Refused refused ? refused : null;
    }

    /** Returns the message that a rule gets. That of a large webhook has only a part of the parsed body, and the bytes as a file. */
    public Message withWholeBody(Message message) {
        var raw = message.data().path("raw");
        if (!message.type().equals(IncomingWebhook.RECEIVED)
                || !raw.path("encoding").asText().equals("file")) {
            return message;
        }
        var type = message.data().at("/headers/content-type").textValue();
        var bytes = FileReferences.to(raw.path("content").asText()).bytes();
        ObjectNode data = message.data().deepCopy();
        return message.as(message.type(), data.set("body", WebhookBodies.parse(type, bytes)));
    }

    private FileStore store() {
        return steps.callerFiles();
    }

    private JsonNode step(String operation, JsonNode request, IntFunction<Object> action) {
        return Values.done(
                steps.read(StepKind.CALL, "files." + operation, request, index -> outcome(() -> action.apply(index))));
    }

    private Outcome outcome(Supplier<Object> action) {
        try {
            return new Outcome.Done(Json.of(action.get()));
        } catch (KontorException e) {
            if (Code.fateOf(e.code()) == Code.Fate.ANSWER) {
                return new Outcome.Refused(e.code(), String.valueOf(e.getMessage()));
            }
            throw endAttempt(e);
        }
    }

    // A failure that is not recorded must not reach the rule, whose catch would take a path that no replay takes.
    private <T> T unrecorded(Callable<T> read) {
        try {
            return read.call();
        } catch (KontorException e) {
            throw endAttempt(e);
        } catch (Exception e) {
            throw endAttempt(new KontorException(Code.PLACE_AWAY, "a file cannot be read: " + e, e));
        }
    }

    private IllegalStateException endAttempt(KontorException failure) {
        var detail = String.valueOf(failure.getMessage());
        steps.journal()
                .finish(
                        switch (Code.fateOf(failure.code())) {
                            case OUTAGE -> new End.Unreachable(failure.toString());
                            case RETRIED -> new End.Threw(failure.code(), detail);
                            default -> new End.Stopped(failure.code(), detail);
                        });
        return new IllegalStateException("a finished run continued");
    }
}
