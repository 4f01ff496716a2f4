package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityEvent.Kind;
import kontor.kernel.file.NewFile;
import kontor.kernel.lint.BusinessCode;
import kontor.kernel.model.Edition;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Connector;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.Lambdas.Opener;
import kontor.sdk.StoredFile;
import kontor.sdk.words.Change;
import kontor.sdk.words.Command;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;
import kontor.virtual.DefaultAnswers;
import org.jspecify.annotations.Nullable;

/**
 * A business rehearses a story in virtual time, on the real kernel:
 *
 * <pre>{@code
 * rehearse(AcmeAnalytics.class)
 *     .when($.Subscription.cancelled, subscription)
 *     .afterCrashAtEveryStep()
 *     .after(days(7))
 *     .thenUpdates($.Account, account -> account.status() == CANCELLED);
 * }</pre>
 *
 * The story runs when the first {@code then} needs its outcome.
 */
public final class Rehearsal {
    /** The default start of a story: a Monday. */
    public static final Instant START = DefaultAnswers.START;

    static final String HAPPENED = "\n\nWhat happened:\n";

    private static final int ORDERS = 100;

    private final BusinessCode code;
    private final boolean rendersMail;
    private final boolean failsFetches;
    private final Model model;
    private final List<Class<? extends Business>> businesses;
    private final List<StoryEvent> events = new ArrayList<>();
    private final Map<String, OutsideWorld.Answer> answers = new LinkedHashMap<>();
    private final Map<String, Connector> connectors = new LinkedHashMap<>();
    private final RehearsalProvisions provisions = new RehearsalProvisions();
    private final ModelScripts scripts = new ModelScripts();
    private final ExportedRuns exported;
    private @Nullable Instant start;
    private boolean crashing;
    private Function<Playthrough, List<String>> compared = StoryOutcome::of;
    private Model playedModel;
    private @Nullable Long crashSeed;
    private int orders;
    private @Nullable Playthrough played;
    private @Nullable ManyOrders disturbed;
    private @Nullable String unplayedFrom;

    private Rehearsal(BusinessCode code, List<Class<? extends Business>> businesses) {
        this.rendersMail = businesses.stream().map(Edition::of).anyMatch(Edition::rendersMailInRehearsals);
        this.failsFetches = businesses.stream().map(Edition::of).anyMatch(Edition::failsStubbedFetches);
        this.code = code;
        this.businesses = businesses;
        this.model = code.model();
        // The daily searches at Stripe would add runs and calls to stories in which they can find nothing.
        this.playedModel = model.withoutReconciliation();
        this.exported = new ExportedRuns(model, provisions);
    }

    /** A rehearsal of one business or several together. */
    @SafeVarargs
    public static Rehearsal rehearse(Class<? extends Business>... businesses) {
        return new Rehearsal(RehearsalModel.deterministic(List.of(businesses)), List.of(businesses));
    }

    /** Like {@link #rehearse}, but only warns about rules that are not deterministic, as a node does. It serves to {@link #replay} their runs. */
    @SafeVarargs
    public static Rehearsal debug(Class<? extends Business>... businesses) {
        var code = RehearsalModel.code(List.of(businesses));
        code.findings().forEach(finding -> System.err.println("warning: " + finding));
        return new Rehearsal(code, List.of(businesses));
    }

    // --- the story

    /** Sets the time at which the story begins. */
    public Rehearsal at(Instant time) {
        start = time;
        played = null;
        return this;
    }

    /**
     * The story begins with the runs and rows that {@code kontor export --runs [NOUN...]} wrote, at the time of the export. Fails
     * if the recorded steps of a run do not fit this code. Runs of other businesses are left out. A failed run from
     * {@code kontor export --run ID} is retried.
     *
     * @param staying rules whose runs may stay with their own release; those that do are left out, too
     */
    public Rehearsal resuming(Path file, String... staying) {
        exported.read(file, List.of(staying));
        played = null;
        return this;
    }

    /**
     * Replays the run that {@code kontor export --run ID} wrote, and its branches. Each step returns its recorded outcome, and the replay
     * stops at the first step that has none. It uses this rehearsal's settings, secrets and databases, but not its story or stubs.
     *
     * @param executed the names of steps whose bodies are executed if they have no result, with any calls that they make
     * @throws AssertionError if the code fails, differs from the record, or stops before the step in which the run has failed
     */
    public Replayed replay(Path file, String... executed) {
        for (var name : executed) {
            var ofSql = "sql." + name.substring(name.indexOf('.') + 1);
            if (answers.containsKey("step." + name)
                    || answers.containsKey("sql." + name)
                    || answers.containsKey(ofSql)) {
                throw new AssertionError("the step '" + name + "' has a stub, but a replay would execute its real body;"
                        + " remove the stub, or use resuming(file)");
            }
        }
        var replayed = new RunReplay(code, provisions, Set.copyOf(List.of(executed)), file).replay();
        System.err.println(replayed);
        return replayed;
    }

    private Rehearsal add(StoryEvent event) {
        events.add(event);
        // Shared fixtures give rows to tests that may not need them.
        boolean acts = event instanceof StoryEvent.When
                || event instanceof StoryEvent.WhenAs
                || event instanceof StoryEvent.WhenSeeing
                || event instanceof StoryEvent.WhenAll
                || event instanceof StoryEvent.Write
                || event instanceof StoryEvent.Outage
                || event instanceof StoryEvent.After
                || event instanceof StoryEvent.Until;
        if (acts && unplayedFrom == null) {
            unplayedFrom = UnplayedStories.begin();
        }
        played = null;
        return this;
    }

    /** Adds an entity that already exists, without triggering any rule. {@link #whenCreated} triggers them. */
    public <E> Rehearsal given(Noun<E> noun, E entity) {
        return add(new StoryEvent.Given(noun, entity));
    }

    /**
     * Adds an entity that an earlier release has stored, and fills it as a deployment would. The values that you give for fields with a
     * {@link kontor.sdk.Migration} are ignored. The story fails if the noun has no migration, or the deployment would be refused.
     */
    public <E> Rehearsal givenBeforeMigration(Noun<E> noun, E entity) {
        return add(new StoryEvent.Unmigrated(noun, entity));
    }

    /** Stores a file that the story can refer to, as an upload would. */
    public StoredFile file(String name, String type, byte[] content) {
        return StoredFile.withId(provisions
                .files
                .put(new NewFile(name, type, null, null), new ByteArrayInputStream(content))
                .id());
    }

    /** A message comes from outside. */
    public <P> Rehearsal when(Verb<P> verb, P payload) {
        return add(new StoryEvent.When(verb, payload));
    }

    /** A caller sends a message under the policies, which set its fixed components. The story fails if they deny it; see {@link Rehearsed#as}. */
    public <P> Rehearsal whenAs(Caller caller, Verb<P> verb, P payload) {
        return add(new StoryEvent.WhenAs(caller, verb, payload));
    }

    /**
     * A message comes from outside with a payload computed from the world at that moment:
     *
     * <pre>{@code
     * .whenSeeing($.Task.complete, world -> new Complete(world.list($.Task).getFirst().id(), "approved", null))
     * }</pre>
     *
     * It waits for the work of the earlier messages, also {@link #inManyOrders}.
     */
    public <P> Rehearsal whenSeeing(Verb<P> verb, Function<Rehearsed, P> payload) {
        return add(new StoryEvent.WhenSeeing(verb, payload));
    }

    /** Messages come from outside at once: all are submitted before the first is processed. */
    public <P> Rehearsal whenAll(Verb<P> verb, List<P> payloads) {
        return add(new StoryEvent.WhenAll(verb, List.copyOf(payloads)));
    }

    /** A client creates an entity, as {@code POST /db} does, which triggers its rules. The story fails if the write is refused. */
    public <E> Rehearsal whenCreated(Noun<E> noun, E entity) {
        var state = Json.of(entity);
        return add(new StoryEvent.Create(noun, state.path("id").asText(""), state));
    }

    /**
     * A client changes fields of an entity, as {@code PATCH /db} does, which triggers its rules. The story fails if the write is refused.
     *
     * @throws IllegalArgumentException if two changes are of the same field
     */
    @SafeVarargs
    public final <E> Rehearsal whenUpdated(Noun<E> noun, String id, Change<E>... changes) {
        var patch = ClientWrites.patch(List.of(changes));
        if (patch.size() < changes.length) {
            throw new IllegalArgumentException("whenUpdated of " + noun.name() + " '" + id
                    + "' changes a field twice; expected one change for each field, so use a second whenUpdated");
        }
        return add(new StoryEvent.Update(noun, id, patch));
    }

    /** A client deletes an entity, as {@code DELETE /db} does, which triggers its rules. The story fails if the write is refused. */
    public Rehearsal whenDeleted(Noun<?> noun, String id) {
        return add(new StoryEvent.Delete(noun, id));
    }

    /** Sets a customer's default payment method from this point of the story on. */
    public Rehearsal givenPaymentMethod(String customer, TestPaymentMethod method) {
        return whenCustomers(customers -> customers.setPaymentMethod(customer, method));
    }

    /** Lets a customer pay, or save a method, through the checkout link with this id. Nothing is paid if the link is closed or the card is declined; the transcript then says so. */
    public Rehearsal whenPays(String link, TestPaymentMethod method) {
        return whenCustomers(customers -> customers.pay(link, method));
    }

    /** Lets customers act step by step. The action is repeated with the story, and must do the same each time. */
    public Rehearsal whenCustomers(Consumer<TestCustomers> action) {
        return add(new StoryEvent.Paying(action));
    }

    /** Also runs the daily searches for disputes, refunds and unmatched payments, as a node does. */
    public Rehearsal withReconciliation() {
        playedModel = model;
        played = null;
        return this;
    }

    /** Time passes. */
    public Rehearsal after(Duration duration) {
        return add(new StoryEvent.After(duration));
    }

    /**
     * The node is down for this long, and then starts again. Timers that are overdue fire late, and each schedule catches up as its
     * {@link kontor.sdk.Missed} policy says. Time also passes at the simulated Stripe. {@link #inManyOrders} varies the order of the overdue work.
     *
     * @throws IllegalArgumentException if the duration is negative
     */
    public Rehearsal afterOutage(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("afterOutage(" + duration + "): expected a duration of zero or more");
        }
        return add(new StoryEvent.Outage(duration));
    }

    /** Time passes until an instant. */
    public Rehearsal until(Instant time) {
        return add(new StoryEvent.Until(time));
    }

    /**
     * Repeats the story for every point at which the node could die: the node crashes there, restarts and continues. Each time
     * the outcome must be the same as without a crash. The body of a {@code step} that has no answer runs in each repetition;
     * standard error and the transcript say how often.
     */
    public Rehearsal afterCrashAtEveryStep() {
        return crashingAtEveryStep(StoryOutcome::of);
    }

    /**
     * Like {@link #afterCrashAtEveryStep()}, but compares only what the function returns, such as the amounts of all charges. It suits a story whose runs
     * race, so that a crash may change the order of their writes.
     */
    public Rehearsal afterCrashAtEveryStep(Function<Rehearsed, ?> outcome) {
        return crashingAtEveryStep(play -> List.of(String.valueOf(outcome.apply(new Rehearsed(play)))));
    }

    private Rehearsal crashingAtEveryStep(Function<Playthrough, List<String>> outcome) {
        compared = outcome;
        crashing = true;
        played = null;
        return this;
    }

    /** Crashes the node at about one in 200 points, which the seed chooses. It suits a story that is too long to repeat for each step. */
    public Rehearsal withRandomCrashes(long seed) {
        crashSeed = seed;
        played = null;
        return this;
    }

    /**
     * Also plays the story a hundred times with messages that arrive early, steps that are slow, and calls that fail once. Every {@code then} must hold
     * in each play, and is evaluated for each. A failure names the fewest disturbances that were found to cause it.
     */
    public Rehearsal inManyOrders() {
        return inManyOrders(ORDERS);
    }

    /** Like {@link #inManyOrders()}, with this many plays. */
    public Rehearsal inManyOrders(int plays) {
        if (plays < 1) {
            throw new IllegalArgumentException("inManyOrders(" + plays + "): expected at least 1 play");
        }
        orders = plays;
        played = null;
        return this;
    }

    // --- the outside world

    /**
     * Sets the answer to an operation of a connector: a record, a map or JSON. {@code answering("step", NAME, …)} takes the place
     * of a step's body; its request has the idempotency {@code key}.
     */
    public Rehearsal answering(String connector, String operation, Function<JsonNode, @Nullable Object> answer) {
        return answeringEach(connector, operation, (request, _) -> answer.apply(request));
    }

    /** Sets an answer that depends on the number of the call, from 1. It may throw, as a connector does. */
    public Rehearsal answeringEach(String connector, String operation, OutsideWorld.Answer answer) {
        var name = connector + "." + operation;
        answers.put(name, name.equals(StubbedFetch.OPERATION) ? new StubbedFetch(answer, failsFetches) : answer);
        played = null;
        return this;
    }

    /** Sets the turns that the model of an agent takes for each question. If it is called more often, it repeats the last. */
    public Rehearsal scripting(ModelTurn... turns) {
        scripts.add(null, List.of(turns));
        return answering("ai", "turn", scripts::answer);
    }

    /** Sets the turns that the model of an agent takes for one question. */
    public Rehearsal scripting(String question, ModelTurn... turns) {
        scripts.add(question, List.of(turns));
        return answering("ai", "turn", scripts::answer);
    }

    /** Uses a real connector, for example one that renders templates. */
    public Rehearsal with(Connector connector) {
        connectors.put(connector.name(), connector);
        played = null;
        return this;
    }

    /** Sets what {@code setting(name, …)} reads: a text as in the configuration, a number, a list or a record. */
    public Rehearsal withSetting(String name, Object value) {
        provisions.setting(name, value);
        played = null;
        return this;
    }

    /** Sets what {@code secret(name)} returns. */
    public Rehearsal withSecret(String name, String value) {
        provisions.secret(name, value);
        played = null;
        return this;
    }

    /**
     * Gives {@code api.sql(name)} a real database, whose driver is on the test's class path. Without one, a transaction
     * that has neither a result nor an answer is only noted among the calls.
     */
    public Rehearsal withDatabase(String name, String url) {
        return withDatabase(name, () -> DriverManager.getConnection(url));
    }

    /** Gives {@code api.sql(name)} a connection. Each play of the story opens one, and closes it at its end. */
    public Rehearsal withDatabase(String name, Opener<Connection> connection) {
        provisions.databases.add(name, connection);
        played = null;
        return this;
    }

    // --- the outcome

    private Rehearsed end() {
        if (unplayedFrom != null) {
            UnplayedStories.played(unplayedFrom);
            unplayedFrom = null;
        }
        if (played == null) {
            played = playAll(crashSeed == null || crashing ? CrashAt.never() : CrashAt.random(crashSeed));
            disturbed = orders == 0 ? null : new ManyOrders(orders, this::disturb);
        }
        return new Rehearsed(played);
    }

    private Playthrough playAll(CrashAt chance) {
        provisions.files.play(false);
        var playthrough = perform(chance);
        if (crashing) {
            provisions.files.play(true);
            var without = compared.apply(playthrough);
            var repetitions = new Repetitions();
            repetitions.add(playthrough);
            for (int point : chance.distinctPoints()) {
                crash(point, without, repetitions);
            }
            repetitions.notes().forEach(note -> {
                playthrough.transcript().note(note);
                System.err.println("afterCrashAtEveryStep: " + note);
            });
        }
        return playthrough;
    }

    private Playthrough disturb(Disturbances disturbances) {
        provisions.files.play(true);
        return perform(CrashAt.never(), disturbances);
    }

    private Playthrough perform(CrashAt chance) {
        return perform(chance, Disturbances.none());
    }

    private Playthrough perform(CrashAt chance, Disturbances disturbances) {
        var from = start != null ? start : Objects.requireNonNullElse(exported.time(), START);
        return provisions.during(provided -> {
            var given = provided.with(provisions.databases.requiredBy(exported::hadFailedIn));
            var outside = new OutsideWorld(answers, connectors, given);
            var mails = new RehearsedMails(rendersMail, businesses);
            outside.render(mails);
            var playthrough = new Playthrough(playedModel, outside, chance, disturbances, from);
            exported.writeTo(playthrough.store());
            playthrough.play(
                    Stream.concat(exported.rows().stream(), events.stream()).toList());
            mails.requireRendered();
            return playthrough;
        });
    }

    private void crash(int point, List<String> without, Repetitions repetitions) {
        var chance = CrashAt.point(point);
        var playthrough = perform(chance);
        repetitions.add(playthrough);
        var difference = StoryOutcome.difference(without, compared.apply(playthrough));
        if (!difference.isEmpty()) {
            repetitions.notes().forEach(playthrough.transcript()::note);
            throw new AssertionError("the story ends differently when the node dies " + chance.point() + " (at "
                    + chance.point().at() + "); - without the crash, + with it:\n" + String.join("\n", difference)
                    + HAPPENED + playthrough.transcript().folded());
        }
    }

    private Rehearsal verify(Consumer<Rehearsed> assertion) {
        var explained = Hints.addedTo(assertion);
        explained.accept(end());
        if (disturbed != null) {
            disturbed.verify(explained);
        }
        return this;
    }

    private static AssertionError failed(String expected, Object instead, Rehearsed world) {
        return new AssertionError("expected " + expected + "\ninstead: " + instead + HAPPENED
                + world.transcript().folded());
    }

    private <T> Rehearsal some(String what, Function<Rehearsed, List<T>> look, Predicate<? super T> test) {
        return verify(world -> {
            var found = look.apply(world);
            if (found.stream().noneMatch(test)) {
                throw failed(
                        what + " that meets the condition",
                        found.isEmpty() ? "there was none" : "there were " + found,
                        world);
            }
        });
    }

    private <T> Rehearsal none(String what, Function<Rehearsed, List<T>> look, Predicate<? super T> test) {
        return verify(world -> {
            var wrong = look.apply(world).stream().filter(test).toList();
            if (!wrong.isEmpty()) {
                throw failed("no " + what, wrong, world);
            }
        });
    }

    /** Asserts that a matching entity was created. */
    public <E> Rehearsal thenCreates(Noun<E> noun, Predicate<E> test) {
        return some("a creation of " + noun.name(), world -> world.after(noun, Kind.CREATED), test);
    }

    /** Asserts that an entity was updated to a matching state. */
    public <E> Rehearsal thenUpdates(Noun<E> noun, Predicate<E> test) {
        return some("an update of " + noun.name(), world -> world.after(noun, Kind.UPDATED), test);
    }

    /** Asserts that a matching entity was deleted. */
    public <E> Rehearsal thenDeletes(Noun<E> noun, Predicate<E> test) {
        return some("a deletion of " + noun.name(), world -> world.after(noun, Kind.DELETED), test);
    }

    /** Asserts that a rule sent a matching message. */
    public <P> Rehearsal thenSends(Verb<P> verb, Predicate<P> test) {
        return some("a sending of " + verb.name(), world -> world.sent(verb), test);
    }

    /** Asserts that a command got a matching answer. */
    public <P, R> Rehearsal thenAnswers(Command<P, R> command, Predicate<R> test) {
        return some("an answer to " + command.name(), world -> world.answers(command), test);
    }

    /** Asserts that a run failed permanently, or was refused, with this code. */
    public Rehearsal thenFails(String code) {
        return some("a run that fails with " + code, Rehearsal::failures, error -> error.startsWith(code));
    }

    private static List<String> failures(Rehearsed world) {
        return world.runs().stream()
                .filter(run -> run.state() == RunState.FAILED || run.state() == RunState.REFUSED)
                .map(run -> run.error() == null
                        ? run.rule()
                        : run.error().code() + " " + run.error().detail() + " in " + run.rule())
                .toList();
    }

    /** Asserts that no entity of the noun was created. */
    public Rehearsal thenNothingCreates(Noun<?> noun) {
        return none("creation of " + noun.name(), world -> world.after(noun, Kind.CREATED), _ -> true);
    }

    /** Asserts that no entity of the noun was updated. */
    public Rehearsal thenNothingUpdates(Noun<?> noun) {
        return none("update of " + noun.name(), world -> world.after(noun, Kind.UPDATED), _ -> true);
    }

    /** Asserts that no rule sent this verb. */
    public Rehearsal thenNothingSends(Verb<?> verb) {
        return none("sending of " + verb.name(), world -> world.sent(verb), _ -> true);
    }

    /** Asserts that no rule sent a matching message. */
    public <P> Rehearsal thenNothingSends(Verb<P> verb, Predicate<P> test) {
        return none("sending of " + verb.name() + " that meets the condition", world -> world.sent(verb), test);
    }

    /**
     * Asserts that no run failed permanently or was refused. If the story {@linkplain #resuming retries a failed run}, no run may be waiting
     * for another attempt either, and a retried row of an {@code each} must not have been skipped.
     */
    public Rehearsal thenNothingFails() {
        return none(
                "run that fails",
                world -> Stream.concat(failures(world).stream(), exported.inconclusive(world.runs()).stream())
                        .toList(),
                _ -> true);
    }

    /** Passes the world at this point of the story to custom assertions. Their failure gets a suppressed exception that lists the runs in trouble. */
    public Rehearsal then(Consumer<Rehearsed> look) {
        return verify(look);
    }

    /** Everything that happened, in order. */
    public Transcript transcript() {
        return end().transcript();
    }
}
