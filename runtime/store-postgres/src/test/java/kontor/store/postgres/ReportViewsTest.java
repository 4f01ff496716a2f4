package kontor.store.postgres;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.noun;
import static kontor.testkit.contract.StoreFixtures.stored;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The views for reports follow the releases, whatever an administrator has done to them. */
@Tag("slow")
final class ReportViewsTest {
    private static final NounModel OPEN = noun("Member", Open.class);
    private static final NounModel MARKED = noun("Member", Marked.class);

    record Open(String id, String team, String email) {}

    /** What is left to show once the address is personal. */
    record Marked(String id, String team) {}

    private final PostgresSettings settings = Schemas.fresh();
    private final PostgresStore store = Schemas.open(settings, OPEN);

    ReportViewsTest() {
        var fields = Json.object().put("id", "a").put("team", "red").put("email", "a@x.ch");
        await(store.write(stored(OPEN, "a", EntityState.NONE, new EntityCommand.Create(fields), 1)));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private List<String> sql(String sql) {
        return Schemas.query(settings, sql.replace("{reports}", settings.schema() + "_reports"));
    }

    private List<String> views() {
        return sql("SELECT viewname FROM pg_views WHERE schemaname = '{reports}'");
    }

    private void assertOnlyTheTeamIsShown(String... views) {
        for (var view : views) {
            assertThat(sql("SELECT v::text FROM " + view + " v"))
                    .singleElement()
                    .asString()
                    .contains("red")
                    .doesNotContain("a@x.ch");
        }
    }

    /** Creates both views as version 0.2.0 did, with a comment of its own or with a person's. */
    private void createReleasedViews(NounModel shown, String suffix, boolean isDescribed) {
        var table = new NounTable(
                1,
                OPEN,
                "Member",
                "n1_member",
                OPEN.fields().stream()
                        .map(field -> new FieldColumn(
                                field.name(), field.name(), field.shape(), FieldColumn.Kind.TEXT, field.name()))
                        .toList());
        for (var view : List.of(ReportView.ofEntities(table, shown), ReportView.ofHistory(table, shown))) {
            var columns = view.columns().stream()
                    .map(column -> "(" + column.value() + ")::" + column.type()
                            + (column.type().startsWith("text") ? " COLLATE \"C\"" : "") + " AS " + column.name())
                    .toList();
            var name = "{reports}." + view.name() + suffix;
            sql("CREATE SCHEMA IF NOT EXISTS {reports}; CREATE VIEW " + name + " AS SELECT "
                    + String.join(", ", columns) + " FROM " + view.from() + "; COMMENT ON VIEW " + name + " IS '"
                    + (isDescribed ? "Our members" : view.comment()) + "'");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"'Our members'", "NULL", "'Like kontor:7-history:00'"})
    void aViewWithAnotherCommentStopsShowingWhatHasBecomePersonal(String comment) {
        store.showInReports(List.of(OPEN));
        sql("COMMENT ON VIEW {reports}.member IS " + comment + "; COMMENT ON VIEW {reports}.member_history IS "
                + comment);

        store.showInReports(List.of(MARKED));

        assertOnlyTheTeamIsShown("{reports}.member", "{reports}.member_history");
        assertThat(views()).containsExactlyInAnyOrder("member", "member_history");
    }

    @Test
    void aRenamedOrMovedViewFollowsToo() {
        store.showInReports(List.of(OPEN));
        sql("ALTER VIEW {reports}.member RENAME TO people; CREATE SCHEMA {reports}_old;"
                + " ALTER VIEW {reports}.member_history SET SCHEMA {reports}_old");

        store.showInReports(List.of(MARKED));

        assertOnlyTheTeamIsShown("{reports}.people", "{reports}_old.member_history", "{reports}.member");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void viewsThatTheLastVersionHasAbandonedAndDuplicatedAreUpdatedAndKeepTheirComments(boolean isRemoved) {
        createReleasedViews(OPEN, "", true);
        createReleasedViews(MARKED, "_2", false);

        store.showInReports(isRemoved ? List.of() : List.of(MARKED));

        assertThat(views()).hasSize(4).allSatisfy(view -> assertOnlyTheTeamIsShown("{reports}." + view));
        assertThat(sql("SELECT obj_description('{reports}.member'::regclass)")).containsExactly("Our members");
    }

    @Test
    void viewsThatAreUpToDateAndThoseOfPeopleAreLeftAlone() {
        sql("CREATE SCHEMA {reports}; CREATE VIEW {reports}.member AS SELECT team FROM {schema}.n1_member");
        store.showInReports(List.of(OPEN));
        sql("CREATE VIEW {reports}.mine AS SELECT * FROM {reports}.member_2");
        var versions = "SELECT ev_class::regclass || ' ' || xmin FROM pg_rewrite"
                + " WHERE starts_with(ev_class::regclass::text, '{reports}.') ORDER BY 1";
        var before = sql(versions);

        store.showInReports(List.of(OPEN));

        assertThat(sql(versions)).hasSize(4).isEqualTo(before);
        assertThat(sql("SELECT v::text FROM {reports}.member v")).containsExactly("(red)");
        assertThat(sql("SELECT obj_description('{reports}.member_2'::regclass)").getFirst())
                .startsWith("The entities of Member. kontor:1-entities:");
    }
}
