package kontor.node.change;

import static kontor.node.cli.CommandLines.checkJar;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import kontor.node.change.Clinic.Edit;

/**
 * A year in the clinic. Under each release two patients arrive, each with a reminder, a dunning and a no-show run. One
 * patient's runs wake after the next edit, the other's after the last. All callers keep using the original names.
 */
public final class ClinicYear {
    private final Path folder;
    private final List<Patient> asleep = new ArrayList<>();
    private final Map<String, List<String>> mails = new TreeMap<>();
    private final Map<Edit, String> releases = new EnumMap<>(Edit.class);
    private final AtomicInteger walkIns = new AtomicInteger();

    /** The nodes on which the year passes. */
    public interface Site {
        /** Deploys a jar, and returns when the nodes run it. */
        void deploy(Path jar) throws IOException;

        /** An operator of a node, preferably one that stays up during the next deployment. */
        Operator operator();

        /** Whether the operator's node stays up during the next deployment. */
        boolean staysUp();
    }

    private record Patient(String id, Edit came, Map<String, String> runs) {
        /** The code that the run of a rule must follow. */
        Edit code(String rule, Edit newest) {
            return Stream.of(Edit.values())
                            .anyMatch(edit -> edit.leaves.equals(rule) && newest.has(edit) && !came.has(edit))
                    ? came
                    : newest;
        }
    }

    public ClinicYear(Path folder) {
        this.folder = folder;
    }

    /** The jar that the site starts with. */
    public Path firstJar() {
        return Clinic.after(Edit.NONE).jar(folder);
    }

    /** Deploys the ten edits one by one. */
    public void pass(Site site) throws IOException {
        pass(site, EnumSet.complementOf(EnumSet.of(Edit.NONE)));
    }

    /** Deploys the ten edits in three releases. */
    public void passInThreeReleases(Site site) throws IOException {
        pass(site, EnumSet.of(Edit.LOOP_TURNED_ROUND, Edit.FIELD_ADDED, Edit.VERB_AND_CONSTANT_RENAMED));
    }

    /** Each release has all edits up to the one that names it. */
    private void pass(Site site, Set<Edit> deployed) throws IOException {
        var last = Edit.NONE;
        releases.put(last, site.operator().get("/releases").get("running").asText());
        for (var edit : deployed) {
            come(site.operator(), "long", last);
            var brief = come(site.operator(), "brief", last);
            var jar = Clinic.after(edit).jar(folder);
            releases.put(edit, check(site.operator(), jar, last, edit));
            deployUnderLoad(site, jar, edit);
            wake(site.operator(), brief, edit);
            last = edit;
        }
        for (var patient : List.copyOf(asleep)) {
            wake(site.operator(), patient, last);
        }
        nothingIsLeftOrTwice(site.operator());
    }

    private Patient come(Operator operator, String kind, Edit now) {
        var id = kind + "-" + now.ordinal();
        var about = "{'id':'" + id + "'}";
        operator.write(
                "POST",
                "/db/Chart",
                "{'id':'%s','zone':'CET',%s'address':{'city':'Kiel'},'visits':0}"
                        .formatted(id, now.has(Edit.FIELD_DROPPED) ? "" : "'fax':'123',"));
        var patient = new Patient(
                id,
                now,
                Map.of(
                        "remind",
                        operator.send("Visit.booked", about),
                        "dun",
                        operator.send("Bill.issued", about),
                        "noShow",
                        operator.send("Visit.missed", about)));
        patient.runs.forEach((rule, run) -> operator.awaitState(run, rule.equals("noShow") ? "sleeping" : "waiting"));
        asleep.add(patient);
        return patient;
    }

    /** The check must predict what {@link #wake} then finds. Returns the id of the release. */
    private String check(Operator operator, Path jar, Edit last, Edit edit) {
        boolean dropsFax = edit.has(Edit.FIELD_DROPPED) && !last.has(Edit.FIELD_DROPPED);
        var printed = checkJar(operator, jar);
        assertThat(printed.exit()).as("%s: %s", edit, printed).isEqualTo(dropsFax ? 1 : 0);
        var report = printed.json();
        for (var rule : List.of("remind", "dun", "noShow")) {
            long moves = asleep.stream()
                    .filter(patient -> patient.code(rule, edit) == edit)
                    .count();
            var told = report.get("runs")
                    .valueStream()
                    .filter(one ->
                            one.get("rule").asText().replace("absent", "noShow").equals("Clinic." + rule))
                    .toList();
            assertThat(Stream.of("moves", "stays", "blocked")
                            .map(what -> told.stream()
                                    .mapToLong(one -> one.get(what).asLong())
                                    .sum()))
                    .as("%s after %s: %s", rule, edit, report)
                    .containsExactly(moves, asleep.size() - moves, 0L);
        }
        assertThat(report.get("data")
                        .valueStream()
                        .map(one -> one.get("field").asText() + " " + one.get("rows"))
                        .toList())
                .isEqualTo(dropsFax ? List.of("fax " + 2 * releases.size()) : List.of());
        return report.get("release").asText();
    }

    private void deployUnderLoad(Site site, Path jar, Edit edit) throws IOException {
        var operator = site.operator();
        var loaded = new AtomicBoolean(site.staysUp());
        var load = CompletableFuture.runAsync(
                () -> {
                    while (loaded.get()) {
                        var id = "walk-" + walkIns.incrementAndGet();
                        operator.send("Chart.walk", "{'id':'%s','chart':'door-%<s','zone':'WET'}".formatted(id));
                        LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
                    }
                },
                Thread::startVirtualThread);
        try {
            site.deploy(jar);
        } finally {
            loaded.set(false);
        }
        load.join();
        Operator.await(
                () -> site.operator().get("/releases").get("running").asText(),
                running -> running.equals(releases.get(edit)));
    }

    private void wake(Operator operator, Patient patient, Edit now) {
        var cancels = patient.id.startsWith("long") && patient.came.ordinal() % 3 == 1;
        patient.runs.forEach((rule, run) -> {
            if (cancels && rule.equals("remind")) {
                operator.send("Visit.cancelled", "{'id':'" + patient.id + "'}");
            } else {
                operator.wake(run);
            }
        });
        operator.write("PATCH", "/db/Bill/" + patient.id, "{'status':'paid'}");
        patient.runs.forEach((rule, run) -> {
            var ended = operator.awaitState(run, "completed");
            assertThat(ended.get("release").asText())
                    .as("after %s: %s", now, ended)
                    .isEqualTo(releases.get(patient.code(rule, now)));
            assertThat(ended.get("moves")).hasSize(ended.get("stays").isNull() ? 1 : 0);
        });
        assertThat(operator.get("/db/Chart/" + patient.id).at("/state/visits").asInt())
                .isEqualTo(cancels ? 0 : 1);
        mails.put(patient.id, mails(patient, now, cancels));
        asleep.remove(patient);
    }

    private static List<String> mails(Patient patient, Edit now, boolean cancels) {
        var mails = new ArrayList<>(List.of("Firm", "Thanks", "We missed you"));
        mails.add(patient.came.has(Edit.MAIL_REWORDED) ? "Confirmed for CET" : "Booked for CET");
        mails.add(patient.came.has(Edit.LOOP_TURNED_ROUND) ? "Stern" : "Friendly");
        if (patient.came.has(Edit.STEP_BEFORE_THE_SLEEP)) {
            mails.add("Fee");
        }
        if (!cancels) {
            mails.add("Tomorrow in Kiel, CET");
        }
        if (!cancels && patient.code("remind", now).has(Edit.STEP_AFTER_THE_SLEEP)) {
            mails.add("Bring your card");
        }

        mails.add(patient.code("noShow", now).has(Edit.FIELD_DROPPED) ? "Come back" : "Come back to " + patient.id);
        return mails;
    }

    private void nothingIsLeftOrTwice(Operator operator) {
        Operator.await(
                () -> operator.get("/runs/states").get("items"),
                states -> states.valueStream()
                        .allMatch(one -> one.get("count").asInt() == 0
                                || one.get("state").asText().equals("completed")));
        mails.forEach((id, subjects) -> {
            operator.awaitMails(id + "@example.com", subjects);
            for (var noun : List.of("Chart", "Bill")) {
                assertThat(operator.write("POST", "/db/" + noun + "/" + id + "/replay", "")
                                .get("diff"))
                        .isEmpty();
            }
        });
        assertThat(operator.count("Chart", "{'timeZone':'CET','language':'de'}"))
                .isEqualTo(mails.size());
        assertThat(operator.count("Chart", "{'zone':'WET','language':'de','visits':1}"))
                .isEqualTo(walkIns.get());
        assertThat(operator.count("Bill", "{'status':'settled'}")).isEqualTo(mails.size());
    }
}
