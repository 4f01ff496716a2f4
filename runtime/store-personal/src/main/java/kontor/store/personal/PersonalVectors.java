package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.personal.Layout;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Scored;
import kontor.kernel.port.Vectors;
import kontor.kernel.where.Filter;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Condition.Operator;
import kontor.store.SearchSize;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.JournalName;
import org.jspecify.annotations.Nullable;

/**
 * The embeddings of personal text. A text can be reconstructed from its embedding, so these are encrypted like the text, and stored as
 * snapshots of the plain journal. A search reads one for each row that matches its filter. All calls block.
 */
final class PersonalVectors {
    private static final PlainJournal.Bounds ANY = new PlainJournal.Bounds(0, Long.MAX_VALUE, 0, Long.MAX_VALUE);

    private final JournalStore store;
    private final PersonalRows rows;
    private final NounModel noun;
    private final Seals seals;

    PersonalVectors(JournalStore store, PersonalRows rows, Seals seals) {
        this.store = store;
        this.rows = rows;
        this.noun = rows.noun();
        this.seals = seals;
    }

    /** Returns whether a noun's embeddings are stored here. */
    static boolean areSealed(NounModel noun, Layout layout) {
        return noun.fields().stream().anyMatch(field -> field.searchable() && layout.covers(field.name()));
    }

    private String actor(String id) {
        return JournalName.VECTOR.of(noun.firstName() + "|" + id);
    }

    void deleteUpTo(String id, long version) {
        var bounds = new PlainJournal.Bounds(0, version, 0, Long.MAX_VALUE);
        // Most entities have none, and a read is cheaper than a durable write.
        if (await(store.plain().load(actor(id), bounds)).isPresent()) {
            await(store.plain().deleteSnapshots(actor(id), bounds));
        }
    }

    void embed(String id, long version, float[] vector, EntitySealer entities) {
        Vectors.check(vector);
        var entity = await(store.entity(noun.name(), id)).orElse(EntityState.NONE);
        var state = entity.state();
        if (state == null || entity.deleted()) {
            return;
        }
        var persons = noun.fields().stream()
                .filter(FieldShape::searchable)
                .flatMap(field -> Stream.ofNullable(rows.layout().personOf(field.name(), state)))
                .toList();
        var bytes = ByteBuffer.allocate(vector.length * Float.BYTES);
        bytes.asFloatBuffer().put(vector);
        var sealed =
                seals.seal(entities.keysOf(persons), Json.of(Base64.getEncoder().encodeToString(bytes.array())));
        var payload = new PlainJournal.Packed(0, "vector", Json.bytes(sealed));
        await(store.plain().save(new PlainJournal.Snapshot(actor(id), version, 0, payload, null)));
        await(store.plain().deleteSnapshots(actor(id), new PlainJournal.Bounds(0, version - 1, 0, Long.MAX_VALUE)));
    }

    List<Scored> nearest(float[] wanted, Filter where, int limit) {
        Vectors.check(wanted);
        var nearest = new ArrayList<Scored>();
        var ofOtherModels = new boolean[1];
        scan(where, (row, vector) -> {
            if (vector != null && Vectors.says(vector)) {
                if (vector.length == wanted.length) {
                    nearest.add(new Scored(row, Vectors.cosine(vector, wanted)));
                } else {
                    ofOtherModels[0] = true;
                }
            }
            if (nearest.size() > 2 * limit) {
                keepBest(nearest, limit);
            }
            return true;
        });
        if (nearest.isEmpty() && ofOtherModels[0]) {
            throw new KontorException(
                    Code.OTHER_EMBEDDING_MODEL,
                    "the vectors of " + noun.name() + " were made by another model than one with " + wanted.length
                            + " numbers; ./kontor rebuild " + noun.name() + " embeds them again");
        }
        keepBest(nearest, limit);
        var size = new SearchSize(noun.name(), limit);
        nearest.forEach(one -> size.add(one.row()));
        return nearest;
    }

    // The sort is stable, so equal scores stay in the order of their ids.
    private static void keepBest(List<Scored> scored, int limit) {
        scored.sort(Comparator.comparingDouble(Scored::score).reversed());
        scored.subList(Math.min(limit, scored.size()), scored.size()).clear();
    }

    List<String> notEmbedded(int length, @Nullable String after, int limit) {
        var ids = new ArrayList<String>();
        scan(after == null ? Filter.EVERY : new Filter.Compare("id", Operator.GT, Json.of(after)), (row, vector) -> {
            if (vector == null || (Vectors.says(vector) && vector.length != length)) {
                ids.add(row.id());
            }
            return ids.size() < limit;
        });
        return ids;
    }

    /** Passes each row to a visitor with its vector, which is null if the row has none and empty if it is erased. */
    private void scan(Filter where, BiPredicate<EntityRow, float @Nullable []> visitor) {
        rows.scan(where, piece -> {
            List<CompletionStage<Optional<PlainJournal.Snapshot>>> reads = piece.stream()
                    .map(row -> store.plain().load(actor(row.id()), ANY))
                    .toList();
            for (int i = 0; i < piece.size(); i++) {
                if (!visitor.test(
                        piece.get(i), await(reads.get(i)).map(this::vector).orElse(null))) {
                    return false;
                }
            }
            return true;
        });
    }

    private float[] vector(PlainJournal.Snapshot stored) {
        JsonNode opened =
                new Unsealer(seals).json(Json.parseOwn(stored.payload().bytes()));
        var numbers =
                ByteBuffer.wrap(Base64.getDecoder().decode(opened.asText(""))).asFloatBuffer();
        var vector = new float[numbers.remaining()];
        numbers.get(vector);
        return vector;
    }
}
