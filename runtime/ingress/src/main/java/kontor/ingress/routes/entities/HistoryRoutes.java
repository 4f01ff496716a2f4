package kontor.ingress.routes.entities;

import static kontor.kernel.access.Permission.Operation.READ;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.HeaderNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import kontor.ingress.bodies.Bodies;
import kontor.ingress.bodies.MessageBodies.CauseView;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.EntityVersions;
import kontor.ingress.routes.HistoryCheckpoints;
import kontor.ingress.routes.VisibleRows;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Futures;
import kontor.kernel.text.TimeText;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** An entity's history, and its replay, which checks that the events still fold to the stored and the live state. */
public final class HistoryRoutes {
    private static final String NDJSON = "application/x-ndjson";

    private final ApiContext context;
    private final EntityVersions versions;
    private final HistoryCheckpoints checkpoints;

    @Schema(name = "History")
    record History(List<Entry> items, @Nullable String cursor) {}

    /** An event with its current field names. Its hash covers the names that it was written with. */
    record Entry(
            long version,
            String time,
            String event,
            ObjectNode change,
            @Nullable String by,
            @Nullable CauseView cause,

            @Schema("The transaction that made the change; …/transaction?version= lists its other changes")
            @Omitted
            @Nullable
            String transaction,

            String hash) {
        static Entry of(NounModel noun, EntityEvent event) {
            return new Entry(
                    event.version(),
                    TimeText.of(event.time()),
                    noun.name() + "." + event.kind().word(),
                    Translation.members(noun.shape(), event.change()),
                    event.cause() == null ? null : event.cause().by(),
                    CauseView.of(event.cause()),
                    TransactionRing.idOf(event),
                    event.hash());
        }
    }

    @Schema(name = "Replay")
    record Replay(
            int events,
            long version,
            boolean matches,
            boolean deleted,
            @Nullable JsonNode state,
            List<Difference> diff) {}

    record Difference(String field, JsonNode stored, JsonNode replayed) {}

    public HistoryRoutes(ApiContext context, EntityVersions versions) {
        this.context = context;
        this.versions = versions;
        this.checkpoints = new HistoryCheckpoints(context.store());
    }

    public List<Route> routes() {
        var routes = new ArrayList<Route>();
        for (var entity : List.of("/db/{noun}/id/{id}", "/db/{noun}/{id}")) {
            routes.add(Route.get(
                            entity + "/history",
                            "An entity's events in order",
                            History.class,
                            this::history,
                            "limit",
                            "cursor")
                    .needs(RequiredAccess.READ_ROWS));
            routes.add(Route.of(
                            "POST",
                            entity + "/replay",
                            new Route.Doc(
                                    "Folds an entity's history through today's code and compares",
                                    List.of(),
                                    null,
                                    200,
                                    Replay.class),
                            this::replay)
                    .needs(RequiredAccess.noun(READ)));
        }
        return routes;
    }

    private Reply history(Call call) {
        var rows = context.rows(call);
        var noun = rows.noun();
        var id = call.variable("id");
        var cursor = call.query().number("cursor", 0);
        long after = cursor == null ? 0 : cursor;
        int limit = call.query().limit();
        long newest = rows.entity(id).version();
        if (newest == 0) {
            throw unknown(noun, id);
        }
        if (acceptsNdjson(call)) {
            return lines(rows, id, after, call.by());
        }
        var page = rows.history(id, after, limit, call.by(), checkpoints);
        var next = page.isEmpty() || page.getLast().version() >= newest
                ? null
                : Long.toString(page.getLast().version());
        var entries = page.stream().map(event -> Entry.of(noun, event));
        return Reply.json(200, new History(entries.toList(), next));
    }

    static KontorException unknown(NounModel noun, String id) {
        return new KontorException(
                Code.NOT_FOUND, "there has never been any " + noun.name() + " '" + id + "', or it has been purged");
    }

    private static boolean acceptsNdjson(Call call) {
        var accept = call.header(HeaderNames.ACCEPT);
        return accept != null && accept.contains(NDJSON);
    }

    private Reply lines(VisibleRows rows, String id, long after, @Nullable String by) {
        return Reply.streamed(
                NDJSON,
                out -> rows.forEachEvent(id, after, by, checkpoints, event -> {
                    try {
                        out.write(Bodies.bytes(Entry.of(rows.noun(), event)));
                        out.write('\n');
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }));
    }

    // --- replay

    private Reply replay(Call call) {
        var noun = context.noun(call.variable("noun"));
        var id = call.variable("id");
        var asStored = context.store().asStored();
        var fold = new Fold(noun, !asStored.equals(context.store()));
        versions.forEachEvent(noun, id, 0, fold::next);
        if (fold.isDecrypted) {
            new EntityVersions(asStored).forEachEvent(noun, id, 0, fold::link);
        }
        var stored = context.entity(noun, id);
        if ((fold.events == 0 && stored.version() == 0) || Tombstone.is(stored)) {
            throw unknown(noun, id);
        }
        // Catches up with events written since the fold began, up to the version of the stored row.
        versions.forEachEvent(noun, id, fold.state.version(), event -> {
            if (event.version() <= stored.version()) {
                fold.next(event);
            }
        });
        var live = Futures.await(context.gateway().live(noun.name(), id)).orElse(null);
        return Reply.json(200, fold.report(stored, live));
    }

    /** A fold in progress: the state so far, and the differences found. */
    static final class Fold {
        private final NounModel noun;
        private final List<Difference> diff = new ArrayList<>();
        private EntityState state = EntityState.NONE;
        private int events;
        private String hash = "";

        /** Whether the events are decrypted. The hashes are of the stored form. */
        private final boolean isDecrypted;

        Fold(NounModel noun, boolean isDecrypted) {
            this.noun = noun;
            this.isDecrypted = isDecrypted;
        }

        void next(EntityEvent event) {
            if (!Tombstone.follows(state.version(), event)) {
                differs("version", Json.of(event.version()), Json.of(state.version() + 1));
            }
            if (!isDecrypted) {
                link(event);
            }
            state = Entities.evolve(noun, state, event);
            events++;
        }

        private void link(EntityEvent stored) {
            if (!Entities.chained(hash, stored)) {
                differs("hash of version " + stored.version(), Json.of(stored.hash()), Json.of("does not follow"));
            }
            hash = stored.hash();
        }

        private void differs(String field, JsonNode stored, JsonNode replayed) {
            diff.add(new Difference(field, stored, replayed));
        }

        /** Compares the result with the stored row and, if there is one, with the live entity. */
        Replay report(EntityState stored, @Nullable EntityState live) {
            compare(stored, "");
            // A live entity that has changed since the history was read cannot be compared.
            if (live != null && live.version() <= state.version()) {
                compare(live, "live.");
            }
            return new Replay(events, state.version(), diff.isEmpty(), state.deleted(), state.state(), diff);
        }

        private void compare(EntityState other, String prefix) {
            compare(prefix + "version", Json.of(other.version()), Json.of(state.version()));
            // A live entity hashes its unencrypted values.
            if (!isDecrypted || prefix.isEmpty()) {
                compare(prefix + "hash", Json.of(other.hash()), Json.of(state.hash()));
            }
            compare(prefix + "deleted", Json.of(other.deleted()), Json.of(state.deleted()));
            compare(prefix + "createdAt", Json.of(other.createdAt()), Json.of(state.createdAt()));
            compare(prefix + "updatedAt", Json.of(other.updatedAt()), Json.of(state.updatedAt()));
            for (var field : names(other.state(), state.state())) {
                compare(prefix + field, member(other.state(), field), member(state.state(), field));
            }
        }

        private void compare(String field, JsonNode stored, JsonNode replayed) {
            if (!same(stored, replayed)) {
                differs(field, stored, replayed);
            }
        }

        // Compares by value, not by Java type: 10 as an int equals 10 as a BigInteger.
        private static boolean same(JsonNode one, JsonNode other) {
            return one.isNumber() && other.isNumber()
                    ? one.decimalValue().compareTo(other.decimalValue()) == 0
                    : Json.text(one).equals(Json.text(other));
        }

        private static Set<String> names(@Nullable ObjectNode one, @Nullable ObjectNode other) {
            var names = new LinkedHashSet<String>();
            if (one != null) {
                one.fieldNames().forEachRemaining(names::add);
            }
            if (other != null) {
                other.fieldNames().forEachRemaining(names::add);
            }
            return names;
        }

        private static JsonNode member(@Nullable ObjectNode state, String field) {
            var value = state == null ? null : state.get(field);
            return value == null ? Json.of(null) : value;
        }
    }
}
