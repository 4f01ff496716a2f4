package kontor.node.policy;

import static kontor.node.policy.Ticketing.where;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import kontor.node.access.Caller;
import kontor.node.change.Sources;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A locale is stored as it was given, and means the same in each spelling. Each test has its own language. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class LocaleSpellingsTest {
    private static final Sources SOURCES = Sources.of("club", "Members")
            .type("club.Member", """
                    @Noun
                    public record Member(String id, Locale language, @Nullable List<Locale> others, @Nullable String note) {
                        @Verb(reply = Found.class) public record Find(String id, Locale language) {}
                        @Verb public record Expect(String id, Locale language) {}
                        public record Found(long rows, Map<String, Long> groups, boolean marked, String script) {}
                    }
                    """)
            .type("club.Poster", "@Noun public record Poster(String id, java.util.Map<Locale, Long> copies) {}")
            .type("club.Jotting", "@Noun public record Jotting(String id, long times) {}")
            .type("club.Members", """
                    public final class Members implements Business {
                        final Policy italians = Policy.forRole("italian").writes($.Member, where($.Member.language.is(Locale.ITALY)));

                        final Rule find = on($.Member.find, asked -> {
                            var same = where($.Member.language.is(asked.language()));
                            var marked = db.tryUpdate($.Member, asked.id(), same, $.Member.note.to("marked"));
                            return new Member.Found(db.count($.Member, same), db.countBy($.Member.language, same), marked.isPresent(),
                                    db.get($.Member, asked.id()).language().getScript());
                        });

                        final Rule french = on($.Member.language.becomes(Locale.FRANCE), member -> note("french"));

                        final Rule expect = on($.Member.expect, asked -> {
                            note("expecting-" + asked.id());
                            next($.Jotting.created, $.Jotting.id.is("go-" + asked.id()));
                            note(next($.Member.created, $.Member.language.is(asked.language())).id());
                        });

                        private static void note(String id) {
                            db.upsert($.Jotting, id, $.Jotting.times.plus(1L));
                        }
                    }
                    """);

    private static Ticketing site;
    private static Caller root;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        site = new Ticketing(folder, SOURCES, "");
        root = site.root();
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    private static void member(String id, String language) {
        site.create("Member", "{'id':'%s','language':'%2$s','others':['%2$s']}".formatted(id, language));
    }

    private static void awaitNote(String id) {
        Caller.await(() -> root.get("/db/Jotting/" + id).status() == 200);
    }

    @Test
    void aRuleCountsGroupsAndUpdatesTheRowsOfEachSpelling() {
        member("tag", "zh-Hant-TW");
        member("java", "zh_TW_#Hant");
        member("misread", "zh_HANT_TW");
        member("plain", "zh-TW");

        var found = root.post("/verbs/Member.find", "{'id':'tag','language':'zh-hant-tw'}", "prefer", "wait=40");

        assertThat(found.json().path("result"))
                .hasToString("{\"rows\":3,\"groups\":{\"zh_TW_#Hant\":3},\"marked\":true,\"script\":\"Hant\"}");
    }

    @Test
    void aPolicyALiveQueryAndASumTakeEachSpelling() {
        var italian = site.key("italian", "'italian'", "{}");
        try (var count = new Live(root, "/db/Member/count" + where("{'language':'it_IT'}"))) {
            count.await("/count", "0");
            member("rome", "it_IT");
            assertThat(italian.post("/db/Member", "{'id':'milan','language':'it-it'}")
                            .status())
                    .isEqualTo(201);
            count.await("/count", "2");
        }

        assertThat(italian.send("PATCH", "/db/Member/milan", "{'note':'x'}").status())
                .isEqualTo(200);
        assertThat(italian.post("/db/Member", "{'id':'lugano','language':'it-CH'}")
                        .status())
                .isEqualTo(403);
        assertThat(italian.get("/db/Member").each("id")).containsExactlyInAnyOrder("rome", "milan");
        assertThat(italian.get("/sums/Member?by=language").json().path("groups"))
                .extracting(group -> group.path("key").asText() + " " + group.path("count"))
                .containsExactly("it_IT 2");
    }

    @Test
    void anotherSpellingFiresATriggerButIsNoChange() {
        member("paris", "fr-FR");
        awaitNote("french");

        var rewritten = root.send("PATCH", "/db/Member/paris", "{'language':'fr_FR','others':['fr-fr']}");
        var removed = root.send("PATCH", "/db/Member/paris", "{'others':{'$remove':'fr_FR'}}");

        assertThat(rewritten.at("/version")).isEqualTo("1");
        assertThat(removed.json().path("state"))
                .hasToString("{\"id\":\"paris\",\"language\":\"fr-FR\",\"others\":[],\"note\":null}");
    }

    @Test
    void aWaitEndsWithAMessageInAnotherSpellingThatCameBeforeOrAfterIt() {
        root.post("/verbs/Member.expect", "{'id':'early','language':'pt_BR'}");
        root.post("/verbs/Member.expect", "{'id':'late','language':'sr_RS_#Latn'}");
        awaitNote("expecting-early");
        awaitNote("expecting-late");
        site.create("Jotting", "{'id':'go-late','times':0}");
        member("rio", "pt-br");
        site.create("Jotting", "{'id':'go-early','times':0}");
        awaitNote("rio");

        member("belgrade", "sr-Latn-RS");

        awaitNote("belgrade");
    }

    @Test
    void aSumFindsTheKeyOfAMapInEachSpelling() {
        site.create("Poster", "{'id':'a','copies':{'de-DE':3}}");
        site.create("Poster", "{'id':'b','copies':{'de_DE':40,'fr':500}}");

        assertThat(root.get("/sums/Poster?sum=copies.de-de")
                        .json()
                        .path("totals")
                        .toString())
                .contains("43");
    }
}
