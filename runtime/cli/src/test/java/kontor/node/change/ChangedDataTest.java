package kontor.node.change;

import static kontor.node.change.Operator.json;
import static kontor.node.cli.CommandLines.checkJar;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import kontor.node.cli.CommandLines.Printed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records are edited in a running node. */
@Tag("slow")
class ChangedDataTest extends OnStage {
    private JsonNode ada() {
        assertThat(operator.write("POST", "/db/Singer/ada/replay", "").get("diff"))
                .isEmpty();
        return operator.get("/db/Singer/ada").get("state");
    }

    @Test
    void aReleaseThatCannotReadTheRowsIsRefusedWithTheirNumberAndChangesNothing() throws Exception {
        var first = begin(Choir.then(""));
        Choir.join(operator, "bob");
        var before = ada();
        var jar = first.edit("GUEST", "ALTO")
                .edit("int fee", "String fee, String town")
                .jar(folder);

        assertThat(checkJar(operator, jar).json().get("data").findValuesAsText("field"))
                .containsExactly("voice", "fee", "town");
        assertThatThrownBy(() -> stage.deploy(jar))
                .asString()
                .contains(
                        "KON-1119",
                        "Singer.voice, 2 rows: has the constant guest",
                        "Singer.fee, 2 rows: has a value that is not of its new type (text)",
                        "Singer.town, 2 rows",
                        "@Default, or make it @Nullable");
        assertThat(ada()).isEqualTo(before);
        assertThat(operator.get("/releases").get("items")).hasSize(1);
    }

    @Test
    void anEarlierVersionCanBeReadAsItWasWrittenAfterItsFieldWasSplit() throws Exception {
        var first = begin(Choir.then(""));
        operator.write("PATCH", "/db/Singer/ada", "{'fee':4}");
        assertThat(operator.get("/db/Singer/ada?version=1").has("asWritten")).isFalse();

        stage.deploy(first.edit("int fee", "int euros, int cents").edit("String nick", "@Was(\"nick\") String alias"));
        operator.write("PATCH", "/db/Singer/ada", "{'euros':4,'alias':'countess'}");

        var oldest = operator.get("/db/Singer/ada?version=1");
        assertThat(oldest.get("state"))
                .isEqualTo(json("{'id':'ada','alias':'ada','voice':'guest','euros':0,'cents':0}"));
        assertThat(oldest.get("asWritten")).isEqualTo(json("{'id':'ada','nick':'ada','voice':'guest','fee':3}"));
        assertThat(operator.get("/db/Singer/ada?version=3").get("asWritten"))
                .isEqualTo(json("{'id':'ada','alias':'countess','voice':'guest','fee':4,'euros':4}"));
        assertThat(kontor("get", "Singer", "ada", "--version", "2", "--url", operator.url())
                        .out())
                .containsPattern("(?s)AS IT WAS WRITTEN.*fee +4");
    }

    @Test
    void queriesFindWhatRulesReadInNewAndWidenedFields() throws Exception {
        var first = begin(Choir.then(""));
        var report = stage.deploy(
                first.edit(
                        "int fee",
                        "BigDecimal fee, @Indexed boolean paid, @Default(\"[]\") List<String> tags, @Default(\"BASS\") Voice second"));

        assertThat(report.notes())
                .contains(
                        "Singer.paid, 1 row: has no value, and reads as false", "Singer.tags, 1 row: gets its default");
        assertThat(ada())
                .isEqualTo(json(
                        "{'id':'ada','nick':'ada','voice':'guest','fee':3,'paid':false,'tags':[],'second':'bass'}"));
        assertThat(operator.count("Singer", "{'paid':false,'fee':3.0,'second':'bass'}"))
                .isOne();
    }

    @Test
    void aRebuildWithTheNextReleaseLeavesItsStartTheSameRows() throws Exception {
        var next = begin(Choir.then("")).edit("int fee", "int fee, boolean paid");
        stage.close();
        assertThat(kontor(
                                "rebuild",
                                "Singer",
                                "--business",
                                next.jar(folder).toString(),
                                "--data",
                                folder.resolve("data").toString(),
                                "--conf",
                                stage.conf().toString())
                        .exit())
                .isZero();
        stage = new Stage(folder, next);

        assertThat(stage.operator().count("Singer", "{'paid':false}")).isOne();
    }

    @Test
    void rowsKeepTheirFirstDefaultWhenItChangesOrGoes() throws Exception {
        var german = begin(Choir.then("")).edit("int fee", "int fee, @Default(\"de\") String language");
        stage.deploy(german);
        stage.deploy(german.edit("\"de\"", "\"en\""));
        Choir.join(operator, "bob");
        stage.deploy(german.edit("@Default(\"de\")", ""));

        assertThat(ada().get("language").asText()).isEqualTo("de");
        assertThat(operator.count("Singer", "{'language':'en'}")).isOne();
    }

    @Test
    void aFieldThatComesBackAfterARollbackHasItsValuesAndDefaults() throws Exception {
        var first = begin(Choir.then(""));
        var german = first.edit("int fee", "int fee, @Default(\"de\") String language")
                .jar(folder);
        stage.deploy(german);
        operator.write("PATCH", "/db/Singer/ada", "{'language':'fr'}");
        stage.deploy(first);
        Choir.join(operator, "bob");
        stage.deploy(german);

        assertThat(ada().get("language").asText()).isEqualTo("fr");
        assertThat(operator.count("Singer", "{'language':'de'}")).isOne();
    }

    @Test
    void aRenamedNounKeepsItsRowsHistoriesUniqueValuesAndRunsAlsoWithoutTheAnnotations() throws Exception {
        var first = begin(Choir.then("db.update($.Singer, singer.id(), $.Singer.nick.to(\"diva\"));"));
        var renamed = first.edit("Singer", "Member").edit("nick", "alias");
        stage.deploy(renamed.edit("@Noun", "@Noun @Was(\"Singer\")").edit("@Unique", "@Unique @Was(\"nick\")"));
        assertThat(stage.deploy(renamed).data()).isEmpty();

        assertThat(operator.call("POST", "/db/Member", "{'id':'x','alias':'ada','voice':'bass','fee':1}")
                        .get("code")
                        .asText())
                .isEqualTo("KON-2411");
        assertThat(operator.finish(run).get("moves")).hasSize(1);
        assertThat(operator.get("/db/Member/ada/history").findValuesAsText("alias"))
                .containsExactly("ada", "diva");
        assertThatThrownBy(() -> stage.deploy(renamed.edit("int fee", "int fee, @Nullable String nick")))
                .asString()
                .contains("KON-1115", "alias and nick");

        stage.deploy(first);
        assertThat(ada().get("nick").asText()).isEqualTo("diva");
    }

    @Test
    void aForgottenWasIsReportedAndCanBeAddedLater() throws Exception {
        var forgotten = begin(Choir.then("")).edit("int fee", "@Nullable Integer dues");
        assertThat(stage.deploy(forgotten).lines()).anyMatch(line -> line.contains("Singer.fee, 1 row: is gone"));
        operator.write("POST", "/db/Singer", "{'id':'bob','nick':'bob','voice':'bass','dues':5}");
        stage.deploy(forgotten.edit("@Nullable Integer", "@Was(\"fee\") @Nullable Integer"));

        assertThat(ada().get("dues").asInt()).isEqualTo(3);
        assertThat(operator.count("Singer", "{'dues':5}")).isOne();
    }

    @Test
    void keptCodeWaitsForAFieldThatIsGoneAndLeavesNewFieldsAlone() throws Exception {
        begin(Choir.then("""
                var put = db.upsert($.Singer, new Singer(singer.id(), "put", Singer.Voice.GUEST, 9));
                db.create($.Singer, new Singer("new", "new", put.voice(), 9));
                mail(put.fee() + " " + db.countBy($.Singer.voice, where($.Singer.fee.is(9), $.Singer.voice.is(put.voice()))));
                """).edit("int fee", "@Default(\"7\") int fee"));
        var without = Choir.then("")
                .edit("Hello", "Hi")
                .edit("int fee", "@Default(\"de\") String language")
                .edit("GUEST", "@Was(\"GUEST\") VISITOR");
        stage.deploy(without);
        operator.write("PATCH", "/db/Singer/ada", "{'language':'fr'}");
        operator.wake(run);
        assertThat(operator.awaitState(run, "blocked").get("error").toString()).contains("KON-5110", "Singer.fee");

        stage.deploy(without.edit("String language", "String language, int fee"));

        operator.awaitState(run, "completed");
        awaitMails("Hello", "9 {guest=2}");
        assertThat(ada()).isEqualTo(json("{'id':'ada','nick':'put','voice':'visitor','language':'fr','fee':9}"));
        assertThat(operator.count("Singer", "{'language':'de'}")).isOne();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "db.update($.Singer, \"ada\", $.Singer.voice.to(Singer.Voice.BASS));",
                "db.upsert($.Singer, new Singer(\"ada\", \"ada\", Singer.Voice.BASS, 3));"
            })
    void keptCodeThatWritesAConstantWhichIsGoneWaitsForItsWas(String write) throws Exception {
        begin(Choir.then(write));
        var without = Choir.then("").edit("Hello", "Hi").edit("BASS", "LOW");
        stage.deploy(without);
        operator.wake(run);
        assertThat(operator.awaitState(run, "blocked").get("error").toString())
                .contains("KON-5110", "the constant bass");

        stage.deploy(without.edit("LOW", "@Was(\"BASS\") LOW"));
        operator.awaitState(run, "completed");
        assertThat(ada().get("voice").asText()).isEqualTo("low");
    }

    @Test
    void aLaterDefaultDoesNotChangeWhatARunHasRead() throws Exception {
        var first =
                begin(Choir.then("/* then */").edit("mail(\"Hello\");", "var read = db.get($.Singer, singer.id());"));
        var nullable = first.edit("int fee", "int fee, @Nullable String town")
                .edit("/* then */", "mail(\"In \" + read.town()); sleep(days(1));");
        stage.deploy(nullable);
        operator.write("POST", "/runs/" + run + "/retry?newest=true", "");
        operator.wake(run);
        operator.awaitState(run, "sleeping");
        stage.deploy(nullable.edit("@Nullable String", "@Default(\"Ulm\") String"));

        assertThat(operator.finish(run).get("stays").asText()).contains("step 2");
        awaitMails("In null");
    }

    @Test
    void aRunStaysWhereItsRecordedReadLacksAFieldThatIsRequiredNow() throws Exception {
        var first = begin(Choir.then("/* then */")
                .edit("mail(\"Hello\");", "var read = db.get($.Singer, singer.id());")
                .edit("int fee", "int fee, @Nullable String town"));
        operator.write("PATCH", "/db/Singer/ada", "{'town':'Ulm'}");
        stage.deploy(first.edit("@Nullable String", "String").edit("/* then */", "mail(read.town().strip());"));

        assertThat(operator.finish(run).get("stays").asText()).startsWith("in the answer to step 0, town is required");
    }

    @Test
    void aDelayedOrRepeatedMessageIsReadUnderItsNewNames() throws Exception {
        var first = begin(Choir.then("send($.Singer.answered, new Singer.Answered(\"Later\"), in(seconds(2)));")
                .edit("// rules", "final Rule hear = on($.Singer.answered, answer -> mail(answer.who()));"));
        var jar = first.edit("answered", "replied")
                .edit("Answered", "Replied")
                .edit("public record Replied", "@Was(\"Answered\") public record Replied")
                .edit("who", "name")
                .edit("@Subject", "@Subject @Was(\"who\")")
                .jar(folder);
        var event = "{'id':'e-1','source':'/shop','type':'Singer.answered','data':{'who':'Now'}}";
        operator.write("POST", "/events", event);
        operator.finish(run);
        stage.deploy(jar);

        assertThat(operator.write("POST", "/events", event).get("duplicate").asBoolean())
                .isTrue();
        assertThat(operator.call("POST", "/events", "{'type':'Singer.replied','data':{'who':'a','name':'b'}}")
                        .toString())
                .contains("give one of the two");
        awaitMails("Hello", "Now", "Later");
    }

    @Test
    void aCheckOfADataFolderSaysTheSameAsTheNodeAndChangesNoByte() throws Exception {
        var jar =
                begin(Choir.then("")).edit(", int fee", "").edit("Hello", "Hi").jar(folder);
        var told = checkJar(operator, jar);
        assertThat(checkFolder(jar, "--json")).isEqualTo(told);
        stage.close();
        var before = files();

        assertThat(checkFolder(jar, "--json")).isEqualTo(told);
        assertThat(told.exit()).isOne();
        assertThat(checkFolder(jar, "--dropping=Singer.fee").exit()).isZero();
        assertThat(files()).isEqualTo(before);
    }

    private Printed checkFolder(Path jar, String option) {
        return kontor(
                "check",
                "--business",
                jar.toString(),
                "--data",
                folder.resolve("data").toString(),
                "--conf",
                stage.conf().toString(),
                option);
    }

    private Map<Path, Integer> files() throws IOException {
        var hashes = new TreeMap<Path, Integer>();
        try (var files = Files.walk(folder.resolve("data"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return hashes;
    }
}
