package kontor.harness.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kontor.harness.contender.Kontor;
import kontor.harness.report.Report;
import kontor.harness.system.BenchException;

/** Puts many rows or messages into a node, in batches of which several are under way. Items have the numbers from..to. */
record Fill(Report report, Kontor kontor, long from, long to) {
    private static final int BATCH = 250;
    private static final int IN_FLIGHT = 4;

    /** Imports rows. */
    void rows(String noun, LongFunction<String> row) {
        send(noun + " rows", row, Instant.MAX, rows -> {
            for (JsonNode outcome : kontor.http()
                    .post("/import/" + noun, "{\"rows\":" + rows + "}")
                    .path("items")) {
                if (outcome.path("outcome").asText().equals("refused")) {
                    throw BenchException.failed("the import has refused a row: " + outcome);
                }
            }
        });
    }

    /** Posts CloudEvents until a deadline, and returns the number of the first one that was not posted. */
    long events(String what, LongFunction<String> event, Instant deadline) {
        return send(what, event, deadline, kontor.http()::postEvents);
    }

    /** An item of a batch of events. */
    static String event(String type, String id, String data) {
        return "{\"specversion\":\"1.0\",\"source\":\"/bench\",\"type\":\"" + type + "\",\"id\":\"" + id
                + "\",\"data\":" + data + "}";
    }

    private long send(String what, LongFunction<String> item, Instant deadline, Consumer<String> post) {
        var next = new AtomicLong(from);
        Runnable sender = () -> {
            for (long first; Instant.now().isBefore(deadline) && (first = next.getAndAdd(BATCH)) < to; ) {
                try {
                    post.accept(LongStream.range(first, Math.min(to, first + BATCH))
                            .mapToObj(item)
                            .collect(Collectors.joining(",", "[", "]")));
                } catch (RuntimeException e) {
                    next.set(to);
                    throw e;
                }
            }
        };
        var all = CompletableFuture.allOf(
                Stream.generate(() -> CompletableFuture.runAsync(sender, Thread::startVirtualThread))
                        .limit(IN_FLIGHT)
                        .toArray(CompletableFuture[]::new));
        Wait.until(report, kontor.name() + " takes " + what, () -> Math.min(to, next.get()) - from, all::isDone);
        try {
            all.join();
        } catch (CompletionException e) {
            // A node that has ended explains more than the request that found it gone.
            kontor.processes();
            throw e.getCause() instanceof BenchException failure ? failure : e;
        }
        return Math.min(to, next.get());
    }
}
