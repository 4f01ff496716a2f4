package kontor.ingress.routes.messages;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import kontor.kernel.entity.Triggers;
import kontor.kernel.model.Model;
import kontor.kernel.model.VerbModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Finds out what an event stream cannot deliver: types that are not stored, and messages that retention has deleted. */
@ApiStatus.Internal
public final class StreamGaps {
    /** A message may have been accepted this much earlier than the one before it in the log. */
    private static final Duration DISORDER = Duration.ofSeconds(5);

    private final Store store;
    private final InstantSource clock;
    private volatile Model model;

    public StreamGaps(Store store, InstantSource clock, Model model) {
        this.store = store;
        this.clock = clock;
        this.model = model;
    }

    /** Follows another release, also for the streams that are open. */
    public void serve(Model next) {
        model = next;
    }

    /** Whether the newest release has a type, but does not log its messages. */
    boolean isOmitted(@Nullable String type) {
        return type != null && model.verb(type) instanceof VerbModel verb && !Triggers.isStored(model, verb);
    }

    void requireStored(@Nullable String type) {
        if (isOmitted(type)) {
            throw new KontorException(
                    Code.INVALID_PARAMETER,
                    "messages of the type '" + type
                            + "' are stored only while a rule listens to them, and none does; add one, which may be empty: on($."
                            + type + ", row -> {})");
        }
        if (type != null
                && model.verb(type) == null
                && !model.isHeard(type)
                && Futures.await(store.messages(type, null, 1, null)).items().isEmpty()) {
            throw new KontorException(
                    Code.INVALID_PARAMETER,
                    "there are no messages of the type '" + type
                            + "'; expected one type, such as Order.created, or none for all stored messages");
        }
    }

    /** Begins to watch a reader of some types, or of all if none is given. Its position is null if it starts now. */
    Reader reader(@Nullable Long position, List<String> types) {
        if (position == null) {
            return new Reader(types, clock.instant());
        }
        var last = position == 0 ? List.<LoggedMessage>of() : Futures.await(store.messagesAfter(position - 1, 1));
        var isStored = !last.isEmpty() && last.getFirst().position() == position;
        var reader = new Reader(types, isStored ? last.getFirst().message().accepted() : Instant.EPOCH);
        // A reader that begins with the log has no position that could precede a break.
        reader.wasOmitted = position > 0
                && store.loggedSince(types).filter(reader.reached::isBefore).isPresent();
        return reader;
    }

    /** The time up to which one stream has read the log. */
    final class Reader {
        private final List<String> types;
        private Instant reached;
        private boolean wasOmitted;
        private Instant announced = Instant.MIN;

        private Reader(List<String> types, Instant reached) {
            this.types = types;
            this.reached = reached;
        }

        /** Takes a page that has just been read, and returns whether messages may be missing before its end. */
        boolean hasMissed(List<LoggedMessage> page) {
            var now = clock.instant();
            var since = reached;
            reached = page.isEmpty() ? now : page.getLast().message().accepted();
            if (wasOmitted) {
                wasOmitted = false;
                return true;
            }
            if (since.plus(DISORDER).isAfter(now)) {
                return false;
            }
            var pruned = Futures.await(store.pruned());
            var latest = pruned.since(
                            since.minus(DISORDER),
                            types.isEmpty() ? List.copyOf(pruned.latest().keySet()) : types)
                    .filter(announced::isBefore);
            announced = latest.orElse(announced);
            return latest.isPresent();
        }
    }
}
