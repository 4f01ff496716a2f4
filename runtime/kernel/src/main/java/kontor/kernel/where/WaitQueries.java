package kontor.kernel.where;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.kernel.message.Message;
import kontor.kernel.model.Model;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Waiting;

/** Finds the waits for a message and the message for a wait, whichever releases wrote the two. */
public final class WaitQueries {
    private static final int PAGE = 256;

    /** The log is only roughly ordered by stamp, so each page overlaps the previous one by this much. */
    private static final Duration OVERLAP = Duration.ofSeconds(30);

    private final Model model;
    private final Store store;

    public WaitQueries(Model model, Store store) {
        this.model = model;
        this.store = store;
    }

    /** Returns the waits for a type, in the current names. */
    public CompletionStage<List<Waiting>> waiting(String type) {
        return underAllNames(type, store::waiting)
                .thenApply(waits -> waits.stream().map(this::translate).toList());
    }

    /** The first stored message that ends a wait. */
    public CompletionStage<Optional<Message>> arrived(Waiting given) {
        var wait = translate(given);
        var verb = model.verb(wait.type());
        // The store compares literally, so fields that need translation are left to the check below.
        var literal = Wanted.fields(wait);
        literal.keySet().removeIf(name -> {
            var field = verb == null ? null : verb.shape().field(name.split("\\.", 2)[0]);
            return field != null && Translation.affects(field);
        });
        return underAllNames(wait.type(), type -> first(wait, type, literal, wait.since(), Wanted.limit(wait)))
                .thenApply(found -> found.stream().min(Comparator.comparing(Message::accepted)));
    }

    private CompletionStage<List<Message>> first(
            Waiting wait, String type, Map<String, String> literal, Instant since, int limit) {
        return store.arrived(type, literal, since, limit).thenCompose(page -> {
            var found = page.stream()
                    .filter(message -> Wanted.fits(wait, model.translate(message)))
                    .limit(1)
                    .toList();
            if (!found.isEmpty() || page.size() < limit) {
                return CompletableFuture.completedStage(found);
            }
            var next = page.getLast().accepted().minus(OVERLAP);
            return next.isAfter(since)
                    ? first(wait, type, literal, next, Math.max(PAGE, limit))
                    : first(wait, type, literal, since, Math.max(PAGE, 2 * limit));
        });
    }

    private Waiting translate(Waiting wait) {
        var verb = model.lineage().parts().isEmpty() ? null : model.verb(wait.type());
        return verb == null
                ? wait
                : new Waiting(
                        wait.run(),
                        wait.step(),
                        wait.shard(),
                        Wanted.translate(verb.shape(), wait.equals()),
                        wait.since(),
                        verb.name());
    }

    private <T> CompletionStage<List<T>> underAllNames(String type, Function<String, CompletionStage<List<T>>> query) {
        return model.lineage().spellings(type).stream()
                .map(query)
                .reduce((one, other) -> one.thenCombine(
                        other, (a, b) -> Stream.concat(a.stream(), b.stream()).toList()))
                .orElseThrow();
    }
}
