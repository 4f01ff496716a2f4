package kontor.node.simulation;

import static kontor.kernel.port.Futures.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.testkit.simulation.Dice;
import org.jspecify.annotations.Nullable;

/** The life of a drawn business: messages, operators, deployments, a restore and faults by chance; then calm, until all is done. */
final class History implements AutoCloseable {
    /** The persons. A person's names are words that occur nowhere else. */
    static final List<String> MEMBERS = List.of("ann", "bob", "cyd", "dee");

    /** The key of the messages that are sent neither in crowds nor as edits. Their reservations are transactions. */
    static final String RARE_KEY = "k1";

    private static final List<List<String>> PATTERNS = List.of(
            List.of(), List.of(), List.of("Member.*"), List.of("Member.first", "Member.third", "Member.updated"));
    private static final int MAX_FORGOTTEN = 2;
    private static final Duration PATIENCE = Duration.ofDays(2);

    final Dice dice;
    final List<Release> releases;
    final Chronicle chronicle = new Chronicle();
    final Partners partners;
    final Site site;
    final Clients clients;

    /** The patterns of the subscription; empty if there is none. */
    final List<String> subscribed;

    /** The releases that have been deployed, in the order of their first deployment. */
    final Set<Release> played = new LinkedHashSet<>();

    /** The position of the last message from before the subscription. */
    long subscribedAt;

    /** The ranges of webhooks, by their number, about events that a restore has taken back. */
    final List<Range> lostHooks = new ArrayList<>();

    private final SplittableRandom random;
    private final Set<String> leaving = new LinkedHashSet<>();
    private Release release;
    private @Nullable Saved saved;

    record Range(int from, int to) {}

    private record Saved(Site.Backup backup, List<String> answered, int calls, int hooks) {}

    History(Club club, long seed, Path folder) {
        dice = new Dice(seed);
        random = dice.random().split();
        releases = Release.draw(random);
        release = releases.getFirst();
        played.add(release);
        subscribed = Draw.among(random, PATTERNS);
        partners = new Partners(random.split());
        site = new Site(folder, club, release, partners, dice, chronicle);
        clients = new Clients(site);
    }

    /** Returns the word that every name of a person has. */
    static String surnameOf(String member) {
        return "Zebul" + member + "ia";
    }

    void play() throws IOException {
        open();
        for (int i = 15 + random.nextInt(30); i > 0; i--) {
            act();
            site.node().work(random.nextInt(120));
        }
        note("calm");
        dice.calm();
        partners.fail(0);
        settle();
        pause(false);
        note("the operator retries what has failed");
        runs().stream()
                .filter(run -> run.state() == RunState.FAILED && random.nextBoolean())
                .forEach(run -> site.node().operate(run.id(), Operation.RETRY));
        settle();
    }

    private void open() {
        MEMBERS.forEach(member -> clients.create(member, "Early " + surnameOf(member)));
        settle();
        if (!subscribed.isEmpty()) {
            note("subscribe to " + subscribed);
            clients.subscribe(partners.url(), subscribed, 1 + random.nextInt(2));
            settle();
        }
        subscribedAt = await(site.store().lastPosition());
    }

    private void act() throws IOException {
        switch (random.nextInt(28)) {
            case 0, 1, 2, 3 -> site.node().advance(Duration.ofSeconds(random.nextInt(45)));
            case 4 -> site.node().advance(Duration.ofSeconds(random.nextInt(600)));
            case 5, 6 -> weather();
            case 7, 8 -> operate();
            case 9 -> forget();
            case 10 -> deploy();
            case 11 -> backUpOrRestore();
            case 12 -> note("repeat " + clients.repeatOne(random));
            case 13 -> ring();
            case 14 -> rename();
            case 15, 16, 17 -> edits();
            case 18, 19, 20 -> crowd();
            case 21 -> pause(random.nextBoolean());
            default -> send(member(), random.nextInt(2) == 0 ? "k0" : RARE_KEY, verb());
        }
    }

    private void note(String text) {
        chronicle.note(site.node().now(), text);
    }

    private String member() {
        return Draw.among(random, MEMBERS);
    }

    private String verb() {
        return Release.NAMES.get(Draw.oneOf(random, 0, 0, 0, 1, 2));
    }

    /** A second message about the same thing follows when the first has met the partner, whose luck changes in between. */
    private void edits() {
        var member = member();
        var verb = verb();
        for (int i = 0; i < 2; i++) {
            weather();
            send(member, "k0", verb);
            site.node().advance(Duration.ofSeconds(random.nextInt(45)));
        }
    }

    /** Several persons send at once, and something happens when their runs have met the partner. */
    private void crowd() {
        var verb = verb();
        for (int i = 0; i < 3; i++) {
            send(member(), "k0", verb);
        }
        site.node().advance(Duration.ofSeconds(random.nextInt(40)));
        switch (random.nextInt(4)) {
            case 0 -> forget();
            case 1 -> operate();
            case 2 -> deploy();
            default -> weather();
        }
    }

    private void pause(boolean paused) {
        if (!subscribed.isEmpty()) {
            note(paused ? "pause the subscription" : "resume the subscription");
            clients.pauseSubscription(paused);
        }
    }

    private void send(String member, String key, String verb) {
        var job = new Job(member, "Sent " + surnameOf(member), key, clients.nextId(), "");
        var unwanted = random.nextInt(15) == 0;
        if (unwanted) {
            partners.refuse(job.tag());
        }
        note("send %s %s of %s, %s%s"
                .formatted(job.tag(), verb, member, job.key(), unwanted ? ", which the partner refuses" : ""));
        clients.send(job.tag(), verb, Json.of(job));
    }

    private void ring() {
        var member = member();
        note("ring for " + member);
        clients.send(clients.nextId(), "rang", Json.object().put("member", member));
    }

    private void rename() {
        var member = member();
        note("rename " + member);
        clients.rename(member, "Later" + random.nextInt(1_000_000) + " " + surnameOf(member));
    }

    private void weather() {
        double share = Draw.oneOf(random, 0.0, 0.0, 0.1, 0.5, 1.0);
        note("partners fail " + share);
        partners.fail(share);
    }

    private void forget() {
        var member = member();
        if (leaving.size() < MAX_FORGOTTEN) {
            leaving.add(member);
            note("forget " + member);
            clients.forget(member);
        }
    }

    private List<RunRecord> runs() {
        return Records.runs(site.store()).stream()
                .filter(run -> run.rule().startsWith(Club.BUSINESS))
                .toList();
    }

    private void operate() {
        var runs = runs().stream()
                .filter(run -> run.state() != RunState.COMPLETED && run.state() != RunState.CANCELLED)
                .toList();
        if (!runs.isEmpty()) {
            var run = Draw.among(random, runs).id();
            var drawn = Draw.oneOf(random, Operation.RETRY, Operation.CANCEL, Operation.WAKE);
            var operation = drawn == Operation.CANCEL && run.hashCode() % 2 == 0 ? Operation.UNDO : drawn;
            note(operation + " " + run);
            site.node().operate(run, operation);
        }
    }

    private void deploy() {
        release = Draw.among(random, releases);
        played.add(release);
        note("deploy " + release.id());
        site.deploy(release);
        clients.repeatUnanswered();
    }

    private void backUpOrRestore() throws IOException {
        if (saved == null) {
            note("back up");
            saved = new Saved(
                    site.backUp(),
                    clients.answered(),
                    partners.taken().size(),
                    partners.hooks().size());
            return;
        }
        note("restore");
        partners.rewind(saved.calls());
        lostHooks.add(new Range(saved.hooks(), partners.hooks().size()));
        clients.keepOnly(saved.answered());
        site.restore(saved.backup(), release);
        chronicle.restored(runs(), site.node().now());
        clients.repeatUnanswered();
        saved = null;
    }

    /** Lets time pass until nothing is left to do, or for so long that what is left will never be done. */
    private void settle() {
        var end = site.node().now().plus(PATIENCE);
        var pause = Duration.ofMinutes(1);
        do {
            site.node().advance(pause);
            pause = pause.multipliedBy(2);
        } while (!isQuiet() && site.node().now().isBefore(end));
    }

    private boolean isQuiet() {
        var store = site.store();
        return site.node().unfinished() == 0
                && clients.answered().size() == clients.submissions().size()
                && await(store.openRuns()).values().stream().allMatch(open -> open == 0)
                && Records.shards(store)
                        .allMatch(shard ->
                                shard.flow().isEmpty() && shard.delayed().isEmpty());
    }

    /** The drawn business and all that has happened. */
    String text() {
        return played.stream().map(Release::toString).collect(Collectors.joining("\n")) + "\n" + chronicle.text();
    }

    @Override
    public void close() {
        site.close();
        partners.close();
    }
}
