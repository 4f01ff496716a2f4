package kontor.store.embedded.query;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.created;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kontor.kernel.model.Json;
import kontor.kernel.where.Filter;
import kontor.sdk.KontorException;
import kontor.sdk.words.Condition.Operator;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Conditions with more members than SQLite nests. */
@Tag("when-store-changes")
final class LongConditionsTest {
    @TempDir
    Path folder;

    private static List<Filter> views(Operator operator, int members) {
        return IntStream.range(0, members)
                .<Filter>mapToObj(i -> new Filter.Compare("views", operator, Json.of(i)))
                .toList();
    }

    private List<String> ids(Filter filter) {
        try (var store = EmbeddedStore.open(folder, List.of(THING), SHARDS, Settings.standard())) {
            store.write(created("in", "{'id':'in','views':2999}", 1))
                    .toCompletableFuture()
                    .join();
            store.write(created("out", "{'id':'out','views':3000}", 2))
                    .toCompletableFuture()
                    .join();
            return store.ids("Thing", filter, null, 10).toCompletableFuture().join();
        }
    }

    @Test
    void thousandsOfAlternativesAreAnswered() {
        assertThat(ids(new Filter.Any(views(Operator.EQ, 3_000)))).containsExactly("in");
    }

    @Test
    void thousandsOfConditionsThatAllHoldAreAnswered() {
        assertThat(ids(new Filter.All(views(Operator.NE, 3_000)))).containsExactly("out");
    }

    @Test
    void thousandsOfConditionsCombinedWithAlternativesAreAnswered() {
        var all = new ArrayList<>(views(Operator.GT, 3_000));
        all.add(new Filter.Any(List.of(
                new Filter.Compare("name", Operator.EQ, Json.of("x")),
                new Filter.Compare("id", Operator.EQ, Json.of("out")))));
        assertThat(ids(new Filter.All(all))).containsExactly("out");
    }

    @Test
    void aConditionThatIsTooLongIsRefusedAsSuch() {
        assertThatThrownBy(() -> ids(new Filter.Any(views(Operator.EQ, 60_000))))
                .cause()
                .isInstanceOfSatisfying(
                        KontorException.class, e -> assertThat(e.code()).isEqualTo("KON-3413"));
    }
}
