package kontor.node.language.meaning;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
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
import kontor.node.language.meaning.Strand.Inner;
import kontor.node.language.meaning.Strand.State;
import org.jspecify.annotations.Nullable;

/**
 * Says whether a program may write certain lines. Work takes no time, and whatever can happen on one day may happen in any order. It searches these
 * orders, and leaves each one at its first wrong line.
 */
final class Interpreter {
    private final Story story;
    private final boolean isSecondEdition;
    private final boolean hasCrashes;
    private final List<String> lines;
    private final Set<List<?>> seen = new HashSet<>();
    private int explained;

    /** The state of the search. The first strand is the run itself. */
    private static final class World {
        final List<Strand> strands = new ArrayList<>();
        int day;
        int arrived;
        int written;
        boolean isHalted;

        World copy() {
            var copy = new World();
            strands.forEach(strand -> copy.strands.add(strand.copy()));
            copy.day = day;
            copy.arrived = arrived;
            copy.written = written;
            copy.isHalted = isHalted;
            return copy;
        }

        List<?> key() {
            return List.of(strands.stream().map(Strand::key).toList(), day, arrived, written, isHalted);
        }

        List<Strand> all(List<Integer> numbers) {
            return numbers.stream().map(strands::get).toList();
        }
    }

    /** After a crash, a cancelled strand finishes the step that it may have taken. */
    Interpreter(Story story, boolean isSecondEdition, boolean hasCrashes, List<String> lines) {
        this.hasCrashes = hasCrashes;
        this.story = story;
        this.isSecondEdition = isSecondEdition;
        this.lines = lines;
    }

    static String line(int label, String what, int day) {
        return label + ": " + what + " on day " + day;
    }

    /** Returns how many of the lines some order has written. */
    int explained() {
        return explained;
    }

    /** Whether some order writes exactly the lines, and then has nothing left to do. */
    boolean allows() {
        var start = new World();
        start.strands.add(new Strand());
        start.strands.getFirst().todo.addAll(story.program());
        var open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            var world = open.pop();
            if (world.written > lines.size() || !seen.add(world.key())) {
                continue;
            }
            explained = Math.max(explained, world.written);
            var next = successors(world);
            if (next.isEmpty() && world.written == lines.size()) {
                return true;
            }
            next.forEach(open::push);
        }
        return false;
    }

    private List<World> successors(World world) {
        var next = new ArrayList<World>();
        int nextDay = Strand.NEVER;
        if (!world.isHalted
                && story.halt() != null
                && world.arrived == story.halt().number()) {
            next.add(world.copy());
            next.getLast().isHalted = true;
            var run = next.getLast().strands.getFirst();
            run.isStopped = run.state == State.RUNNING;
        } else if (world.arrived < story.events().size()) {
            nextDay = story.events().get(world.arrived).day();
            if (nextDay <= world.day) {
                next.add(world.copy());
                next.getLast().arrived++;
            }
        }
        for (int number = 0; number < world.strands.size(); number++) {
            var strand = world.strands.get(number);
            if (!strand.hasEnded()) {
                int self = number;
                moves(world, strand).forEach(move -> {
                    var copy = world.copy();
                    move.accept(copy, copy.strands.get(self));
                    next.add(copy);
                });
                nextDay = Math.min(nextDay, deadline(strand));
            }
        }
        if (next.isEmpty() && nextDay != Strand.NEVER && nextDay > world.day) {
            next.add(world.copy());
            next.getLast().day = nextDay;
        }
        return next;
    }

    private static int deadline(Strand strand) {
        int limit = strand.since < 0
                ? 0
                : switch (strand.todo.getFirst()) {
                    case Sleep(int days) -> days;
                    case Ask(int days) -> days;
                    case Next next -> next.limit();
                    case Select select -> select.limit();
                    case Inner.Join join -> join.fork().limit();
                    default -> 0;
                };
        return limit == 0 ? Strand.NEVER : strand.since + limit;
    }

    /** Returns what a strand may do next. One that is stopped may notice that only after further steps, but registers the undo of its last step. */
    private List<BiConsumer<World, Strand>> moves(World world, Strand strand) {
        var moves = new ArrayList<BiConsumer<World, Strand>>();
        var instruction = strand.todo.isEmpty() ? null : strand.todo.getFirst();
        if (strand.isStopped && !(instruction instanceof Undo && strand.hasBegun)) {
            moves.add(Interpreter::stop);
        }
        if (!hasCrashes
                && !strand.hasBegun
                && strand.state == State.RUNNING
                && cancellation(world, strand)
                        .filter(event -> event.day() < world.day)
                        .isPresent()) {
            return moves;
        }
        boolean isDue = deadline(strand) <= world.day;
        switch (instruction) {
            case null -> moves.add((_, self) -> end(self));
            case Note(int label) -> moves.add((next, self) -> write(next, self, label, "note"));
            case Inner.Write(int label, var what) -> moves.add((next, self) -> write(next, self, label, what));
            case Refuse _ -> moves.add((_, self) -> self.compensate());
            case Undo(var body) ->
                moves.add((_, self) -> {
                    self.undos.add(body);
                    self.proceed();
                });
            case Ask(int days) when days == 0 -> moves.add((_, self) -> self.proceed());
            case Continue _ when strand.isStopped -> {
                // Its cancellation would not reach the new run.
            }
            case Continue _ ->
                moves.add((_, self) -> {
                    self.undos.clear();
                    self.proceed();
                });
            case Sleep _, Ask _, Next _, Select _
            when strand.since < 0 ->
                moves.add((next, self) -> {
                    self.since = next.day;
                    self.act();
                });
            case Sleep _, Ask _ -> addIf(isDue, moves, (_, self) -> self.proceed());
            case Next wait -> receive(world, strand, wait, isDue, moves);
            case Select select -> select(world, strand, select, isDue, moves);
            case Fork fork -> moves.add((next, self) -> fork(next, self, fork));
            case Inner.Join join when join.fork().kind() == Fork.Kind.SCOPE -> scope(world, join, isDue, moves);
            case Inner.Join join -> join(world, join, isDue, moves);
            case Inner.Await(var branches) ->
                addIf(world.all(branches).stream().allMatch(Strand::hasEnded), moves, (_, self) -> self.proceed());
            case Inner.UndoBranches(var branches) -> moves.add((next, self) -> undoBranches(next, self, branches));
            case Inner.TakeFrom(int body) ->
                moves.add((next, self) -> {
                    self.taken.addAll(handled(next, body));
                    self.proceed();
                });
            default -> throw new IllegalStateException("no instruction: " + instruction);
        }
        return moves;
    }

    private static List<Integer> handled(World world, int number) {
        var strand = world.strands.get(number);
        return Stream.concat(
                        strand.handled.stream(), strand.parts.stream().flatMap(part -> handled(world, part).stream()))
                .toList();
    }

    private static <T> void addIf(boolean isPossible, List<T> moves, T move) {
        if (isPossible) {
            moves.add(move);
        }
    }

    /** A strand that is stopped while it waits for branches takes these along. */
    private static void stop(World world, Strand self) {
        if (!self.todo.isEmpty() && self.todo.getFirst() instanceof Inner.Join join) {
            if (!join.fork().isFirst()) {
                self.parts.addAll(join.branches());
            }
            for (var branch : world.all(join.branches())) {
                if (branch.state == State.COMPLETED) {
                    branch.compensate();
                }
                branch.isStopped = branch.state == State.RUNNING;
            }
        }
        var instruction = self.todo.isEmpty() ? null : self.todo.getFirst();
        self.compensate();
        if (instruction instanceof Inner.Join join) {
            self.todo.addFirst(new Inner.Await(join.branches()));
        } else if (instruction instanceof Inner.Await await) {
            self.todo.addFirst(await);
        }
    }

    /** Returns the event that cancels the scope in which a strand is. */
    private Optional<Story.Arrival> cancellation(World world, Strand strand) {
        var earlier = strand.beforeScope;
        return story.events().stream()
                .limit(world.arrived)
                .filter(event -> earlier != null && !event.isCue() && !earlier.contains(event.number()))
                .findFirst();
    }

    /** The body of a scope acts on no event that has come after its cancellation. */
    private boolean precedesCancellation(World world, Strand strand, Story.Arrival event) {
        return hasCrashes || cancellation(world, strand).stream().allMatch(prompt -> event.number() < prompt.number());
    }

    private void select(
            World world, Strand strand, Select select, boolean isDue, List<BiConsumer<World, Strand>> moves) {
        var found = story.events().stream()
                .limit(world.arrived)
                .filter(event -> !strand.taken.contains(event.number()))
                .findFirst();
        found.filter(event -> precedesCancellation(world, strand, event))
                .ifPresent(event -> moves.add((_, self) -> {
                    self.taken.add(event.number());
                    self.proceed(new Inner.Write(select.label(), "event " + event.number()));
                }));
        addIf(
                isDue && found.stream().allMatch(event -> event.day() == world.day),
                moves,
                (_, self) -> self.proceed(new Inner.Write(select.label(), "none")));
    }

    private void scope(World world, Inner.Join join, boolean isDue, List<BiConsumer<World, Strand>> moves) {
        var body = world.all(join.branches()).getFirst();
        var prompt = cancellation(world, body);
        addIf(body.state == State.COMPLETED, moves, (next, self) -> close(next, self, join, List.of(0), "finished"));
        addIf(body.state == State.UNDONE, moves, (next, self) -> close(next, self, join, List.of(), null));
        // A body that has refused makes its scope throw, even if that is stopped before the compensation is done.
        if (body.state == State.COMPENSATING || body.state == State.UNDONE) {
            addIf(isDue || prompt.isPresent(), moves, (next, self) -> close(next, self, join, List.of(), null));
            return;
        }
        prompt.ifPresent(event -> moves.add((next, self) -> {
            self.taken.add(event.number());
            close(next, self, join, List.of(), "cancelled");
        }));
        addIf(
                isDue && prompt.stream().allMatch(event -> event.day() == world.day),
                moves,
                (next, self) -> close(next, self, join, List.of(), "cancelled"));
    }

    private static void end(Strand self) {
        if (self.isStopped) {
            self.compensate();
        } else {
            self.state = self.state == State.RUNNING ? State.COMPLETED : State.UNDONE;
        }
    }

    private void write(World world, Strand self, int label, String what) {
        boolean isExpected =
                world.written < lines.size() && lines.get(world.written).equals(line(label, what, world.day));
        world.written = isExpected ? world.written + 1 : Integer.MAX_VALUE;
        self.hasBegun = true;
        self.act();
        self.proceed();
    }

    private Optional<Story.Arrival> candidate(World world, Strand strand, Next wait) {
        return story.events().stream()
                .limit(world.arrived)
                .filter(event -> event.isCue() == wait.isCue() && !strand.taken.contains(event.number()))
                .filter(event -> !isSecondEdition || passes(wait, event))
                .findFirst();
    }

    private static boolean passes(Next wait, Story.Arrival event) {
        return wait.parity() == null || event.number() % 2 == wait.parity();
    }

    private void receive(World world, Strand strand, Next wait, boolean isDue, List<BiConsumer<World, Strand>> moves) {
        var found = candidate(world, strand, wait);
        found.filter(event -> precedesCancellation(world, strand, event))
                .ifPresent(event -> moves.add((_, self) -> {
                    self.taken.add(event.number());
                    if (passes(wait, event)) {
                        self.proceed(new Inner.Write(wait.label(), "event " + event.number()));
                    } else {
                        self.act();
                    }
                }));
        // An event of the last day may have come after the limit, although it is there.
        addIf(
                isDue && found.stream().allMatch(event -> event.day() == world.day),
                moves,
                (_, self) -> self.proceed(new Inner.Write(wait.label(), "none")));
    }

    private void fork(World world, Strand self, Fork fork) {
        var branches = new ArrayList<Integer>();
        for (var body : fork.branches()) {
            var branch = new Strand();
            branch.todo.addAll(body);
            branch.taken.addAll(self.taken);
            branch.beforeScope = fork.kind() == Fork.Kind.SCOPE
                    ? Set.copyOf(self.taken)
                    : self.state == State.RUNNING ? self.beforeScope : null;
            branches.add(world.strands.size());
            world.strands.add(branch);
        }
        if ((isSecondEdition || fork.kind() == Fork.Kind.SCOPE || fork.kind() == Fork.Kind.TOGETHER)
                && self.state == State.RUNNING) {
            self.undos.add(List.of(new Inner.UndoBranches(branches)));
        }
        self.proceed(new Inner.Join(fork, branches));
        self.since = world.day;
    }

    private void join(World world, Inner.Join join, boolean isDue, List<BiConsumer<World, Strand>> moves) {
        var fork = join.fork();
        var branches = world.all(join.branches());
        var completed = IntStream.range(0, branches.size())
                .filter(item -> branches.get(item).state == State.COMPLETED)
                .boxed()
                .toList();
        boolean haveEnded = branches.stream().allMatch(Strand::hasEnded);
        if (fork.isFirst()) {
            completed.stream()
                    .filter(item -> mayWin(world, join, item))
                    .forEach(item -> moves.add((next, self) -> close(next, self, join, List.of(item), "won " + item)));
        } else {
            subsets(completed)
                    .filter(kept -> kept.size() == fork.needed())
                    .forEach(kept -> moves.add((next, self) -> close(next, self, join, kept, "all " + kept.size())));
        }
        if (haveEnded && completed.size() < fork.needed()) {
            moves.add((next, self) -> close(next, self, join, completed, null));
        }
        long failed =
                branches.stream().filter(branch -> branch.state == State.UNDONE).count();
        if (isDue
                || (failed > 0
                        && (fork.failsFast() || (fork.enough() > 0 && branches.size() - failed < fork.enough())))) {
            // A branch that has completed on the last day may be too late.
            subsets(fork.isFirst() ? List.of() : completed)
                    .filter(inTime -> inTime.size() < fork.needed())
                    .filter(inTime -> completed.stream()
                            .allMatch(item -> inTime.contains(item) || hasWrittenToday(world, join, item)))
                    .forEach(inTime -> moves.add((next, self) -> close(next, self, join, inTime, null)));
        }
    }

    private static Stream<List<Integer>> subsets(List<Integer> items) {
        return IntStream.range(0, 1 << items.size())
                .mapToObj(mask -> IntStream.range(0, items.size())
                        .filter(i -> (mask >> i & 1) == 1)
                        .mapToObj(items::get)
                        .toList());
    }

    // Every branch ends with a line.
    private boolean hasWrittenToday(World world, Inner.Join join, int item) {
        int label = switch (join.fork().branches().get(item).getLast()) {
            case Note note -> note.label();
            case Next next -> next.label();
            default -> -1;
        };
        return lines.stream()
                .limit(world.written)
                .anyMatch(line -> line.startsWith(label + ":") && line.endsWith(" day " + world.day));
    }

    /** In edition 2, a branch that only waits for an event loses to one whose event has arrived earlier, and before the call. */
    private boolean mayWin(World world, Inner.Join join, int item) {
        var parent = world.strands.stream()
                .filter(one -> !one.todo.isEmpty() && one.todo.getFirst().equals(join))
                .findFirst()
                .orElseThrow();
        var events = join.fork().branches().stream()
                .map(body -> body.size() == 1 && body.getFirst() instanceof Next wait
                        ? candidate(world, parent, wait)
                        : Optional.<Story.Arrival>empty())
                .map(found -> found.filter(event -> event.day() < parent.since))
                .toList();
        return !isSecondEdition
                || events.get(item).isEmpty()
                || events.stream()
                        .flatMap(Optional::stream)
                        .allMatch(other ->
                                other.number() >= events.get(item).orElseThrow().number());
    }

    /**
     * Ends a call, and stops all other branches.
     *
     * @param kept the branches whose results have arrived
     * @param result null if the call throws
     */
    private void close(World world, Strand self, Inner.Join join, List<Integer> kept, @Nullable String result) {
        var branches = world.all(join.branches());
        for (int item = 0; item < branches.size(); item++) {
            var branch = branches.get(item);
            if (!kept.contains(item) && branch.state == State.COMPLETED) {
                branch.compensate();
            } else if (!kept.contains(item)) {
                branch.isStopped = branch.state == State.RUNNING;
            } else if (result != null) {
                self.taken.addAll(branch.taken);
            }
        }
        var then = result == null && !join.fork().isCaught()
                ? new Refuse()
                : new Inner.Write(join.fork().label(), Objects.requireNonNullElse(result, "caught"));
        self.proceed(then);
        if (join.fork().kind() == Fork.Kind.SCOPE) {
            self.todo.addFirst(new Inner.TakeFrom(join.branches().getFirst()));
            self.parts.addAll(join.branches());
        }
        if (isSecondEdition
                || join.fork().kind() == Fork.Kind.SCOPE
                || join.fork().enough() > 0
                || join.fork().failsFast()) {
            self.todo.addFirst(new Inner.Await(join.branches()));
        }
    }

    private static void undoBranches(World world, Strand self, List<Integer> branches) {
        world.all(branches).stream()
                .filter(branch -> branch.state == State.COMPLETED)
                .forEach(Strand::compensate);
        self.proceed(new Inner.Await(branches));
    }
}
