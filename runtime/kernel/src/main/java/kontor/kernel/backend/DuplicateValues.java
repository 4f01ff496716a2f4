package kontor.kernel.backend;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.message.Ids;
import kontor.kernel.port.Store.Claim;
import org.jetbrains.annotations.ApiStatus;

/**
 * The values that several entities had when their field became unique. Only one of them has the claim, which passes to another one when it is
 * released. The others are listed in numbered claims, and one more claim marks each that has given the value up.
 */
@ApiStatus.Internal
public final class DuplicateValues {
    private final Function<Claim, CompletionStage<Optional<String>>> claims;

    /** The last number that was used for each value, by field and value. */
    private final Map<String, Integer> numbers = new ConcurrentHashMap<>();

    /** Begins a pass over the entities of a noun. */
    public DuplicateValues(Function<Claim, CompletionStage<Optional<String>>> claims) {
        this.claims = claims;
    }

    /** Lists an entity that has a value which another one has claimed. */
    public CompletionStage<Void> add(Claim refused) {
        return Parallel.repeat(() -> {
            int number = numbers.merge(refused.field() + " " + refused.value(), 1, Integer::sum);
            return claims.apply(entry(refused, number, refused.id())).thenApply(Optional::isPresent);
        });
    }

    /** Returns the entities that may have the value of a claim: its claimant, and those that are listed. */
    public static CompletionStage<List<String>> holders(
            Function<Claim, CompletionStage<Optional<String>>> claimants, Claim claim) {
        return claimants
                .apply(claim)
                .thenCombine(
                        listed(claimants, claim),
                        (owner, listed) ->
                                Stream.concat(owner.stream(), listed.stream()).toList());
    }

    private static CompletionStage<List<String>> listed(
            Function<Claim, CompletionStage<Optional<String>>> claimants, Claim claim) {
        var listed = new ArrayList<String>();
        return Parallel.repeat(() -> claimants
                        .apply(entry(claim, listed.size() + 1, ""))
                        .thenApply(id -> {
                            id.ifPresent(listed::add);
                            return id.isPresent();
                        }))
                .thenApply(_ -> listed);
    }

    /** Releases a claim, or passes it to an entity that still has its value. */
    static CompletionStage<Void> release(EntityRows rows, Claim claim) {
        return rows.claimant(entry(claim, 1, ""))
                .thenCompose(first -> first.isEmpty()
                        ? rows.release(claim)
                        : rows.claim(departure(claim, claim.id()))
                                .thenCompose(_ -> rows.claimant(claim))
                                .thenCompose(owner -> owner.equals(Optional.of(claim.id()))
                                        ? listed(rows::claimant, claim)
                                                .thenCompose(listed -> passOn(rows, claim, listed))
                                        : CompletableFuture.allOf()));
    }

    // An heir whose departure was lost in a crash has a left-over claim, which it releases when it is asked.
    private static CompletionStage<Void> passOn(EntityRows rows, Claim claim, List<String> listed) {
        return Parallel.all(listed, Parallel.GENTLY, id -> rows.claimant(departure(claim, id)))
                .thenCompose(departed -> IntStream.range(0, listed.size())
                        .filter(i -> departed.get(i).isEmpty())
                        .mapToObj(listed::get)
                        // Not in the order of the ids, in which each correction would read the whole list again.
                        .min(Comparator.comparing(id -> Ids.hash(id)))
                        .map(heir -> rows.handOver(claim, heir))
                        .orElseGet(() -> rows.release(claim).thenCompose(_ -> clear(rows, claim, listed))));
    }

    // From the end, so that a crash leaves no gap in the list.
    private static CompletionStage<Void> clear(EntityRows rows, Claim claim, List<String> listed) {
        var entries = IntStream.range(0, listed.size())
                .mapToObj(i -> entry(claim, i + 1, listed.get(i)))
                .toList();
        return Parallel.each(
                entries.reversed(),
                1,
                entry -> rows.release(entry).thenCompose(_ -> rows.release(departure(claim, entry.id()))));
    }

    private static Claim entry(Claim claim, int number, String id) {
        return beside(claim, "holder " + number, id);
    }

    private static Claim departure(Claim claim, String id) {
        return beside(claim, "departed " + id, id);
    }

    private static Claim beside(Claim claim, String role, String id) {
        return new Claim(claim.noun(), claim.field(), "duplicate#" + Ids.hash(claim.value(), role), id, 0);
    }
}
