package kontor.node;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.OutputStreamAppender;
import kontor.kernel.provision.Secrets;
import kontor.node.config.LogForm;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Selects the log's format: text as configured in {@code logback.xml}, or JSON. */
public final class Logs {
    private static final String APPENDER = "err";

    private Logs() {}

    /** Switches the log to this format, and hides the lines of Pekko that would mislead. */
    public static void use(LogForm form) {
        // A program that embeds a node may use another logging backend.
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                && context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender(APPENDER)
                        instanceof ConsoleAppender<ILoggingEvent> lines) {
            lines.addFilter(new HandoffWarningFilter());
            lines.addFilter(new FailedBindFilter());
            if (form == LogForm.JSON) {
                encode(lines, context);
            }
        }
    }

    /** Keeps secrets out of the log from now on. */
    static void strike(Secrets secrets) {
        if (!secrets.isEmpty()
                && LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                && context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender(APPENDER)
                        instanceof ConsoleAppender<ILoggingEvent> lines) {
            lines.setEncoder(new StrikingEncoder(lines.getEncoder(), secrets));
            // The JVM would print the exception of a library's thread past the log.
            if (Thread.getDefaultUncaughtExceptionHandler() == null) {
                Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> LoggerFactory.getLogger(Logs.class)
                        .error("{} has ended with an uncaught exception", thread, thrown));
            }
        }
    }

    /** Makes an appender write one JSON object per line, with the thread's diagnostic context as {@code mdc}. */
    static void encode(OutputStreamAppender<ILoggingEvent> lines, LoggerContext context) {
        var encoder = new JsonEncoder();
        encoder.setContext(context);
        encoder.setWithSequenceNumber(false);
        encoder.setWithNanoseconds(false);
        encoder.setWithContext(false);
        encoder.setWithMessage(false);
        encoder.setWithArguments(false);
        encoder.setWithFormattedMessage(true);
        encoder.start();
        lines.stop();
        lines.setEncoder(encoder);
        lines.start();
    }
}
