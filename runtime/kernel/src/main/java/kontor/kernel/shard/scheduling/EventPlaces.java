package kontor.kernel.shard.scheduling;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.flow.TurnRow;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Deployment;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.WaitKey;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.core.PendingReads;
import kontor.kernel.shard.core.ShardContext;
import kontor.kernel.shard.scheduling.Turns.Mailbox;
import kontor.kernel.shard.scheduling.Turns.Place;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the place of an event in the shared order of its subject, for the runs that it wakes. The shard does not know its waits, and learns of a match
 * only after later messages may have come. So a placeholder precedes these. When it has the turn, it looks the waits up, and it leaves once their
 * runs have queued before it. An event that no message follows costs no lookup. Each event has a row meanwhile, from which
 * {@link RecoveredEvents} restores it.
 */
public final class EventPlaces {
    /** After this time an event has woken its runs, or the store is failing and they must not hold up their subject. */
    private static final Duration PATIENCE = RunHost.PATIENCE;

    /** A subject may have thousands of events a second, each of which would need a lookup before the next run. */
    private static final int MAX_UNFOLLOWED = 100;

    private final ShardContext context;
    private final Turns turns;
    private final PendingReads reads;
    private final Map<String, List<Event>> byMessage = new HashMap<>();
    private final Map<String, List<Event>> byRun = new HashMap<>();
    private final Map<Place, Event> byPlace = new HashMap<>();

    /** The events that have no placeholder yet. */
    private final Map<Mailbox, Deque<Event>> unfollowed = new HashMap<>();

    private final SequencedSet<Event> expiring = new LinkedHashSet<>();
    private final SequencedSet<Event> lookingUp = new LinkedHashSet<>();
    private final Deque<Effect.FindWaits> unasked = new ArrayDeque<>();
    private final Deque<Place> finished = new ArrayDeque<>();
    private final Deque<String> obsoleteRows = new ArrayDeque<>();

    /** The recovered runs that have woken, and are being read in order to learn by which event. */
    private final Set<String> unplaced = new HashSet<>();

    private long lastNumber;

    /** For each type, one rule of each business that shares its turns and may wait for it. */
    private final Map<String, List<Waiter>> waiters = new HashMap<>();

    /** An idle shard must not keep the classes of a replaced release. */
    private WeakReference<Model> known = new WeakReference<>(null);

    private record Waiter(String business, String rule) {}

    private static final class Event {
        final Effect.FindWaits message;
        final Mailbox mailbox;
        final TurnRow.Event row;

        /** The runs that it may wake and that have not queued yet, each with the step of its wait if it has not received the event. */
        final Map<String, Integer> expected = new HashMap<>();

        @Nullable
        Place place;

        Instant until;
        boolean isLookedUp;

        Event(TurnRow.Event row, Mailbox mailbox, Instant now) {
            this.message = new Effect.FindWaits(row.source(), row.id());
            this.mailbox = mailbox;
            this.row = row;
            this.until = now.plus(PATIENCE);
        }

        String key() {
            return keyOf(message.source(), message.id());
        }
    }

    public EventPlaces(ShardContext context, Turns turns, PendingReads reads) {
        this.context = context;
        this.turns = turns;
        this.reads = reads;
    }

    private static String keyOf(String source, String id) {
        return source + "\n" + id;
    }

    /** Notes a message whose own runs have queued. */
    public void accepted(Message message, Out out) {
        for (var waiter : waitersOf(message.type())) {
            var mailbox = new Mailbox(waiter.business(), message.subject());
            var order = turns.orderOf(context.model().firstNameOf(waiter.rule()), message.subject(), mailbox);
            var last = order == null ? null : order.last(place -> !isPlaceholder(place));
            var row = new TurnRow.Event(
                    ++lastNumber,
                    message.source(),
                    message.id(),
                    waiter.rule(),
                    message.subject(),
                    context.now(),
                    last == null ? null : last.run);
            if (!context.hasNodeWithoutEditions()) {
                out.event(new ShardEvent.FlowMoved(row.name(), row));
            }
            add(row, mailbox);
        }
    }

    /** Puts an event behind the runs that are in its order now. */
    void add(TurnRow.Event row, Mailbox mailbox) {
        lastNumber = Math.max(lastNumber, row.number());
        var event = new Event(row, mailbox, context.now());
        byMessage.computeIfAbsent(event.key(), _ -> new ArrayList<>(1)).add(event);
        expiring.add(event);
        var recent = unfollowed.computeIfAbsent(mailbox, _ -> new ArrayDeque<>(1));
        recent.add(event);
        if (recent.size() > MAX_UNFOLLOWED) {
            drop(recent.getFirst());
        }
    }

    /** Reads a recovered run that has woken. Until then, it may belong before any of these events. */
    void place(String run, List<TurnRow.Event> rows) {
        for (var row : rows) {
            byMessage.getOrDefault(keyOf(row.source(), row.id()), List.of()).stream()
                    .filter(event -> event.row.equals(row))
                    .forEach(event -> expect(event, run, -1));
        }
        unplaced.add(run);
        reads.answered(run);
    }

    /** Notes a run that has been read and is about to be handled. A recovered one takes the place of the event that has ended its last step. */
    public void read(ActiveRun active) {
        var run = active.run();
        if (unplaced.isEmpty() || !unplaced.remove(run.id())) {
            return;
        }
        var candidates = List.copyOf(byRun.getOrDefault(run.id(), List.of()));
        var last = active.steps().isEmpty() ? null : active.steps().getLast();
        var id = last != null && StepKind.NEXT.is(last) && last.outcome() instanceof Outcome.Done(var found)
                ? found.path("id").asText()
                : "";
        var since = Objects.requireNonNullElse(run.wakeAt(), Instant.MAX);
        var own = Stream.concat(
                        candidates.stream().filter(event -> event.row.id().equals(id)),
                        candidates.stream()
                                .filter(event -> !event.row.accepted().isBefore(since)))
                .findFirst()
                .orElse(null);
        candidates.stream().filter(event -> event != own).forEach(event -> served(event, run.id()));
    }

    private List<Waiter> waitersOf(String type) {
        var model = context.model();
        if (!known.refersTo(model)) {
            known = new WeakReference<>(model);
            waiters.clear();
        }
        return waiters.computeIfAbsent(
                type,
                _ -> model.rules().stream()
                        .filter(rule -> rule.sharesTurns()
                                && mayAwait(model.deployment().awaitedBy(Deployment.OWN, rule.name()), type))
                        .collect(Collectors.toMap(RuleModel::business, rule -> rule, (first, _) -> first, TreeMap::new))
                        .values()
                        .stream()
                        .map(rule -> new Waiter(rule.business(), rule.name()))
                        .toList());
    }

    private static boolean mayAwait(Set<String> awaited, String type) {
        return awaited.contains(type) || (type.equals(Names.TASK_COMPLETED) && awaited.contains(Names.OWN_TASKS));
    }

    /** Notes that a run has received a message. */
    public void matched(String run, Message message) {
        if (!byMessage.isEmpty() && turns.find(run) == null) {
            byMessage
                    .getOrDefault(keyOf(message.source(), message.id()), List.of())
                    .forEach(event -> expect(event, run, -1));
        }
    }

    private void expect(Event event, String run, int step) {
        if (event.expected.put(run, step) == null) {
            byRun.computeIfAbsent(run, _ -> new ArrayList<>(1)).add(event);
        }
    }

    // --- the order

    /** Returns the placeholder before which a run queues, or null if it joins the end. In that case it adds those that must precede the run. */
    @Nullable
    Place placeFor(String run, Mailbox mailbox) {
        var own = eventOf(run, mailbox);
        var earlier = unfollowed.get(mailbox);
        while (earlier != null
                && !earlier.isEmpty()
                && (own == null || own.place == null)
                && earlier.getFirst() != own) {
            follow(earlier.removeFirst());
        }
        if (earlier != null && earlier.isEmpty()) {
            unfollowed.remove(mailbox);
        }
        return own == null ? null : own.place;
    }

    /** Returns when the event was accepted that has woken a run; null if the run takes no event's place. */
    @Nullable
    Instant wokenAt(String run, Mailbox mailbox) {
        return eventOf(run, mailbox) instanceof Event event ? event.row.accepted() : null;
    }

    /** Whether a run takes the place of an event that has the turn. */
    boolean inheritsTurn(String run, Mailbox mailbox) {
        return eventOf(run, mailbox) instanceof Event event && event.place != null && event.place.hasTurn();
    }

    private @Nullable Event eventOf(String run, Mailbox mailbox) {
        return byRun.getOrDefault(run, List.of()).stream()
                .filter(event -> event.mailbox.equals(mailbox))
                .findFirst()
                .orElse(null);
    }

    private void follow(Event event) {
        expiring.remove(event);
        var name = event.mailbox.business() + "\n" + event.key();
        var place = turns.join(
                name,
                context.model().firstNameOf(event.row.rule()),
                event.mailbox.subject(),
                event.row.accepted(),
                event.mailbox,
                TurnQueue.Claim.PLAIN);
        event.place = place;
        byPlace.put(place, event);
        place.lane.order.add(place);
        if (place.hasTurn()) {
            granted(place);
        }
    }

    boolean isPlaceholder(Place place) {
        return byPlace.containsKey(place);
    }

    /** Notes that a place has got the turn, and returns whether it is a placeholder. */
    boolean granted(Place place) {
        var event = byPlace.isEmpty() ? null : byPlace.get(place);
        if (event != null && !lookingUp.contains(event) && !event.isLookedUp) {
            event.until = context.now().plus(PATIENCE);
            lookingUp.add(event);
            unasked.add(event.message);
        }
        return event != null;
    }

    // --- lookups

    /** Takes the waits of this shard that a message may end. */
    public void found(Effect.FindWaits asked, List<Waiting> waits, Out out) {
        for (var event : List.copyOf(byMessage.getOrDefault(keyOf(asked.source(), asked.id()), List.of()))) {
            if (lookingUp.contains(event) && !event.isLookedUp) {
                event.isLookedUp = true;
                for (var wait : waits) {
                    if (wait.shard() == context.shard()
                            && turns.find(wait.run()) == null
                            && !event.expected.containsKey(wait.run())) {
                        // The lookup may be outdated, and does not say to which subject the run belongs.
                        expect(event, wait.run(), WaitKey.of(wait.step()).step());
                        reads.request(wait.run(), out);
                    }
                }
                dropIfServed(event);
            }
        }
    }

    /** Notes that a run has been read and handled; {@code active} is null if it does not exist. */
    public void loaded(String run, @Nullable ActiveRun active) {
        for (var event : byRun.isEmpty() ? List.<Event>of() : List.copyOf(byRun.getOrDefault(run, List.of()))) {
            if (active == null || !isAboutToWake(active, event)) {
                served(event, run);
            }
        }
    }

    private void served(Event event, String run) {
        event.expected.remove(run);
        remove(byRun, run, event);
        dropIfServed(event);
    }

    private boolean isAboutToWake(ActiveRun active, Event event) {
        var run = active.run();
        int wait = event.expected.getOrDefault(run.id(), -1);
        return turns.find(run.id()) == null
                && run.state() == RunState.WAITING
                && !run.isCancelling()
                && run.row() == null
                && run.subject().equals(event.mailbox.subject())
                && context.model().rule(run.rule()) instanceof RuleModel rule
                && rule.sharesTurns()
                && rule.business().equals(event.mailbox.business())
                && (context.pauses().isNodePaused()
                        || active.steps().stream().anyMatch(step -> step.index() == wait && step.outcome() == null));
    }

    private void dropIfServed(Event event) {
        if (event.expected.isEmpty() && (event.place == null ? !expiring.contains(event) : event.isLookedUp)) {
            drop(event);
        }
    }

    private void drop(Event event) {
        event.expected.keySet().forEach(run -> remove(byRun, run, event));
        remove(byMessage, event.key(), event);
        remove(unfollowed, event.mailbox, event);
        expiring.remove(event);
        lookingUp.remove(event);
        obsoleteRows.add(event.row.name());
        if (event.place instanceof Place place && byPlace.remove(place) != null) {
            finished.add(place);
        }
    }

    private static <K, C extends Collection<Event>> void remove(Map<K, C> events, K key, Event event) {
        events.computeIfPresent(key, (_, all) -> all.remove(event) && all.isEmpty() ? null : all);
    }

    /** Gives up the events that have waited too long, and begins the lookups. Returns a placeholder that is no longer needed, or null. */
    @Nullable
    Place proceed(Out out) {
        while (!expiring.isEmpty() && !expiring.getFirst().until.isAfter(context.now())) {
            dropIfServed(expiring.removeFirst());
        }
        while (!lookingUp.isEmpty() && !lookingUp.getFirst().until.isAfter(context.now())) {
            var event = lookingUp.getFirst();
            if (context.pauses().isNodePaused()) {
                event.until = context.now().plus(PATIENCE);
                lookingUp.addLast(event);
            } else {
                drop(event);
            }
        }
        while (!obsoleteRows.isEmpty()) {
            out.event(new ShardEvent.FlowMoved(obsoleteRows.remove(), null));
            out.boundary();
        }
        while (!unasked.isEmpty()) {
            out.effect(unasked.remove());
        }
        return finished.poll();
    }

    /** Whether an event has a time limit. */
    public boolean needsNudge() {
        return !lookingUp.isEmpty() || !expiring.isEmpty();
    }
}
