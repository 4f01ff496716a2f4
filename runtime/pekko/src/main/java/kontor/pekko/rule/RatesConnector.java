package kontor.pekko.rule;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Objects;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;
import kontor.kernel.port.Connector;
import kontor.pekko.Routed;
import kontor.sdk.Allowance;
import kontor.sdk.Rate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/**
 * Counts uses against rate limits. The key's shard holds the buckets in memory, so there is one count for the whole cluster. The
 * counts are lost when the shard's node dies.
 */
public final class RatesConnector implements Connector {
    /** The name by which rules call it. */
    public static final String NAME = "rates";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ActorSystem<?> system;
    private final ActorRef<Routed> region;
    private final int shards;

    public RatesConnector(ActorSystem<?> system, ActorRef<Routed> region, int shards) {
        this.system = system;
        this.region = region;
        this.shards = shards;
    }

    @Override
    public String name() {
        return NAME;
    }

    /**
     * The attempt is not recorded before the call: counting a use again after a crash is harmless, and the call is on the hot
     * path.
     */
    @Override
    public boolean reads(String operation) {
        return true;
    }

    /** {@code take}: {@code {"key","rate":{"amount","period"}}} to {@link Allowance}. Anything else is refused (KON-4002). */
    @Override
    public JsonNode call(String operation, JsonNode request, String idempotencyKey) throws Exception {
        if (!operation.equals("take")) {
            throw Connector.unknownOperation(NAME, operation, "take");
        }
        var key = request.path("key").asText();
        var rate = Objects.requireNonNull(Json.as(request.path("rate"), Rate.class));
        var shard = Ids.shard(key, shards);
        return Json.of(AskPattern.<Routed, Allowance>ask(
                        region, replyTo -> new Routed.Take(shard, key, rate, replyTo), TIMEOUT, system.scheduler())
                .toCompletableFuture()
                .get());
    }
}
