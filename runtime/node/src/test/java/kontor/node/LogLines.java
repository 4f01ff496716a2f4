package kontor.node;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** Collects what a class logs, in all nodes of this process. */
public final class LogLines implements AutoCloseable {
    private final ListAppender<ILoggingEvent> appender;
    private final Logger logger;

    public LogLines(Class<?> source) {
        this(source, _ -> {});
    }

    /** Also passes each line to a listener, on the thread that logs it. */
    public LogLines(Class<?> source, Consumer<String> listener) {
        appender = new ListAppender<>() {
            @Override
            protected void append(ILoggingEvent event) {
                super.append(event);
                listener.accept(event.getFormattedMessage());
            }
        };
        logger = (Logger) LoggerFactory.getLogger(source);
        appender.start();
        logger.addAppender(appender);
    }

    /** Returns the lines so far that contain a text. */
    public List<String> with(String text) {
        synchronized (appender) {
            return appender.list.stream()
                    .map(ILoggingEvent::getFormattedMessage)
                    .filter(line -> line.contains(text))
                    .toList();
        }
    }

    @Override
    public void close() {
        logger.detachAppender(appender);
    }
}
