package kontor.node.language.meaning;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.all;
import static kontor.sdk.Do.atOnce;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.first;
import static kontor.sdk.Do.messageTime;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.undo;

import java.time.Duration;
import java.util.List;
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
        final Rule perform = on($.Recital.begun, Performer::perform).retry(PATIENT);
        final Rule rest = on($.Recital.rest, Performer::rest).retry(PATIENT);
    }

    @KontorEdition(2)
    public static final class SecondEdition implements Business {
        final Rule perform = on($.Recital.begun, Performer::perform).retry(PATIENT);
        final Rule rest = on($.Recital.rest, Performer::rest).retry(PATIENT);
    }

    private static void perform(Recital.Begun begun) {
        run(begun.id(), Story.of(begun.seed(), begun.isTimed()).program());
    }

    private static Recital.Rested rest(Recital.Rest rest) {
        sleep(days(rest.days()));
        return new Recital.Rested(rest.days());
    }

    private static void run(String id, List<Statement> block) {
        for (var statement : block) {
            switch (statement) {
                case Statement.Note(int label) -> note(id, label, "note");
                case Statement.Sleep(int count) -> sleep(days(count));
                case Statement.Ask(int count) -> send($.Recital.rest, new Recital.Rest(id, count));
                case Statement.Next wait ->
                    note(
                            id,
                            wait.label(),
                            await(id, wait).map(cue -> "event " + cue.number()).orElse("none"));
                case Statement.Undo(var body) -> undo(() -> run(id, body));
                case Statement.Refuse _ -> throw refuse("no");
                case Statement.Fork fork -> note(id, fork.label(), fork(id, fork));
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

    private static String fork(String id, Statement.Fork fork) {
        var items = IntStream.range(0, fork.branches().size()).boxed().toList();
        var options = fork.limit() == 0 ? atOnce(3) : atOnce(3).timeout(days(fork.limit()));
        Lambdas.Answer<Integer, Integer> branch = item -> {
            run(id, fork.branches().get(item));
            return item;
        };
        try {
            return fork.isFirst()
                    ? "won " + first(items, Integer.class, options, branch)
                    : "all " + all(items, Integer.class, options, branch).size();
        } catch (KontorException e) {
            if (!fork.isCaught()) {
                throw e;
            }
            return "caught";
        }
    }

    private static void note(String id, int label, String what) {
        long day = Duration.between(messageTime(), now()).plusHours(1).toDays();
        db.upsert($.Recital, id, $.Recital.lines.append(Interpreter.line(label, what, (int) day)));
    }
}
