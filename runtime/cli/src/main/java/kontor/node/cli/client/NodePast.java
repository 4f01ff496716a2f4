package kontor.node.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Page;
import kontor.kernel.release.Past;
import org.jspecify.annotations.Nullable;

/** The record of a running node's store, read over HTTP. No code goes to the node. */
public record NodePast(NodeClient client) implements Past {
    private static final int ATTEMPTS = 60;
    private static final int MAX_CONDITION = 800;

    @Override
    public Overview overview() {
        return Wire.of(get(ApiPath.of("inventory", "past")), Overview.class);
    }

    @Override
    public Page<Entry> log(@Nullable String type, Instant since, @Nullable String cursor) {
        return page(
                ApiPath.of("inventory", "log")
                        .with("type", type)
                        .with("since", since)
                        .with("cursor", cursor),
                Entry.class);
    }

    @Override
    public Page<Open> open(@Nullable Instant at, @Nullable String cursor) {
        return page(ApiPath.of("inventory", "open").with("at", at).with("cursor", cursor), Open.class);
    }

    @Override
    public List<Due> delayed(int shard, Instant until) {
        return page(ApiPath.of("inventory", "delayed").with("shard", shard).with("at", until), Due.class)
                .items();
    }

    @Override
    public EntityState entity(String noun, String id, @Nullable Instant at) {
        return Wire.of(
                get(ApiPath.of("inventory", "entity", noun).with("entity", id).with("at", at)), EntityState.class);
    }

    @Override
    public List<EntityEvent> history(String noun, String id, long after) {
        return page(
                        ApiPath.of("inventory", "history", noun)
                                .with("entity", id)
                                .with("version", after),
                        EntityEvent.class)
                .items();
    }

    @Override
    public Page<EntityRow> rows(String noun, JsonNode where, @Nullable Instant at, @Nullable String cursor) {
        // A condition that is too long for an address matches all.
        var condition = Json.text(where).length() > MAX_CONDITION ? null : Json.text(where);
        return page(
                ApiPath.of("inventory", "matching", noun)
                        .with("where", condition)
                        .with("at", at)
                        .with("cursor", cursor),
                EntityRow.class);
    }

    @Override
    public Optional<String> claimant(String noun, String field, String value) {
        return page(
                        ApiPath.of("inventory", "claimant", noun)
                                .with("field", field)
                                .with("value", value),
                        String.class)
                .items()
                .stream()
                .findFirst();
    }

    private <T> Page<T> page(ApiPath address, Class<T> type) {
        var page = get(address);
        return new Page<>(
                page.path("items")
                        .valueStream()
                        .map(item -> Wire.of(item, type))
                        .toList(),
                page.path("cursor").textValue());
    }

    private JsonNode get(ApiPath address) {
        return patiently(() -> client.get(address));
    }

    // A long backtest must outlast a moment in which the node is busy, and the rate of its key.
    static <T> T patiently(Supplier<T> request) {
        for (int attempt = 1; ; attempt++) {
            try {
                return request.get();
            } catch (ProblemException e) {
                if (!e.isTemporary() || attempt == ATTEMPTS) {
                    throw e;
                }
                NodeClient.pause(Duration.ofSeconds(1));
            }
        }
    }
}
