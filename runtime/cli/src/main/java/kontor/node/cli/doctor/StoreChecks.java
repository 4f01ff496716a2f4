package kontor.node.cli.doctor;

import static kontor.kernel.port.Futures.await;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import kontor.kernel.port.Meters;
import kontor.kernel.port.NodePause;
import kontor.node.cli.terminal.Progress;
import kontor.node.config.NodeConfig;
import kontor.node.internal.Folders;
import kontor.node.move.EmbeddedDatabases;
import kontor.node.move.NodePresence;
import kontor.node.ownership.Declarations;
import kontor.node.release.Candidate;
import kontor.node.release.StoreInventory;
import kontor.node.restore.StoredPause;
import kontor.pekko.ClockWatch;
import kontor.pekko.PekkoNode;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.personal.KeyMirror;
import kontor.store.personal.PersonalSettings;
import kontor.store.personal.PersonalStore;
import kontor.store.spi.Diagnosis;

/** Checks that the store can be opened, is intact, and fits the businesses. */
final class StoreChecks {
    private static final int SHOWN = 5;

    private final NodeConfig config;
    private final Candidate candidate;
    private final Progress progress;

    StoreChecks(NodeConfig config, Candidate candidate, Progress progress) {
        this.config = config;
        this.candidate = candidate;
        this.progress = progress;
    }

    List<Diagnosis> examine() {
        return config.store().exists(config.site()) ? stored() : engine();
    }

    private List<Diagnosis> stored() {
        var configured = config.store();
        try (var store = PersonalStore.ofCommand(configured.asItIs(config.site()), config.personalKeys())) {
            NodePresence.requireUnmarked(store);
            var model = candidate.modelIn(store);
            store.adopt(model);
            var checks = new ArrayList<>(configured.examine(config.site()));
            checks.add(integrity(store));
            checks.addAll(keysAndRules(store));
            checks.add(ReservationCheck.of(store.inner(), model));
            checks.add(RetentionCheck.of(store.inner(), model, config.retention()));
            checks.addAll(pause(store));
            checks.addAll(new Declarations(config, store.inner(), _ -> {}).examine());
            checks.addAll(databases(store));
            clock(store).ifPresent(checks::add);
            return checks;
        } catch (KontorException e) {
            return Code.STORE_MOVED.is(e.code()) || Code.STORE_HALF_FILLED.is(e.code())
                    ? List.of(Diagnosis.failed("store", e.toString(), "see docs/operate/move.md"))
                    : configured.explain(e);
        }
    }

    private List<Diagnosis> databases(JournalStore store) {
        try {
            new EmbeddedDatabases(config, store.plain()).requirePresent();
            return List.of();
        } catch (KontorException e) {
            return List.of(
                    Diagnosis.failed("embedded databases", e.toString(), "see docs/backup.md#embedded-databases"));
        }
    }

    private static Optional<Diagnosis> clock(JournalStore store) {
        return ClockWatch.difference(store::serverTime)
                .map(found -> Diagnosis.failed(
                        "clock", Code.CLOCKS_DIFFER + " " + found, "synchronize both clocks, for example with NTP"));
    }

    private static List<Diagnosis> pause(JournalStore store) {
        var stored = new StoredPause(store, PekkoNode.CLOCK);
        var state = stored.state();
        if (!state.paused()) {
            return stored.rules().paused().stream()
                    .map(rule -> Diagnosis.note(
                            "pause", "the rule " + rule + " is paused", "./kontor resume --rule " + rule))
                    .toList();
        }
        var cause = state.cause() == NodePause.Cause.RESTORE ? "a restore or a copy" : "./kontor run --paused";
        return List.of(Diagnosis.note(
                "pause",
                "paused by " + cause + " at " + state.since() + ": no rule, schedule or delivery runs",
                "start the node, then ./kontor resume; see docs/backup.md#after-a-restore"));
    }

    private Diagnosis integrity(JournalStore store) {
        var seen = new long[1];
        var problems = await(store.verify(entities -> {
            seen[0] = entities;
            progress.update("checking: " + entity(entities));
        }));
        if (problems.isEmpty()) {
            return Diagnosis.ok("store", entity(seen[0]) + " and their histories are intact");
        }
        var shown = problems.stream().limit(SHOWN).collect(Collectors.joining("; "));
        return Diagnosis.failed(
                "store",
                problems.size() + " problems: " + shown,
                "if only rows are wrong, ./kontor rebuild NOUN rebuilds them; if a history is broken, restore a"
                        + " backup and keep the folder for investigation");
    }

    private static String entity(long number) {
        return number == 1 ? "1 entity" : String.format(Locale.ROOT, "%,d entities", number);
    }

    // Open runs cannot be read without the keys to their personal data.
    private List<Diagnosis> keysAndRules(PersonalStore store) {
        try {
            var address = store.keyAddress();
            return address == null ? List.of(rules(store)) : List.of(keys(address), rules(store));
        } catch (KontorException e) {
            if (!Code.Area.PERSONAL_DATA.has(e.code())) {
                throw e;
            }
            return List.of(Diagnosis.failed("personal keys", e.toString(), "see docs/personal-data.md"));
        }
    }

    private Diagnosis keys(String address) {
        var isInDatabase = config.personalKeys().keys() == null;
        var isUnprotected = config.personal().masterKeys().isEmpty()
                && (isInDatabase || !config.source().text("backup.to").isBlank());
        return isUnprotected
                ? Diagnosis.note(
                        "personal keys",
                        address + ": " + (isInDatabase ? PersonalSettings.UNPROTECTED : KeyMirror.UNPROTECTED),
                        "set KONTOR_PERSONAL_MASTER_KEY (openssl rand -hex 32), and keep it outside the backup")
                : Diagnosis.ok("personal keys", address);
    }

    private Diagnosis rules(JournalStore store) {
        var lost = candidate.check(new StoreInventory(store), Long.MAX_VALUE, progress::update).report().runs().stream()
                .filter(runs -> runs.blocked() > 0)
                .map(runs -> runs.rule() + " (" + runs.blocked() + ")")
                .collect(Collectors.joining(", "));
        return lost.isEmpty()
                ? Diagnosis.ok("open runs", "every open run has its rule")
                : Diagnosis.failed(
                        "open runs",
                        "rules with open runs are gone or do not fit: " + lost,
                        "load the business that has them with --business, or start once with --allow-lost-rules and cancel"
                                + " the runs");
    }

    // There is no store yet, so check only that one can be created on this machine.
    private List<Diagnosis> engine() {
        try {
            var folder = Files.createTempDirectory("kontor-doctor");
            try (var store = config.store().open(config.site().in(folder), List.of(), Meters.NONE)) {
                await(store.verify(_ -> {}));
            } finally {
                Folders.delete(folder);
            }
            return List.of(Diagnosis.ok("store", "none yet; ./kontor run makes it"));
        } catch (IOException | KontorException e) {
            return List.of(Diagnosis.failed(
                    "store", "a store cannot be made: " + e, "is there room in the temporary folder?"));
        }
    }
}
