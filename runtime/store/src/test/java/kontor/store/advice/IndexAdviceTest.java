package kontor.store.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.sdk.Indexed;
import kontor.sdk.IndexedBy;
import kontor.sdk.Unique;
import kontor.sdk.words.Sort;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IndexAdviceTest {
    private static final NounModel SALE = StoreFixtures.noun("Sale", Sale.class);

    @IndexedBy({"shop", "day"})
    record Sale(
            String id,
            long shop,
            long day,
            @Indexed long buyer,
            @Unique String code,
            long size,
            String note,
            Map<String, Long> votes) {}

    private static Filter where(String json) {
        return Filters.parse(Json.parse(json.replace('\'', '"')), SALE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {}                                                | -updatedAt |
            {'shop':1}                                        | -day       |
            {'day':2,'shop':1}                                |            |
            {'code':'a','size':1}                             | note       |
            {'$or':[{'shop':1},{'buyer':1}]}                  |            |
            {}                                                | size       | Add @Indexed to Sale.size
            {'day':{'$ne':2}}                                 |            | Add @Indexed to Sale.day
            {'$or':[{'size':1},{'buyer':1}]}                  |            | Add @Indexed to Sale.size
            {'$or':[{'shop':1},{'buyer':1}]}                  | day        | Add @IndexedBy({"buyer", "day"}) to Sale
            {'size':{'$gt':1},'shop':{'$in':[1,2]}}           |            | Add @IndexedBy({"shop", "size"}) to Sale
            {'size':1,'note':{'$contains':'a'}}               |            | Add @Indexed to Sale.size. No index can help with note $contains
            {'$or':[{'size':1},{'note':{'$contains':'a'}}]}   |            | No index can help with note $contains
            {'votes.ada':1}                                   | version    | No index can help with the sort by version, votes.* $eq
            """)
    void theAdviceNamesOnlyAnIndexThatIsMissingAndWouldHelp(String where, String sort, String expected) {
        var advice = IndexAdvice.of(SALE, Indexing.SORTED, where(where), Filters.sorts(sort, SALE));

        assertThat(advice == null ? null : advice.split(";", 2)[0]).isEqualTo(expected);
    }

    @Test
    void onlySoManyFormsOfANounAreKept() {
        var log = new WastefulQueries(Indexing.SORTED);
        var other = log.watch(SALE, where("{'size':1}"), List.of());
        for (int i = 0; i < WastefulQueries.MAX_FORMS_PER_NOUN; i++) {
            assertThat(other.isWorthMeasuring()).isTrue();
            log.watch(SALE, Filter.EVERY, List.of(new Sort<>("f" + i, false))).ended(5_000, 1);
        }

        assertThat(other.isWorthMeasuring()).isFalse();
    }
}
