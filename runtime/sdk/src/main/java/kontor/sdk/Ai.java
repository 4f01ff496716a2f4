package kontor.sdk;

import java.util.List;
import java.util.stream.Stream;
import kontor.sdk.spi.AgentPlan;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/**
 * Calls language models: {@code ai.generate("Review this application: " + text, Review.class)}. Each call is a step
 * that is recorded with its model, tokens and cost, so a resumed run does not repeat it.
 */
public final class Ai {
    private static final int MAX_TOKENS = 1024;
    private final @Nullable String model;
    private final int maxTokens;
    private final List<StoredFile> files;

    Ai() {
        this(null, MAX_TOKENS, List.of());
    }

    private Ai(@Nullable String model, int maxTokens, List<StoredFile> files) {
        this.files = files;
        this.model = model;
        this.maxTokens = maxTokens;
    }

    /**
     * Returns a copy that uses another model, such as {@code large}. The configuration maps the name to a provider's model.
     */
    public Ai model(String name) {
        return new Ai(name, maxTokens, files);
    }

    /**
     * Returns a copy that limits responses to this many tokens; the default is 1,024. The model's reasoning before it
     * responds does not count.
     */
    public Ai maxTokens(int tokens) {
        return new Ai(model, tokens, files);
    }

    /** Returns a copy whose model sees one more file with the prompt: an image, a PDF or a text. Any other is refused (KON-1811). */
    public Ai with(StoredFile file) {
        return new Ai(
                model, maxTokens, Stream.concat(files.stream(), Stream.of(file)).toList());
    }

    /**
     * Generates a record. The record's JSON Schema is sent with the prompt. A response that does not match the schema
     * is sent back once for correction, and then refused (KON-2424).
     */
    public <T> T generate(String prompt, Class<T> type) {
        return files.isEmpty()
                ? Run.current().generate(prompt, type, model, maxTokens)
                : Run.current().generate(prompt, files, type, model, maxTokens);
    }

    /** Generates plain text. */
    public String generate(String prompt) {
        return generate(prompt, String.class);
    }

    /** Returns an agent with these instructions, which has no tools yet. It uses this model, limit and files. */
    public AiAgent agent(String instructions) {
        return new AiAgent(new AgentPlan(instructions, model, maxTokens, files, List.of()));
    }

    /** Returns the embedding of a text, for {@code db.search}. */
    public Embedding embed(String text) {
        return Run.current().embed(text);
    }
}
