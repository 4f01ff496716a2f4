package kontor.ingress.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.policy.RowScope;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Queries;
import kontor.kernel.where.Breakdown;
import kontor.kernel.where.Breakdown.Subtotal;
import kontor.kernel.where.Filter;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.testkit.contract.StoreFixtures;
import kontor.testkit.memory.MemoryStore;
import org.junit.jupiter.api.Test;

class VisibleRowsTest {
    @Test
    void aTotalBeyondTheLimitOfOneReadCountsEachRowOnce() {
        var store = new MemoryStore(List.of(StoreFixtures.THING), StoreFixtures.SHARDS);
        IntStream.range(0, 1_100)
                .forEach(i -> Futures.await(store.write(StoreFixtures.created("t" + i, "{'id':'t'}", i))));
        var failingLate = (Queries) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Queries.class}, (_, method, given) -> {
                    var result = method.invoke(store, given);
                    return method.getName().equals("subtotals")
                            ? CompletableFuture.failedStage(new KontorException(Code.SCAN_TOO_LARGE, "too many rows"))
                            : result;
                });

        var parts = new VisibleRows(failingLate, RowScope.whole(StoreFixtures.THING), null)
                .total(Filter.EVERY, List.of(), new Breakdown(List.of(), List.of()), Stream::<Subtotal>builder);

        assertThat(parts.build().mapToLong(Subtotal::rows).sum()).isEqualTo(1_100);
    }
}
