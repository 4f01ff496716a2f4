package kontor.pekko;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.kernel.model.Json;
import kontor.kernel.port.Connector;

/** A partner that takes as many milliseconds as it is asked to, and counts its calls. */
final class SlowConnector implements Connector {
    private final AtomicInteger open = new AtomicInteger();

    /** For each call, how many were under way with it. */
    final List<Integer> together = new CopyOnWriteArrayList<>();

    private volatile boolean hurried;

    /** Further calls take a few milliseconds only. */
    void hurry() {
        hurried = true;
    }

    boolean isIdle() {
        return open.get() == 0;
    }

    void startAgain() {
        hurried = false;
        together.clear();
    }

    @Override
    public String name() {
        return "slow";
    }

    @Override
    public JsonNode call(String operation, JsonNode request, String key) {
        together.add(open.incrementAndGet());
        FaultyNode.pass(Duration.ofMillis(hurried ? 5 : request.asLong()));
        open.decrementAndGet();
        return Json.of(null);
    }
}
