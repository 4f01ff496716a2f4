package kontor.testkit.contract;

import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.deleted;
import static kontor.testkit.contract.StoreFixtures.updated;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.backend.BackendStore;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Stored;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.where.Filter;
import kontor.sdk.Default;
import kontor.sdk.Unique;
import kontor.sdk.Was;
import org.junit.jupiter.api.Test;

/** The work that a {@link BackendStore} does on all entities: verifying, rebuilding, and following a noun that changes. */
public interface HistoryContract extends StoreUnderTest {
    /** A noun before a release. */
    record Singer(String id, String nick, long fee) {}

    /** The noun after it: a field is renamed and unique, one has another type, and one is new. */
    record Member(
            String id,
            @Unique @Was("nick") String alias,
            BigDecimal fee,
            @Default("de") String language) {}

    private BackendStore backed() {
        return (BackendStore) store();
    }

    private static Stored with(Stored write, EntityEvent event, EntityState row) {
        return new Stored(
                write.noun(), write.id(), write.shard(), write.epoch(), event, write.before(), row, List.of());
    }

    private void create(NounModel noun, String id, String json) {
        var fields = (ObjectNode) Json.parse(json.replace('\'', '"'));
        write(StoreFixtures.stored(noun, id, EntityState.NONE, new EntityCommand.Create(fields.put("id", id)), 1));
    }

    @Test
    default void historiesThatAreIntactHaveNoProblemHoweverLongTheyAre() {
        kept(deleted("gone", kept(created("gone", "{'id':'x'}", 1)), 2));
        var last = created("long", "{'id':'x','views':0}", 1);
        var writes = new ArrayList<>(List.of(store().write(last)));
        for (int i = 1; i <= Parallel.PAGE; i++) {
            last = updated("long", last.after(), "{'views':" + i + "}", i);
            writes.add(store().write(last));
        }
        writes.forEach(this::got);
        var seen = new ArrayList<Long>();
        assertThat(got(backed().verify(seen::add))).isEmpty();
        assertThat(seen).containsExactly(2L);
    }

    @Test
    default void aNumberWithAnExponentIsNoDamage() {
        write(created("round", "{'id':'round','price':1E+3}", 1));

        assertThat(got(backed().verify(_ -> {}))).isEmpty();
    }

    @Test
    default void anAlteredEventAndAnAlteredRowAreReportedAndTheRowIsRebuilt() {
        var honest = updated("a", kept(created("a", "{'id':'x','views':1}", 1)), "{'views':2}", 2);
        var event = honest.event();
        var other = event.change().deepCopy().put("views", 9);
        write(with(
                honest,
                new EntityEvent(2, event.time(), event.kind(), other, event.cause(), event.key(), event.hash()),
                honest.after()));
        var row = created("b", "{'id':'x','views':1}", 1);
        var after = row.after();
        var altered = StoreFixtures.thing("{'id':'b','views':9}");
        write(with(
                row,
                row.event(),
                new EntityState(1, after.createdAt(), after.updatedAt(), false, altered, after.hash())));
        kept(created("c", "{'id':'x'}", 1));

        var broken = "Thing 'a': the hash of version 2 does not follow from what is recorded";
        assertThat(got(store().problems("Thing")))
                .containsExactly(
                        broken, "Thing 'b': its row differs from its history; `kontor rebuild Thing` rebuilds it");
        assertThat(got(store().rebuild("Thing", _ -> {}))).isEqualTo(3);
        assertThat(got(store().entity("Thing", "b")).orElseThrow().state())
                .isEqualTo(row.after().state());
    }

    @Test
    default void rowsFollowANounThatChangesAndItsUniqueValuesAreClaimed() {
        // A store may be shared with earlier tests, and never drops a table.
        var before = StoreFixtures.noun("Singer" + System.nanoTime(), Singer.class);
        var plain = StoreFixtures.noun("Member", Member.class);
        var after = new NounModel("Member", plain.noun(), plain.shape(), false, "", List.of(before.name(), "Member"));
        backed().adopt(List.of(THING, before));
        create(before, "a", "{'nick':'ada','fee':7}");

        backed().adopt(List.of(THING, after));
        assertThat(String.valueOf(
                        got(store().entity("Member", "a")).orElseThrow().state()))
                .isEqualTo("{\"id\":\"a\",\"alias\":\"ada\",\"fee\":7,\"language\":\"de\"}");
        assertThat(got(store().claimant(new Claim("Member", "alias", "ada", "", 0))))
                .contains("a");

        create(after, "b", "{'alias':'ada','fee':1,'language':'en'}");
        create(after, "c", "{'alias':'cy','fee':1,'language':'en'}");
        assertThat(got(store().problems(null)))
                .containsExactly(
                        "Member 'b': its alias 'ada' is claimed by 'a', and only one may have it; change one of the two",
                        "Member 'c': its alias 'cy' is not claimed; `kontor rebuild Member` claims it");
        got(store().rebuild("Member", _ -> {}));
        assertThat(got(store().claimant(new Claim("Member", "alias", "cy", "", 0))))
                .contains("c");
        assertThat(got(store().claimant(new Claim("Member", "alias", "ada", "", 0))))
                .contains("a");
    }

    @Test
    default void rowsWithoutAVectorOfTheModelAreListedForEmbedding() {
        List.of("fits", "none", "other", "silent", "zero").forEach(id -> kept(created(id, "{'id':'x'}", 1)));
        kept(deleted("gone", kept(created("gone", "{'id':'x'}", 1)), 2));
        got(store().embed("Thing", "fits", 1, new float[] {1, 0}));
        got(store().embed("Thing", "other", 1, new float[] {1, 0, 0}));
        got(store().embed("Thing", "silent", 1, new float[0]));
        got(store().embed("Thing", "zero", 1, new float[3]));
        assertThat(got(backed().notEmbedded("Thing", 2, null, 10))).containsExactly("none", "other");
        assertThat(got(backed().notEmbedded("Thing", 2, null, 1))).containsExactly("none");
        assertThat(got(backed().notEmbedded("Thing", 2, "none", 10))).containsExactly("other");
    }

    @Test
    default void aNounThatTheStoreLacksIsRefused() {
        refused(store().count("Nothing", Filter.EVERY), "KON-3404");
        refused(store().rebuild("Nothing", _ -> {}), "KON-3404");
    }
}
