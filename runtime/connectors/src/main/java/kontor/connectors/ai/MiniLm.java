package kontor.connectors.ai;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kontor.connectors.OnFirstUse;
import kontor.kernel.port.Embedder;
import kontor.kernel.rate.LogLimit;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Embeddings in this process: all-MiniLM-L6-v2, quantised (https://huggingface.co/sentence-transformers/all-MiniLM-L6-v2). The
 * model is loaded on first use; nothing goes over the network. The same text has the same vector on one machine; the last digits
 * differ between processor types.
 */
public final class MiniLm implements Embedder {
    /** The model's name, which is returned with each embedding. */
    public static final String MODEL = "all-minilm-l6-v2";

    /** The number of characters at which a text is truncated; its meaning is clear by then. */
    public static final int LONGEST = 8192;

    static final int DIMENSIONS = 384;
    private static final int MAX_THREADS = 4;
    private static final long IDLE_SECONDS = 30;
    private static final Logger LOG = LoggerFactory.getLogger(MiniLm.class);

    private final LogLimit cuts = new LogLimit(Duration.ofMinutes(1));

    // Native code would pin a virtual thread's carrier, so it runs on a small pool, which has no threads while idle.
    private final ThreadPoolExecutor threads;
    private final Supplier<MiniLmModel> model = OnFirstUse.of(MiniLmModel::load);

    /** Creates the embedder without loading the model. */
    public MiniLm() {
        var most = Math.clamp(Runtime.getRuntime().availableProcessors(), 1, MAX_THREADS);
        ThreadFactory factory =
                Thread.ofPlatform().daemon().name("embeddings-", 0).factory();
        this.threads = new ThreadPoolExecutor(
                most, most, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
        threads.allowCoreThreadTimeOut(true);
    }

    @Override
    public int dimensions() {
        return DIMENSIONS;
    }

    /**
     * Returns the embedding of a text. A text longer than {@link #LONGEST} characters is truncated; one of more than a few
     * sentences gets the average of its pieces. Refused with KON-4409 (the model cannot run on this machine) and KON-4410 (a text
     * without words).
     */
    @Override
    public float[] embed(String text) {
        var whole = text.strip();
        var cut = cut(whole);
        if (cut.length() < whole.length() && cuts.allows(MODEL, Instant.now())) {
            LOG.warn(
                    "{} a text of {} characters was cut to {} for its embedding, so a search ignores the rest; store a long text"
                            + " in several entities, or search a summary. This is logged at most once a minute",
                    Code.TEXT_CUT,
                    whole.length(),
                    LONGEST);
        }
        if (cut.isEmpty()) {
            throw empty();
        }
        try {
            return threads.submit(() -> model.get().vector(cut)).get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof KontorException refused) {
                throw new KontorException(refused.code(), String.valueOf(refused.getMessage()), refused);
            }
            throw new IllegalStateException("a text could not be embedded: " + e.getCause(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a text was embedded", e);
        }
    }

    static KontorException empty() {
        return new KontorException(
                Code.NOTHING_TO_EMBED,
                "the text to embed has no words; an empty text has no meaning: give some, or leave it out");
    }

    // Never splits a surrogate pair.
    private static String cut(String text) {
        if (text.length() <= LONGEST) {
            return text;
        }
        var end = Character.isHighSurrogate(text.charAt(LONGEST - 1)) ? LONGEST - 1 : LONGEST;
        return text.substring(0, end);
    }
}
