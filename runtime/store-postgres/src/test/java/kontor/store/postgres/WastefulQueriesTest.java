package kontor.store.postgres;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import kontor.kernel.port.Meters;
import kontor.store.contract.WastefulQueriesContract;
import kontor.store.journal.JournalStore;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Tag;
import org.slf4j.LoggerFactory;

@Tag("slow")
final class WastefulQueriesTest extends WastefulQueriesContract {
    @Override
    protected JournalStore empty(Path folder) {
        return PostgresStore.open(Schemas.fresh(), List.of(), StoreFixtures.SHARDS, Meters.NONE);
    }

    @Override
    protected void listen(String logger, Consumer<String> lines) {
        var appender = new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.accept(event.getFormattedMessage());
            }
        };
        appender.start();
        ((Logger) LoggerFactory.getLogger(logger)).addAppender(appender);
    }
}
