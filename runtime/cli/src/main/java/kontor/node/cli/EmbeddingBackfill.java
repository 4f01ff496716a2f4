package kontor.node.cli;

import static kontor.kernel.port.Futures.await;

import java.util.List;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Meaning;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Embedder;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import kontor.store.journal.JournalStore;
import org.jspecify.annotations.Nullable;

/**
 * Embeds the entities of a noun that {@code search} would miss: those written before a field became searchable, and
 * those embedded by another model.
 */
final class EmbeddingBackfill {
    private static final int PAGE = 500;

    private final JournalStore store;
    private final NounModel noun;
    private final Embedder embedder;

    EmbeddingBackfill(JournalStore store, NounModel noun, Embedder embedder) {
        this.store = store;
        this.noun = noun;
        this.embedder = embedder;
    }

    /** Embeds all such entities and returns the number of texts embedded. */
    long run(Progress progress) {
        long count = 0;
        String last = null;
        while (Meaning.any(noun)) {
            var ids = page(last);
            if (ids.isEmpty()) {
                break;
            }
            for (var id : ids) {
                count += embed(id) ? 1 : 0;
                progress.update(Text.count(count, "text") + " embedded");
            }
            last = ids.getLast();
        }
        return count;
    }

    private List<String> page(@Nullable String after) {
        return await(store.notEmbedded(noun.name(), embedder.dimensions(), after, PAGE));
    }

    // Returns whether the entity has any searchable text.
    private boolean embed(String id) {
        var entity = await(store.entity(noun.name(), id)).orElse(EntityState.NONE);
        var text = Meaning.text(noun, entity.state());
        var vector = text.isEmpty() ? new float[0] : embedder.embed(text);
        await(store.embed(noun.name(), id, entity.version(), vector));
        return !text.isEmpty();
    }
}
