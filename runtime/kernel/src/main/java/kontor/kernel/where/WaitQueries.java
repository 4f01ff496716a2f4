package kontor.kernel.where;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.kernel.message.Message;
import kontor.kernel.model.Model;
import kontor.kernel.model.Translation;
import kontor.kernel.model.VerbModel;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Waiting;
import org.jspecify.annotations.Nullable;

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

    /** A wait, and the message that ends it, as stored. */
    public record Match(Waiting waiting, Message message) {}

    // --- from messages to waits

    /** Returns all waits for a type, in the current names. */
    public CompletionStage<List<Waiting>> waiting(String type) {
        return underAllNames(type, store::waiting)
                .thenApply(waits -> waits.stream().map(this::translate).toList());
    }

    /**
     * Returns the waits that messages of one type may end, in the current names. It reads only those at the messages'
     * addresses, and so none that has no address yet.
     */
    public CompletionStage<List<Waiting>> candidates(String type, List<Message> messages) {
        return underAllNames(type, name -> store.waitForms(name).thenCompose(forms -> filed(name, forms, messages)))
                .thenApply(waits -> waits.stream().map(this::translate).toList());
    }

    private CompletionStage<List<Waiting>> filed(String type, List<String> stored, List<Message> messages) {
        if (stored.isEmpty()) {
            return CompletableFuture.completedStage(List.of());
        }
        var verb = renamed(type);
        var forms = stored.stream()
                .map(form -> new WaitForm(type, form, verb == null ? null : verb.shape()))
                .toList();
        if (!forms.stream().allMatch(WaitForm::isAddressable)) {
            return store.waiting(type);
        }
        var addresses = new LinkedHashSet<WaitAddress>();
        for (var message : messages) {
            var data = model.translate(message).data();
            forms.forEach(form -> addresses.addAll(form.addresses(data)));
        }
        return store.waitingAt(type, addresses);
    }

    /**
     * Pairs each wait with the first of the messages that ends it.
     *
     * @param waits waits for the messages' type, in the current names
     * @param ends decides for a wait and a message at its address, as {@link Wanted#matches} does
     */
    public List<Match> matches(List<Waiting> waits, List<Message> messages, BiPredicate<Waiting, Message> ends) {
        return waits.isEmpty()
                ? List.of()
                : matches(new OpenWaits(waits.getFirst().type(), waits), messages, ends);
    }

    private List<Match> matches(OpenWaits open, List<Message> messages, BiPredicate<Waiting, Message> ends) {
        var matches = new ArrayList<Match>();
        for (var message : messages) {
            open.endedBy(model.translate(message), ends).forEach(wait -> matches.add(new Match(wait, message)));
        }
        return matches;
    }

    // --- from waits to messages

    /** Returns the first stored message for each of these waits for one type. The messages are read once for all. */
    public CompletionStage<List<Match>> arrived(String type, List<Waiting> given) {
        if (given.size() == 1) {
            // The store can select the messages of a single wait, before they are decrypted.
            return arrived(given.getFirst())
                    .thenApply(found -> found.stream()
                            .map(message -> new Match(given.getFirst(), message))
                            .toList());
        }
        var waits = given.stream().map(this::translate).toList();
        var since = waits.stream().map(Waiting::since).min(Comparator.naturalOrder());
        return since.isEmpty()
                ? CompletableFuture.completedStage(List.of())
                : underAllNames(type, name -> new Sweep(name, waits, since.get()).from(null))
                        .thenApply(WaitQueries::earliest);
    }

    /** One pass over the messages that are stored under a name. */
    private final class Sweep {
        private final String type;
        private final OpenWaits open;
        private final Instant since;
        private final List<Match> found = new ArrayList<>();

        Sweep(String type, List<Waiting> waits, Instant since) {
            this.type = type;
            this.open = new OpenWaits(type, waits);
            this.since = since;
        }

        CompletionStage<List<Match>> from(@Nullable String cursor) {
            return store.arrivedSince(type, since, cursor).thenCompose(page -> {
                found.addAll(matches(open, page.items(), Wanted::matches));
                return page.cursor() == null || open.isEmpty()
                        ? CompletableFuture.completedStage(found)
                        : from(page.cursor());
            });
        }
    }

    // A wait may have found a message under each name of the type.
    private static List<Match> earliest(List<Match> matches) {
        var first = new LinkedHashMap<Waiting, Match>();
        var earlier = BinaryOperator.<Match>minBy(
                Comparator.comparing(match -> match.message().accepted()));
        matches.forEach(match -> first.merge(match.waiting(), match, earlier));
        return List.copyOf(first.values());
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

    // --- names

    /** Returns the verb of a type, or null if no name needs translation. */
    private @Nullable VerbModel renamed(String type) {
        return model.lineage().parts().isEmpty() ? null : model.verb(type);
    }

    private Waiting translate(Waiting wait) {
        var verb = renamed(wait.type());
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
