package kontor.node.language.meaning;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kontor.node.language.meaning.Statement.Ask;
import kontor.node.language.meaning.Statement.Continue;
import kontor.node.language.meaning.Statement.Fork;
import kontor.node.language.meaning.Statement.Next;
import kontor.node.language.meaning.Statement.Note;
import kontor.node.language.meaning.Statement.Refuse;
import kontor.node.language.meaning.Statement.Select;
import kontor.node.language.meaning.Statement.Sleep;
import kontor.node.language.meaning.Statement.Undo;
import org.jspecify.annotations.Nullable;

/**
 * A drawn program, and the events around it.
 *
 * @param before those that arrive just before the program's own message
 * @param halt the event just after which the run is cancelled; null if it is not
 */
record Story(
        List<Statement> program,
        List<Arrival> before,
        List<Arrival> events,
        @Nullable Arrival halt) {
    /** No program is still sleeping then. */
    static final int LAST_DAY = 400;

    record Arrival(int number, boolean isCue, int day) {}

    /** Draws a story. Unless it is timed, nothing sleeps or has a limit, and all events arrive on the first day. Choices are selects, scopes, joins, continuations and cancellations. */
    static Story of(long seed, boolean isTimed, boolean hasChoices) {
        var draw = new Draw(new SplittableRandom(seed), isTimed, hasChoices);
        var program = draw.block(Place.RULE, 2 + draw.random.nextInt(5));
        var before = draw.arrivals(100, draw.random.nextInt(2), false);
        var events = draw.arrivals(1, draw.random.nextInt(8), isTimed);
        boolean isHalted = hasChoices && !events.isEmpty() && draw.random.nextInt(3) == 0;
        return new Story(program, before, events, isHalted ? events.get(draw.random.nextInt(events.size())) : null);
    }

    private enum Place {
        RULE,
        BRANCH,
        SCOPE,
        UNDO,
        /** A branch that is never stopped and has no compensation. */
        INNER_BRANCH,
        BRANCH_OF_UNDO
    }

    private static final class Draw {
        private final SplittableRandom random;
        private final boolean isTimed;
        private final boolean hasChoices;
        private int labels;

        Draw(SplittableRandom random, boolean isTimed, boolean hasChoices) {
            this.hasChoices = hasChoices;
            this.random = random;
            this.isTimed = isTimed;
        }

        List<Arrival> arrivals(int first, int count, boolean areSpread) {
            var arrivals = new ArrayList<Arrival>();
            for (int i = 0, day = 0; i < count; i++) {
                day += areSpread ? random.nextInt(3) : 0;
                arrivals.add(new Arrival(first + i, random.nextBoolean(), day));
            }
            return arrivals;
        }

        List<Statement> block(Place place, int length) {
            var block = new ArrayList<Statement>();
            for (int i = 0; i < length; i++) {
                block.add(statement(place));
            }
            boolean mayRefuse = place == Place.RULE || place == Place.BRANCH || place == Place.SCOPE;
            block.add(
                    mayRefuse && random.nextInt(place == Place.RULE ? 2 : 5) == 0 ? new Refuse() : new Note(labels++));
            return block;
        }

        private Statement statement(Place place) {
            boolean isUndo = place == Place.UNDO || place == Place.BRANCH_OF_UNDO;
            if (hasChoices && !isUndo && random.nextInt(place == Place.RULE ? 2 : 5) == 0) {
                return choice(place);
            }
            return switch (random.nextInt(10)) {
                case 0 -> isTimed ? new Sleep(days()) : new Note(labels++);
                case 1 ->
                    place == Place.RULE || place == Place.SCOPE ? new Ask(isTimed ? days() : 0) : new Note(labels++);
                case 2, 3, 4 -> isUndo ? new Note(labels++) : next();
                case 5, 6 ->
                    place == Place.RULE || place == Place.BRANCH || place == Place.SCOPE
                            ? new Undo(block(Place.UNDO, random.nextInt(3)))
                            : new Note(labels++);
                default ->
                    switch (place) {
                        case RULE -> fork();
                        case UNDO -> calmFork(Place.BRANCH_OF_UNDO);
                        case SCOPE -> calmFork(Place.INNER_BRANCH);
                        case BRANCH, INNER_BRANCH, BRANCH_OF_UNDO -> isTimed ? new Sleep(days()) : new Note(labels++);
                    };
            };
        }

        private Statement choice(Place place) {
            return switch (place == Place.RULE ? random.nextInt(8) : 0) {
                case 0, 1 -> new Select(labels++, limit(2), random.nextBoolean());
                case 2 -> new Continue();
                case 3, 4 ->
                    new Fork(
                            labels++,
                            Fork.Kind.SCOPE,
                            List.of(block(Place.SCOPE, 1 + random.nextInt(4))),
                            limit(2),
                            random.nextBoolean(),
                            0,
                            false);
                case 5 ->
                    new Fork(
                            labels++,
                            Fork.Kind.TOGETHER,
                            List.of(block(Place.BRANCH, 2), block(Place.BRANCH, 1)),
                            0,
                            random.nextBoolean(),
                            0,
                            false);
                default -> {
                    var branches = branches(Place.BRANCH);
                    int enough = random.nextInt(branches.size() + 1);
                    yield new Fork(
                            labels++,
                            Fork.Kind.ALL,
                            branches,
                            limit(3),
                            random.nextInt(4) > 0,
                            enough,
                            enough == 0 || random.nextBoolean());
                }
            };
        }

        private int days() {
            return 1 + random.nextInt(3);
        }

        private int limit(int oneIn) {
            return isTimed && random.nextInt(oneIn) == 0 ? 1 + random.nextInt(6) : 0;
        }

        private Next next() {
            return new Next(
                    labels++,
                    random.nextBoolean(),
                    random.nextInt(4) == 0 ? random.nextInt(2) : null,
                    limit(1 + random.nextInt(2)));
        }

        private Fork fork() {
            return switch (random.nextInt(5)) {
                case 0 -> new Fork(labels++, true, List.of(event(true), event(false)), limit(2), true);
                case 1 ->
                    new Fork(
                            labels++,
                            false,
                            List.of(List.of(calmFork(Place.INNER_BRANCH)), block(Place.INNER_BRANCH, 1)),
                            0,
                            false);
                default ->
                    new Fork(labels++, random.nextBoolean(), branches(Place.BRANCH), limit(3), random.nextInt(4) > 0);
            };
        }

        private List<Statement> event(boolean isCue) {
            return List.of(new Next(labels++, isCue, null, 0));
        }

        private Fork calmFork(Place place) {
            return new Fork(labels++, false, branches(place), 0, false);
        }

        private List<List<Statement>> branches(Place place) {
            return Stream.generate(() -> block(place, random.nextInt(3)))
                    .limit(1 + random.nextInt(3))
                    .toList();
        }
    }
}
