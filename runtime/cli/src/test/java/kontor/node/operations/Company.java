package kontor.node.operations;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import kontor.sdk.KontorException;
import kontor.testkit.postgres.PostgresServer;
import org.jspecify.annotations.Nullable;

/** A production system that suffers {@link Action}s, and a model of what it has acknowledged and not given up. */
final class Company implements AutoCloseable {
    private final Path folder;
    private final PostgresServer server;
    private final RandomGenerator random;
    private final Map<String, String> members = new LinkedHashMap<>();
    private final Map<String, String> erased = new LinkedHashMap<>();
    private Installation production;
    private Desk desk;
    private @Nullable Installation copy;

    /** The members of the newest backup that was reported as healthy; null if the destination has none. */
    private @Nullable Map<String, String> backedUp;

    private final Map<String, String> purged = new LinkedHashMap<>();
    private @Nullable String heldRun;
    private @Nullable String heldInBackup;
    private int persons;
    private Path destination;
    private boolean hasLeftEmbedded;
    private boolean wasRestored;

    Company(Path folder, PostgresServer server, boolean startsOnPostgres, RandomGenerator random) throws Exception {
        this.folder = folder;
        this.server = server;
        this.random = random;
        this.destination = folder.resolve("backup");
        var settings = Installation.storageIn(folder) + (random.nextBoolean() ? Installation.keysIn(folder) : "");
        this.production =
                startsOnPostgres ? Installation.on(server, folder, settings) : Installation.embedded(folder, settings);
        this.desk = production.start();
    }

    /** Carries an action out, and checks that production has every row and file. */
    void suffer(Action action) throws Exception {
        switch (action) {
            case ENTER -> enter("m" + ++persons);
            case ERASE -> erase();
            case BACK_UP -> backUp();
            case COPY -> copy();
            case USE_COPY -> useCopy();
            case RESTART -> restart(production);
            case EMPTY_DESTINATION -> emptyDestination();
            case RESTORE -> restore();
            case MOVE -> move();
            case PROMOTE -> promote();
            case PAUSE_OR_RESUME -> pauseOrResume();
            case JOB -> cancelSleepers();
            case PURGE -> purge();
        }
        assertThat(desk.isPaused()).as("production is paused").isFalse();
        members.forEach(desk::assertHas);
        erased.forEach(desk::assertHasErased);
        purged.keySet()
                .forEach(id -> assertThat(desk.visitor()
                                .get("/db/Member/" + id + "?version=1")
                                .status())
                        .isEqualTo(404));
        if (heldRun != null) {
            assertThat(desk.operator().get("/runs/" + heldRun).at("/error/code").asText())
                    .isEqualTo("KON-5182");
        }
        if (backedUp != null) {
            production.succeeds("backup", "--verify");
        }
    }

    private boolean isOnPostgres() {
        return production.server() != null;
    }

    private void enter(String id) {
        var name = "Name" + Long.toHexString(random.nextLong());
        desk.enter(id, name);
        members.put(id, name);
    }

    private void erase() {
        if (!members.isEmpty()) {
            var id = List.copyOf(members.keySet()).get(random.nextInt(members.size()));
            await(() -> desk.erase(id), "204"::equals);
            erased.put(id, members.remove(id));
        }
    }

    private void pauseOrResume() {
        var operator = desk.operator();
        operator.write("POST", "/rules/Desk.note/" + (heldRun == null ? "pause" : "resume"), "");
        if (heldRun == null) {
            heldRun = operator.send("Member.noted", "{'id':'note','url':'none'}");
        } else {
            operator.awaitState(heldRun, "completed");
            heldRun = null;
        }
    }

    private void cancelSleepers() {
        var run = desk.operator().send("Member.reminded", "{'id':'sleeper','url':'none'}");
        desk.operator().awaitState(run, "sleeping");
        finishJob("/jobs?operation=cancel&state=sleeping");
        desk.operator().awaitState(run, "cancelled");
    }

    private void purge() {
        if (!members.isEmpty()) {
            var id = List.copyOf(members.keySet()).get(random.nextInt(members.size()));
            finishJob("/purge/Member?where="
                    + URLEncoder.encode("{\"name\":\"" + members.get(id) + "\"}", StandardCharsets.UTF_8));
            purged.put(id, members.remove(id));
        }
    }

    private void finishJob(String request) {
        var job = desk.operator().write("POST", request, "").path("id").asText();
        await(() -> desk.operator().get("/jobs/" + job).path("state").asText(), "completed"::equals);
    }

    private void backUp() throws IOException {
        if (isOnPostgres()) {
            production.succeeds("backup");
        } else {
            await(
                    () -> desk.metric("kontor_store_backup_lag_seconds") + desk.metric("kontor_store_backup_failing"),
                    sum -> sum == 0);
        }
        backedUp = Map.copyOf(members);
        heldInBackup = heldRun;
    }

    private void copy() throws Exception {
        if (isOnPostgres()) {
            copy = production.copy();
        } else {
            desk.close();
            copy = production.copy();
            desk = production.start();
        }
    }

    private void useCopy() throws Exception {
        if (copy == null) {
            copy();
        }
        var used = Objects.requireNonNull(copy);
        try (var staging = used.start()) {
            members.keySet().forEach(staging.resumed()::erase);
            used.run("backup");
        } catch (KontorException refused) {
            assertThat(refused.code()).isEqualTo("KON-3721");
        }
    }

    private void restart(Installation next) throws Exception {
        desk.close();
        production = next;
        desk = next.start();
    }

    private void emptyDestination() throws IOException {
        backUp();
        double bases = isOnPostgres() ? 0 : desk.metric("kontor_store_backup_bases_total");
        var aside = Files.createTempDirectory(folder, "emptied");
        try (var items = Files.list(destination)) {
            for (var item : items.filter(one -> !one.getFileName().toString().startsWith("."))
                    .toList()) {
                Files.move(item, aside.resolve(item.getFileName()));
            }
        }
        if (!isOnPostgres()) {
            await(() -> desk.metric("kontor_store_backup_bases_total"), count -> count > bases);
        }
        enter("m" + ++persons);
        backUp();
    }

    private void restore() throws Exception {
        if (backedUp == null || !isOnPostgres()) {
            backUp();
        }
        desk.close();
        Files.move(
                folder.resolve("files"),
                Files.createTempDirectory(folder, "lost").resolve("files"));
        production = production.emptied();
        production.succeeds("restore");
        wasRestored = true;
        desk = production.start().resumed();
        // Unlike an erasure, a purge does not reach backups.
        members.putAll(purged);
        members.keySet().retainAll(Objects.requireNonNull(backedUp).keySet());
        purged.keySet().removeAll(members.keySet());
        heldRun = heldInBackup;
    }

    private void move() throws Exception {
        var settings = production.settings();
        // The manual asks for a new destination. A node insists on it only if another embedded store has used this one,
        // and a backup of PostgreSQL only if the store is not the original.
        if (isOnPostgres() ? hasLeftEmbedded : wasRestored) {
            destination = Files.createTempDirectory(folder, "backup");
            settings += "kontor.backup.to = \"%s\"\n".formatted(destination);
        }
        hasLeftEmbedded |= !isOnPostgres();
        var target =
                isOnPostgres() ? Installation.embedded(folder, settings) : Installation.on(server, folder, settings);
        desk.close();
        production.succeeds("move", "--to", target.conf());
        restart(target);
        backUp();
    }

    private void promote() throws Exception {
        if (isOnPostgres()) {
            var lost = "m" + ++persons;
            try (var standby = server.snapshot()) {
                desk.enter(lost, "Lost with the primary");
                server.failOverTo(standby);
            }
            // As ./kontor run does with a node that has noticed the loss.
            await(desk.stage().node()::hasLostCommits, noticed -> noticed);
            restart(production);
            enter(lost);
        }
    }

    @Override
    public void close() {
        desk.close();
    }
}
