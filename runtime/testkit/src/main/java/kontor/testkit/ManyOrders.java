package kontor.testkit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The disturbed plays of one story. They are played when the first assertion needs them, and kept for the next. */
final class ManyOrders {
    /** So many failing plays are reduced, and the shortest result is reported. */
    private static final int REDUCED = 5;

    private final int count;
    private final Function<Disturbances, Playthrough> story;
    private final List<Play> plays = new ArrayList<>();

    /** A play has either ended, or thrown. */
    private record Play(
            Disturbances disturbances,
            @Nullable Playthrough end,
            @Nullable Throwable thrown) {}

    private record Failure(Play play, Throwable cause) {
        List<String> order() {
            return play.disturbances().happened();
        }
    }

    ManyOrders(int count, Function<Disturbances, Playthrough> story) {
        this.count = count;
        this.story = story;
    }

    /** Fails with the shortest order in which an assertion does not hold. */
    void verify(Consumer<Rehearsed> assertion) {
        var failures = new ArrayList<Failure>();
        for (int i = 0; i < count && failures.size() < REDUCED; i++) {
            if (i == plays.size()) {
                plays.add(play(new Disturbances(i + 1, null)));
            }
            failureOf(plays.get(i), assertion).ifPresent(failures::add);
        }
        var shortest = failures.stream()
                .map(failure -> reduced(failure, assertion))
                .min(Comparator.comparingInt(failure -> failure.order().size()));
        if (shortest.isPresent()) {
            throw report(shortest.get());
        }
    }

    private Play play(Disturbances disturbances) {
        try {
            return new Play(disturbances, story.apply(disturbances), null);
        } catch (AssertionError | RuntimeException e) {
            return new Play(disturbances, null, e);
        }
    }

    private static Optional<Failure> failureOf(Play play, Consumer<Rehearsed> assertion) {
        if (play.end() == null) {
            return Optional.of(new Failure(play, Objects.requireNonNull(play.thrown())));
        }
        try {
            assertion.accept(new Rehearsed(play.end()));
            return Optional.empty();
        } catch (AssertionError | RuntimeException e) {
            return Optional.of(new Failure(play, e));
        }
    }

    /** Leaves out ever smaller parts of the disturbances, until the failure needs each one that remains. */
    private Failure reduced(Failure found, Consumer<Rehearsed> assertion) {
        var failure = found;
        for (int size = Math.max(1, found.order().size() / 2); size > 0; ) {
            var before = failure;
            for (int from = 0; from < failure.order().size(); ) {
                var rest = new ArrayList<>(failure.order());
                rest.subList(from, Math.min(rest.size(), from + size)).clear();
                var shorter = failureOf(
                        play(new Disturbances(found.play().disturbances().seed(), Set.copyOf(rest))), assertion);
                failure = shorter.orElse(failure);
                from += shorter.isPresent() ? 0 : size;
            }
            size = size == 1 && failure.order().size() < before.order().size() ? 1 : size / 2;
        }
        return failure;
    }

    private static AssertionError report(Failure failure) {
        var text = new StringBuilder("the story fails if\n");
        failure.order().forEach(one -> text.append("  - ").append(one).append('\n'));
        var cause = failure.cause();
        var reason = cause instanceof AssertionError
                ? String.valueOf(cause.getMessage()).strip()
                : cause.toString();
        text.append('\n').append(reason);
        if (failure.play().end() instanceof Playthrough end && !reason.contains(Rehearsal.HAPPENED)) {
            text.append(Rehearsal.HAPPENED).append(end.transcript().folded());
        }
        Stream.of(cause.getSuppressed())
                .filter(Hints.class::isInstance)
                .forEach(hints -> text.append('\n').append(hints.getMessage()));
        return new AssertionError(text.toString(), cause);
    }
}
