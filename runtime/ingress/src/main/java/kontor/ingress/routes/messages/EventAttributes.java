package kontor.ingress.routes.messages;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import kontor.kernel.message.Admission;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.message.Refusal;
import kontor.kernel.text.TimeText;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Validates an event's source, subject and time. A refusal has a pointer that begins with {@code at}. */
final class EventAttributes {
    /** The sources of the node's own messages, which callers may not use. */
    private static final Set<String> RESERVED_SOURCES =
            Set.of(Message.RUNS, Message.DB, Message.SCHEDULES, HttpWrite.SOURCE, ApiRoutes.SOURCE);

    private EventAttributes() {}

    static String source(String source, String at) {
        Admission.checkId(source, at + "/source");
        if (RESERVED_SOURCES.contains(source)) {
            throw Refusal.at(
                    Code.BODY_MISFIT,
                    at + "/source",
                    source + " is the source of the node's own messages; name another one");
        }
        return source;
    }

    static @Nullable String subject(@Nullable String subject, String at) {
        if (subject != null) {
            Admission.checkId(subject, at + "/subject");
        }
        return subject;
    }

    static Instant time(@Nullable String time, String at, InstantSource clock) {
        if (time == null) {
            return clock.instant();
        }
        try {
            return TimeText.instant(time);
        } catch (DateTimeException e) {
            throw Refusal.at(Code.BODY_MISFIT, at + "/time", e.getMessage() + ", got " + time);
        }
    }
}
