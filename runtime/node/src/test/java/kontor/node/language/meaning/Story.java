package kontor.node.language.meaning;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kontor.node.language.meaning.Statement.Ask;
import kontor.node.language.meaning.Statement.Fork;
import kontor.node.language.meaning.Statement.Next;
import kontor.node.language.meaning.Statement.Note;
import kontor.node.language.meaning.Statement.Refuse;
import kontor.node.language.meaning.Statement.Sleep;
import kontor.node.language.meaning.Statement.Undo;

/**
 * A drawn program, and the events around it.
 *
 * @param before those that arrive just before the program's own message
 */
record Story(List<Statement> program, List<Arrival> before, List<Arrival> events) {
    /** No program is still sleeping then. */
    static final int LAST_DAY = 400;

    record Arrival(int number, boolean isCue, int day) {}

    /** Draws a story. Unless it is timed, nothing sleeps or has a limit, and all events arrive on the first day. */
    static Story of(long seed, boolean isTimed) {
        var draw = new Draw(new SplittableRandom(seed), isTimed);
        var program = draw.block(Place.RULE, 2 + draw.random.nextInt(5));
        return new Story(
                program,
                draw.arrivals(100, draw.random.nextInt(2), false),
                draw.arrivals(1, draw.random.nextInt(8), isTimed));
    }

    private enum Place {
        RULE,
        BRANCH,
        UNDO,
        /** A branch that is never stopped and has no compensation. */
        INNER_BRANCH,
        BRANCH_OF_UNDO
    }

    private static final class Draw {
        private final SplittableRandom random;
        private final boolean isTimed;
        private int labels;

        Draw(SplittableRandom random, boolean isTimed) {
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
            boolean mayRefuse = place == Place.RULE || place == Place.BRANCH;
            block.add(
                    mayRefuse && random.nextInt(place == Place.RULE ? 2 : 5) == 0 ? new Refuse() : new Note(labels++));
            return block;
        }

        private Statement statement(Place place) {
            boolean isUndo = place == Place.UNDO || place == Place.BRANCH_OF_UNDO;
            return switch (random.nextInt(10)) {
                case 0 -> isTimed ? new Sleep(days()) : new Note(labels++);
                case 1 -> place == Place.RULE ? new Ask(isTimed ? days() : 0) : new Note(labels++);
                case 2, 3, 4 -> isUndo ? new Note(labels++) : next();
                case 5, 6 ->
                    place == Place.RULE || place == Place.BRANCH
                            ? new Undo(block(Place.UNDO, random.nextInt(3)))
                            : new Note(labels++);
                default ->
                    switch (place) {
                        case RULE -> fork();
                        case UNDO -> calmFork(Place.BRANCH_OF_UNDO);
                        case BRANCH, INNER_BRANCH, BRANCH_OF_UNDO -> isTimed ? new Sleep(days()) : new Note(labels++);
                    };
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
