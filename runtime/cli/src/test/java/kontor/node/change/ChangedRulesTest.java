package kontor.node.change;

import static kontor.node.cli.CommandLines.checkJar;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import kontor.kernel.release.ChangeReport;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Email.Mail;
import kontor.testkit.Rehearsal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules are edited in a running node. */
@Tag("slow")
class ChangedRulesTest extends OnStage {
    @Test
    void aRunThatStaysIsListedByItsReleaseUntilSomebodyInsists() throws Exception {
        var first = begin(Choir.then("mail(\"Old\");"));
        var old = operator.get("/runs/" + run).get("release").asText();
        var newest = stage.deploy(first.edit("Hello", "Hi").edit("Old", "New")).release();
        var other = Choir.join(operator, "bob");
        assertThat(kontor("runs", "--release", old, "--url", operator.url()).out())
                .contains(run)
                .doesNotContain(other);

        assertThat(kontor("retry", run, "--newest", "--url", operator.url()).out())
                .contains("is now sleeping");
        assertThat(kontor("runs", run, "--url", operator.url()).out()).contains("from " + old + " to " + newest);
        operator.finish(run);
        awaitMails("Hello", "Hi", "New");
    }

    @Test
    void nobodyCanInsistOnCodeWithOtherSteps() throws Exception {
        var first = begin(Choir.then("mail(\"Old\");"));
        stage.deploy(first.edit("mail(\"Hello\");", ""));

        assertThat(operator.call("POST", "/runs/" + run + "/retry?newest=true", "")
                        .toString())
                .contains("KON-1410", "step 0 was send Email.send, now it is sleep");
        assertThat(operator.finish(run).get("stays").asText()).contains("step 0");
        awaitMails("Hello", "Old");
    }

    @Test
    void codeThatEndsBeforeTheSleepDoesNotSwallowTheRun() throws Exception {
        var first = begin(Choir.then("mail(\"Old\");"));
        stage.deploy(first.edit("sleep(days(7));", "if (true) return;"));

        assertThat(operator.finish(run).get("stays").asText())
                .isEqualTo("step 1 was sleep, now the code ends before it");
        awaitMails("Hello", "Old");
    }

    @Test
    void aRunMovesOnlyToATypeThatKeepsEveryRecordedValue() throws Exception {
        var body = "return new Take(1500, 200, 1234567.891, 0.1f, Double.NaN, \"007\", List.of(1, 1), new byte[] {1});";
        var first = begin(Choir.then("")
                .edit("mail(\"Hello\");", "step(\"tune\", Take.class, key -> Take.first());")
                .type("choir.Take", """
                        record Take(long millis, int level, double gain, float pan, double peak, String code, List<Integer> bars, byte[] wave) {
                            static Take first() { %s }
                        }""".formatted(body)));
        var later = first.edit(body, "return null;");

        Map.of(
                        "long millis", "java.time.Duration millis",
                        "int level", "byte level",
                        "double gain", "float gain",
                        "String code", "int code",
                        "List<Integer> bars", "java.util.Set<Integer> bars")
                .forEach((old, by) -> assertThat(
                                stage.deploy(later.edit(old, by)).lines())
                        .as(by)
                        .anyMatch(line -> line.contains("1 stay") && line.contains("at /" + old.split(" ", -1)[1])));
        assertThat(stage.deploy(later.edit("int level", "java.time.DayOfWeek level"))
                        .lines())
                .anyMatch(line -> line.contains("cannot be read as the new Take"));
        assertThat(stage.deploy(later.edit("int level", "BigDecimal level").edit("float pan", "double pan"))
                        .lines())
                .anyMatch(line -> line.contains("1 move"));
    }

    @Test
    void aRunMovesWithResultsOfAnyKindThatItsCodeReadsAsBefore() throws Exception {
        var first =
                begin(Choir.then("mail(\"Old\");").edit("mail(\"Hello\");", """
                        all(List.of(1, 2), atOnce(2), one -> {});
                        all(List.of(1), String.class, one -> null);
                        first(List.of(1), Long.class, one -> 1L);
                        step("none", String.class, key -> null);
                        step("score", Score.class, key -> new Score(
                                java.time.Instant.now(), new BigDecimal("1E+3"), java.util.Set.of("a", "b", "c"),
                                java.util.Map.of(1, List.of()), "hidden", java.util.UUID.randomUUID(), Singer.Voice.BASS));""").type("choir.Score", """
                        record Score(java.time.Instant at, BigDecimal fee, java.util.Set<String> keys,
                                java.util.Map<Integer, List<String>> parts, @Secret @Nullable String pin, java.util.UUID id, Singer.Voice voice) {}"""));

        assertThat(stage.deploy(first.edit("Old", "New")).lines()).anyMatch(line -> line.contains("1 move"));
    }

    @Test
    void aComputedPropertyMayChangeAndTheKeysOfAMapAreNotShown() throws Exception {
        var first = begin(Choir.then("")
                .edit("mail(\"Hello\");", "step(\"dues\", Dues.class, key -> Dues.of(\"ada@example.com\"));")
                .type("choir.Dues", """
                        public class Dues {
                            public java.util.Map<String, Double> owed;
                            public int getLate() { return owed.size() * 2; }
                            static Dues of(String who) { var dues = new Dues(); dues.owed = java.util.Map.of(who, 1.5); return dues; }
                        }"""));

        var computed = stage.deploy(first.edit("* 2", "* 3"));
        var renamed = stage.deploy(first.edit("getLate", "getOverdue"));
        var cut = stage.deploy(first.edit("Double>", "Integer>").edit("1.5", "1"));

        assertThat(computed.lines()).anyMatch(line -> line.contains("1 move"));
        assertThat(renamed.lines()).anyMatch(line -> line.contains("1 move"));
        assertThat(cut.lines()).anyMatch(line -> line.contains("1 stay") && line.endsWith("at /owed/*"));
    }

    private Sources tune(String call) throws Exception {
        return begin(Choir.then("")
                .edit(
                        "mail(\"Hello\");",
                        call + ", Pitch[].class, key -> new Pitch[] {new Pitch(2, 5), new Pitch(1.9, null)});")
                .type("choir.Pitch", "record Pitch(double hertz, @Nullable Integer cents) {}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"step(\"tune\"", "all(List.of(1)"})
    void aRunStaysIfAComponentOfAResultLooksRenamedUntilSomeoneInsists(String call) throws Exception {
        var first = tune(call);

        var declared = stage.deploy(first.edit("@Nullable Integer cents", "@Was(\"cents\") @Nullable Integer offset"));
        var defaulted = stage.deploy(first.edit("double hertz", "@Default(\"440\") double pitch"));
        var renamed = stage.deploy(first.edit("Integer cents", "Integer detune"));

        assertThat(declared.lines()).anyMatch(line -> line.contains("1 move"));
        assertThat(defaulted.lines()).anyMatch(line -> line.contains("1 stay") && line.contains("/hertz"));
        assertThat(renamed.lines())
                .anyMatch(line -> line.contains("1 stay") && line.contains("/cents, which the new code has replaced"));
        assertThat(kontor("retry", run, "--newest", "--url", operator.url()).out())
                .contains("is now sleeping");
        assertThat(operator.finish(run).get("release").asText()).isEqualTo(renamed.release());
    }

    @ParameterizedTest
    @ValueSource(strings = {"step(\"tune\"", "all(List.of(1)"})
    void aRunStaysIfTheNewTypeOfAResultWouldChangeItsRecordedValue(String call) throws Exception {
        var first = tune(call);

        var cut = stage.deploy(first.edit("double hertz", "int hertz").edit("1.9", "1"));
        var zeroed = stage.deploy(first.edit("@Nullable Integer", "int").edit(", null)", ", 0)"));
        var widened = stage.deploy(first.edit("double hertz", "BigDecimal hertz")
                .edit("1.9", "BigDecimal.ONE")
                .edit("Pitch(2,", "Pitch(BigDecimal.TWO,"));

        assertThat(cut.lines()).anyMatch(line -> line.contains("1 stay") && line.contains("/hertz"));
        assertThat(zeroed.lines()).anyMatch(line -> line.contains("1 stay") && line.contains("/cents"));
        assertThat(widened.lines()).anyMatch(line -> line.contains("1 move"));
    }

    @Test
    void anEditThatTheFingerprintDoesNotSeeIsSeen() throws Exception {
        var first = begin(Choir.then("")
                .edit("\"Hello\"", "texts.Texts.hello()")
                .type("texts.Texts", "public class Texts { public static String hello() { return \"Hello\"; } }"));
        stage.deploy(first.edit("Hello", "Hi"));

        assertThat(operator.finish(run).get("stays").asText()).contains("another 'subject'");
    }

    @Test
    void aRuleThatIsGoneStillAnswersThoseWhoAskedIt() throws Exception {
        var slow =
                "final Rule slow = on($.Singer.ask, ask -> { sleep(days(1)); return new Singer.Joined(\"Answer\"); });";
        var first = begin(Choir.then("mail(send($.Singer.ask, new Singer.Ask(singer.id())).id());")
                .edit("// verbs", "@Verb(reply = Joined.class) public record Ask(String id) {}")
                .edit("// rules", slow));
        operator.wake(run);
        var asked = Operator.await(
                () -> operator.get("/runs?rule=Choir.slow&state=sleeping")
                        .at("/items/0/id")
                        .asText(),
                id -> !id.isEmpty());
        stage.deploy(first.edit(slow, ""));

        assertThat(operator.finish(asked).get("stays").asText()).isEqualTo("the rule is gone");
        awaitMails("Hello", "Answer");
    }

    @Test
    void aRunWhoseOwnCodeNeedsWhatIsGoneIsBlockedUntilThatIsBack() throws Exception {
        var first = begin(Choir.then("db.create($.Song, new Song(\"s\"));")
                .type("choir.Song", "@Noun public record Song(String id) {}"));
        var without = Choir.then("").edit("Hello", "Hi").jar(folder);
        var check = checkJar(operator, without);
        assertThat(check.exit()).isOne();
        assertThat(check.json().at("/runs/0").toString())
                .contains("\"blocked\":1", "another 'subject'", "the noun Song, which is gone");

        stage.deploy(without);
        operator.wake(run);
        assertThat(operator.awaitState(run, "blocked").get("error").toString()).contains("KON-5110", "Song");
        stage.deploy(first.edit("Hello", "Hi"));
        operator.awaitState(run, "completed");
        assertThat(operator.count("Song", "{}")).isOne();
    }

    @Test
    void theRowsOfAnEachFollowTheCodeOfTheirParent() throws Exception {
        var first = begin(
                Choir.then("each($.Singer, where($.Singer.nick.is(\"ada\")), one -> mail(\"Old \" + one.nick()));"));
        Choir.join(operator, "bob");
        stage.deploy(first.edit("Hello", "Hi")
                .edit("Old", "New")
                .edit("nick", "alias")
                .edit("@Unique", "@Unique @Was(\"nick\")"));

        operator.finish(run);
        awaitMails("Hello", "Hello", "Old ada");
    }

    @Test
    void aSleepingRowDoesNotSlipIntoAnotherEach() throws Exception {
        var first = begin(
                Choir.then("each($.Singer, where($.Singer.fee.is(3)), one -> { sleep(days(1)); mail(\"Three\"); });"));
        operator.wake(run);
        var row = Operator.await(
                () -> operator.get("/runs?state=sleeping").at("/items/0/id").asText(), id -> !id.isEmpty());
        assertThat(stage.deploy(first.edit("is(3)", "is(4)").edit("Three", "Four"))
                        .runs()
                        .getFirst()
                        .stays())
                .isEqualTo(2);

        operator.finish(row);
        operator.awaitState(run, "completed");
        awaitMails("Hello", "Three");
    }

    @Test
    void aMailOfKeptCodeFindsTheTemplateThatItFits() throws Exception {
        var first = begin(Choir.then(
                        "send($.Email.send, Mail.to(\"choir@example.com\", \"late\", db.get($.Singer, singer.id())));")
                .file("templates/late.txt", "Subject: Old {{ singer.nick }}\n\nLa"));
        stage.deploy(first.edit("Hello", "Hi")
                .edit("Old", "New")
                .edit("nick", "alias")
                .edit("@Unique", "@Unique @Was(\"nick\")"));

        operator.finish(run);
        operator.finish(Choir.join(operator, "bob"));
        awaitMails("Hello", "Old ada", "Hi", "New bob");
    }

    @Test
    void aRenamedScheduleStaysPausedAndTicksAtItsNewTimes() throws Exception {
        var first = begin(Choir.then("").edit("// rules", "final Rule tick = every($.Monthly, () -> {});"));
        operator.write("POST", "/schedules/Choir.tick/pause", "");
        var report = stage.deploy(first.edit(
                "final Rule tick = every($.Monthly", "@Was(\"tick\") final Rule beat = every(\"* * * * * *\""));

        assertThat(report.schedules())
                .containsExactly(new ChangeReport.Schedule("Choir.beat", "0 0 1 * * UTC", "* * * * * * UTC"));
        assertThat(operator.get("/schedules/Choir.beat").get("paused").asBoolean())
                .isTrue();
        operator.write("POST", "/schedules/Choir.beat/resume", "");
        Operator.await(
                () -> operator.get("/runs?rule=Choir.beat&state=completed").get("items"), runs -> runs.size() > 1);
    }

    @Test
    void runsAtWorkRepeatNoStepWhileTheirFieldIsRenamedBackAndForth() throws Exception {
        var first = begin(
                Choir.then(
                        "for (int i = 4; db.find($.Singer, \"end\").isEmpty(); i++) { if (db.update($.Singer, singer.id(), $.Singer.fee.plus(1)).fee() != i) throw refuse(\"at \" + i); }"));
        var jars = List.of(
                first.edit("fee", "dues")
                        .edit("int dues", "@Was(\"fee\") int dues")
                        .jar(folder),
                first.jar(folder));
        operator.wake(run);
        for (int i = 0; i < 4; i++) {
            var release = stage.deploy(jars.get(i % 2)).release();
            Operator.await(
                    () -> operator.get("/runs?rule=Choir.greet").at("/items/0"),
                    seen -> seen.get("release").asText().equals(release));
        }
        Choir.join(operator, "end");

        assertThat(operator.awaitState(run, "completed").get("moves")).hasSize(4);
        assertThat(operator.write("POST", "/db/Singer/ada/replay", "").get("diff"))
                .isEmpty();
    }

    @Test
    void halfAJarIsNoReleaseWithoutRules() throws Exception {
        var jar = begin(Choir.then("")).jar(folder);
        Files.write(jar, Arrays.copyOf(Files.readAllBytes(jar), 1_000));

        assertThatThrownBy(() -> stage.deploy(jar)).asString().contains("KON-1033", "copy it again");
    }

    @Test
    void aWaitByAFieldThatThePayloadLacksIsReportedAndRefused() throws Exception {
        begin(Choir.then(""));
        var jar = Choir.then("next($.Singer.answered, $.Singer.id.is(singer.id()), hours(2));")
                .jar(folder);

        var check = checkJar(operator, jar);
        assertThat(check.exit()).isOne();
        assertThat(check.json().get("waits").toString()).contains("Singer.answered", "has no 'id', only who");
        assertThatThrownBy(() -> stage.deploy(jar)).asString().contains("KON-1114", "Choir.greet", "line 12");
    }

    @Test
    void aStoredWaitMatchesWhileOnlyOlderCodeWaitsAndIsReportedWhenItsVerbIsRemoved() throws Exception {
        begin(Choir.then(
                "next($.Singer.updated, about(singer.id()), days(1), unless($.Singer.answered, about(singer.id())));"));
        operator.wake(run);
        operator.awaitState(run, "waiting");

        assertThat(stage.deploy(Choir.then("").edit("Answered", "Replied")).waits())
                .extracting(ChangeReport.Wait::type)
                .containsExactly("Singer.answered");
        operator.write("PATCH", "/db/Singer/ada", "{'fee':4}");
        operator.awaitState(run, "completed");
    }

    @Test
    void exportedRunsGoOnInARehearsalOrFailIt() throws Exception {
        var first = begin(
                Choir.then(
                        "next($.Singer.answered, about(singer.id()), days(1)); mail(\"Old \" + db.get($.Singer, singer.id()).nick());"));
        operator.wake(run);
        operator.awaitState(run, "waiting");
        Choir.join(operator, "bob");
        var file = folder.resolve("runs.ndjson");
        assertThat(kontor("export", "--runs", "Singer", "--out", file.toString(), "--url", operator.url())
                        .exit())
                .isZero();

        rehearse(first.edit("Old", "New"))
                .resuming(file)
                .afterCrashAtEveryStep()
                .after(Duration.ofDays(2))
                .then(world -> assertThat(world.sent($.Email.send))
                        .extracting(Mail::subject)
                        .contains("New ada")
                        .doesNotContain("New bob"))
                .after(Duration.ofDays(7))
                .thenSends($.Email.send, mail -> "New bob".equals(mail.subject()))
                .thenNothingFails();
        var reworded = first.edit("Hello", "Hi");
        assertThatThrownBy(() -> rehearse(reworded).resuming(file)).hasMessageContaining("2 of Choir.greet: step 0");
        rehearse(reworded)
                .resuming(file, "Choir.greet")
                .after(Duration.ofDays(9))
                .thenNothingSends($.Email.send, mail -> !"Hello".equals(mail.subject()));
    }

    private Rehearsal rehearse(Sources sources) {
        return sources.rehearse(folder);
    }
}
