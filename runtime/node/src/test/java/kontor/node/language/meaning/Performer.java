package kontor.node.language.meaning;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.after;
import static kontor.sdk.Do.all;
import static kontor.sdk.Do.atOnce;
import static kontor.sdk.Do.continueAs;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.first;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.messageTime;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.scope;
import static kontor.sdk.Do.select;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.together;
import static kontor.sdk.Do.undo;
import static kontor.sdk.Do.unless;
import static kontor.sdk.Do.upon;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import kontor.node.language.words.$;
import kontor.node.language.words.Recital;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas;
import kontor.sdk.Retry;
import kontor.sdk.Rule;

/** Executes a drawn program with the words of the SDK. */
final class Performer {
    /** Drawn failures of the store are not the program's. */
    private static final Retry PATIENT = new Retry(100, Duration.ofSeconds(1), Duration.ofSeconds(10));

    private Performer() {}

    public static final class FirstEdition implements Business {
        final Rule perform =
                on($.Recital.begun, Performer::perform).retry(PATIENT).cancelOn($.Recital.halted);
        final Rule resume =
                on($.Recital.resumed, Performer::resume).retry(PATIENT).cancelOn($.Recital.halted);
        final Rule rest = on($.Recital.rest, Performer::rest).retry(PATIENT);
    }

    @KontorEdition(2)
    public static final class SecondEdition implements Business {
        final Rule perform =
                on($.Recital.begun, Performer::perform).retry(PATIENT).cancelOn($.Recital.halted);
        final Rule resume =
                on($.Recital.resumed, Performer::resume).retry(PATIENT).cancelOn($.Recital.halted);
        final Rule rest = on($.Recital.rest, Performer::rest).retry(PATIENT);
    }

    private static void perform(Recital.Begun begun) {
        resume(new Recital.Resumed(begun.id(), begun, messageTime(), 0));
    }

    private static void resume(Recital.Resumed recital) {
        var begun = recital.begun();
        var program =
                Story.of(begun.seed(), begun.isTimed(), begun.hasChoices()).program();
        for (int place = recital.from(); place < program.size(); place++) {
            if (program.get(place) instanceof Statement.Continue) {
                continueAs($.Recital.resumed, new Recital.Resumed(begun.id(), begun, recital.began(), place + 1));
            }
            run(recital, List.of(program.get(place)));
        }
    }

    private static Recital.Rested rest(Recital.Rest rest) {
        sleep(days(rest.days()));
        return new Recital.Rested(rest.days());
    }

    private static void run(Recital.Resumed recital, List<Statement> block) {
        var id = recital.id();
        for (var statement : block) {
            switch (statement) {
                case Statement.Note(int label) -> note(recital, label, "note");
                case Statement.Sleep(int count) -> sleep(days(count));
                case Statement.Ask(int count) -> send($.Recital.rest, new Recital.Rest(id, count));
                case Statement.Next wait ->
                    note(
                            recital,
                            wait.label(),
                            await(id, wait).map(cue -> "event " + cue.number()).orElse("none"));
                case Statement.Undo(var body) -> undo(() -> run(recital, body));
                case Statement.Select select -> note(recital, select.label(), choose(id, select));
                case Statement.Continue _ -> throw new IllegalStateException("only a rule continues");
                case Statement.Refuse _ -> throw refuse("no");
                case Statement.Fork fork -> note(recital, fork.label(), fork(recital, fork));
            }
        }
    }

    private static Optional<Recital.Cue> await(String id, Statement.Next wait) {
        var event = wait.isCue() ? $.Recital.cued : $.Recital.prompted;
        if (!(wait.parity() instanceof Integer parity)) {
            return wait.limit() == 0 ? Optional.of(next(event, about(id))) : next(event, about(id), days(wait.limit()));
        }
        Lambdas.Test<Recital.Cue> test = cue -> cue.number() % 2 == parity;
        return wait.limit() == 0
                ? Optional.of(next(event, about(id), test))
                : next(event, about(id), test, days(wait.limit()));
    }

    private static String choose(String id, Statement.Select wait) {
        var cue = upon($.Recital.cued, about(id), event -> "event " + event.number());
        var prompt = upon($.Recital.prompted, about(id), event -> "event " + event.number());
        var limit = days(wait.limit());
        return limit.isZero()
                ? select(cue, prompt)
                : select(cue, prompt, wait.isInstant() ? after(in(limit), () -> "none") : after(limit, () -> "none"));
    }

    private static String fork(Recital.Resumed recital, Statement.Fork fork) {
        var items = IntStream.range(0, fork.branches().size()).boxed().toList();
        var timed = fork.limit() == 0 ? atOnce(3) : atOnce(3).timeout(days(fork.limit()));
        var counted = fork.enough() == 0 ? timed : timed.enough(fork.enough());
        var options = fork.failsFast() ? counted.failFast() : counted;
        var prompt = unless($.Recital.prompted, about(recital.id()));
        Lambdas.Task body = () -> run(recital, fork.branches().getFirst());
        Lambdas.Answer<Integer, Integer> branch = item -> {
            run(recital, fork.branches().get(item));
            return item;
        };
        try {
            return switch (fork.kind()) {
                case FIRST -> "won " + first(items, Integer.class, options, branch);
                case ALL ->
                    "all "
                            + all(items, Integer.class, options, branch).stream()
                                    .filter(Objects::nonNull)
                                    .count();
                case TOGETHER ->
                    together(Integer.class, () -> branch.run(0), String.class, () -> "all " + (branch.run(1) + 1))
                            .second();
                case SCOPE ->
                    (fork.limit() == 0 ? scope(prompt, body) : scope(prompt, days(fork.limit()), body))
                            ? "finished"
                            : "cancelled";
            };
        } catch (KontorException e) {
            if (!fork.isCaught()) {
                throw e;
            }
            return "caught";
        }
    }

    private static void note(Recital.Resumed recital, int label, String what) {
        long day = Duration.between(recital.began(), now()).plusHours(1).toDays();
        db.upsert($.Recital, recital.id(), $.Recital.lines.append(Interpreter.line(label, what, (int) day)));
    }
}
