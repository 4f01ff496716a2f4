package kontor.node.simulation;

import static kontor.sdk.Do.all;
import static kontor.sdk.Do.atOnce;
import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.newId;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.onBatch;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.step;
import static kontor.sdk.Do.undo;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Email.Mail;
import kontor.sdk.spi.Run;
import kontor.sdk.words.Command;
import kontor.sdk.words.Event;
import kontor.testkit.virtual.Witness.Call;
import org.jspecify.annotations.Nullable;

/** Turns the scripts of a drawn release into rules. Each effect is named by the tag of its job and the label of its step. */
public final class Rules {
    /** The release whose business is being constructed. */
    static final ScopedValue<Release> RELEASE = ScopedValue.newInstance();

    /** Begins the entry that takes another one back. */
    static final String UNDONE = "-";

    /** Begins the stamp that a transaction leaves on a card and in the register. */
    static final String COMMITTED = "=";

    private static final Retry TWICE = new Retry(2, minutes(1), minutes(1));

    private final List<Step> steps;
    private final Words words;

    /** A request to the partner: an effect for each job, and the names. */
    record Order(List<String> effects, List<String> names) {}

    private Rules(List<Step> steps, Words words) {
        this.steps = steps;
        this.words = words;
    }

    public static <P> Rule listening(int number, Event<P> event, Words words) {
        var script = RELEASE.get().rules().get(number);
        var body = new Rules(script.steps(), words);
        var rule = script.options().collect() == Options.Collect.BATCH
                ? onBatch(event, all -> body.run(all.stream().map(Rules::job).toList()))
                : on(event, one -> body.run(List.of(job(one))));
        return script.options().applyTo(rule, RELEASE.get().sharedPermits(), Rules::job);
    }

    public static <P, R> Rule answering(Command<P, R> command, Function<String, R> answer, Words words) {
        var script = RELEASE.get().rules().get(Release.ANSWERER);
        var body = new Rules(script.steps(), words);
        var rule = on(command, one -> {
            body.run(List.of(job(one)));
            return answer.apply("a quote for " + job(one).name());
        });
        return script.options().applyTo(rule, RELEASE.get().sharedPermits(), Rules::job);
    }

    private static Job job(Object payload) {
        return Job.of(Json.of(payload));
    }

    static String effect(String tag, String label) {
        return tag + ":" + label;
    }

    static String labelOfRow(Step step, String member) {
        return step.label() + "@" + member;
    }

    private void run(List<Job> jobs) {
        for (var step : steps) {
            switch (step.kind()) {
                case BOOK -> jobs.forEach(job -> book(job, step.label()));
                case RESERVE -> jobs.forEach(job -> reserve(job, step.label()));
                case TRANSACT -> jobs.forEach(job -> transact(job, effect(job.tag(), step.label())));
                case STAMP -> jobs.forEach(job -> stamp(job, step.label()));
                case CALL -> call(jobs, step.label(), Job::name);
                case LOOK_UP -> call(jobs, step.label(), job -> words.nameOf(job.member()));
                case OWN -> step(step.label(), Order.class, key -> order(jobs, step.label(), key));
                case OWN_POLICY -> step(step.label(), Order.class, TWICE, key -> order(jobs, step.label(), key));
                case MAIL -> jobs.forEach(job -> mail(job, step.label()));
                case PASS_ON -> jobs.forEach(job -> words.passOn(following(job, step, "from " + job.name())));
                case ASK -> jobs.forEach(job -> words.ask(following(job, step, "")));
                case EACH -> words.eachMember((member, name) -> call(jobs, labelOfRow(step, member), _ -> name));
                case ALL ->
                    all(
                            History.MEMBERS,
                            atOnce(2),
                            member -> call(jobs, labelOfRow(step, member), _ -> words.nameOf(member)));
                case SLEEP -> sleep(minutes(3));
                case WAIT -> words.awaitBell(jobs.getFirst().member(), minutes(40));
            }
        }
    }

    private void book(Job job, String label) {
        words.book(job.key(), effect(job.tag(), label));
    }

    private void reserve(Job job, String label) {
        var entry = effect(job.tag(), label);
        if (job.key().equals(History.RARE_KEY)) {
            transact(job, entry);
            undo(() -> transact(job, UNDONE + entry));
        } else {
            book(job, label);
            undo(() -> words.book(job.key(), UNDONE + entry));
        }
    }

    // A replay under other names must still find the card in the recorded answer.
    private void transact(Job job, String entry) {
        var stamps = words.transact(job.key(), entry, job.member(), COMMITTED + entry);
        if (!stamps.getLast().equals(COMMITTED + entry)) {
            throw new IllegalStateException("the transaction of " + entry + " has returned " + stamps);
        }
    }

    private void stamp(Job job, String label) {
        words.issueCard(job.member());
        words.stampIfHeld(job.member(), "nobody", effect(job.tag(), label));
        words.stampIfHeld(job.member(), job.member(), effect(job.tag(), label));
    }

    private static void call(List<Job> jobs, String label, Function<Job, @Nullable String> name) {
        Run.current().call(Partners.CONNECTOR, "order", request(jobs, label, name), Order.class);
    }

    private static Order order(List<Job> jobs, String label, String key) throws IOException {
        var order = request(jobs, label, Job::name);
        try {
            Partners.CURRENT.get().answer(new Call(Partners.CONNECTOR, "order", Json.of(order), key));
            return order;
        } catch (KontorException refused) {
            throw refuse(String.valueOf(refused.getMessage()));
        }
    }

    private static Order request(List<Job> jobs, String label, Function<Job, @Nullable String> name) {
        var effects = jobs.stream().map(job -> effect(job.tag(), label)).toList();
        return new Order(
                effects,
                jobs.stream().map(job -> String.valueOf(name.apply(job))).toList());
    }

    private static void mail(Job job, String label) {
        send($.Email.send, Mail.text("desk@example.com", effect(job.tag(), label), "Dear " + job.name()));
    }

    // A run that is retried after its compensation sends again, so the tag needs an id of its own.
    private static Job following(Job job, Step step, String note) {
        var tag = effect(job.tag(), step.label()) + ">" + Integer.toHexString(newId().hashCode());
        return new Job(job.member(), job.name(), job.key(), tag, note);
    }
}
