package kontor.testkit.contract;

import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.run;
import static kontor.testkit.contract.StoreFixtures.updated;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Page;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Lists of large items: a page is shorter than requested, and following the cursors returns all items. */
public interface PageContract extends StoreUnderTest {
    /** The number of large items: more than fit on one page. */
    int LARGE = 24;

    /** The data of a large item. */
    private static String text() {
        return "x".repeat(200_000);
    }

    private static List<String> names() {
        return IntStream.range(0, LARGE).mapToObj("t%02d"::formatted).toList();
    }

    /** Reads all pages, and checks that each has at least one item and at most half of them. */
    private <T> List<T> pages(Function<@Nullable String, CompletionStage<Page<T>>> page) {
        var all = new ArrayList<T>();
        String cursor = null;
        do {
            var next = got(page.apply(cursor));
            assertThat(next.items()).hasSizeBetween(1, LARGE / 2);
            all.addAll(next.items());
            cursor = next.cursor();
        } while (cursor != null);
        return all;
    }

    @Test
    default void pagesOfLargeRowsAreShorterAndLeadToAll() {
        names().forEach(id -> write(created(id, "{'id':'t','name':'" + id + "','anything':'" + text() + "'}", 1)));
        var rows = pages(cursor -> store().rows("Thing", Filter.EVERY, List.of(), 100, cursor));
        assertThat(rows).extracting(EntityRow::id).isEqualTo(names());
        var sort = Filters.sorts("-name", StoreFixtures.THING);
        var sorted = pages(cursor -> store().rows("Thing", Filter.EVERY, sort, 100, cursor));
        assertThat(sorted).extracting(EntityRow::id).isEqualTo(names().reversed());
    }

    @Test
    default void pagesOfLargeMessagesAndRunsAreShorterAndLeadToAll() {
        for (int i = 0; i < LARGE; i++) {
            var message = message("m-" + i, "Thing.asked", "x", Json.object().put("text", text()), i);
            var done = run("r-" + i, 2, message, RunState.COMPLETED, null);
            var run = done.with(RunState.COMPLETED, at(i), null, null, Json.of(text()));
            record(2, i + 1, new ShardEvent.Accepted(message, List.of(run)));
        }
        var newestFirst =
                IntStream.range(0, LARGE).mapToObj(Integer::toString).toList().reversed();
        assertThat(pages(cursor -> store().messages(null, null, 100, cursor)))
                .extracting(one -> one.message().id().substring(2))
                .isEqualTo(newestFirst);
        assertThat(pages(cursor -> store().runs(null, null, 100, cursor)))
                .extracting(one -> one.id().substring(2))
                .isEqualTo(newestFirst);
        var followed = new ArrayList<String>();
        for (var next = got(store().messagesAfter(0, 100)); !next.isEmpty(); ) {
            assertThat(next).hasSizeLessThan(LARGE);
            next.forEach(one -> followed.add(one.message().id().substring(2)));
            next = got(store().messagesAfter(next.getLast().position(), 100));
        }
        assertThat(followed).isEqualTo(newestFirst.reversed());
    }

    @Test
    default void aHistoryOfLargeChangesIsReadInParts() {
        var state = kept(created("t", "{'id':'t','anything':'" + text() + "'}", 1));
        for (int i = 1; i < LARGE; i++) {
            state = kept(updated("t", state, "{'anything':'" + i + text() + "'}", i + 1));
        }
        var versions = new ArrayList<Long>();
        for (var next = got(store().history("Thing", "t", 0, 100)); !next.isEmpty(); ) {
            assertThat(next).hasSizeLessThan(LARGE);
            next.forEach(event -> versions.add(event.version()));
            next = got(store().history("Thing", "t", versions.getLast(), 100));
        }
        assertThat(versions).isEqualTo(LongStream.rangeClosed(1, LARGE).boxed().toList());
    }
}
