package kontor.kernel.run.replay;

import java.util.Optional;
import java.util.stream.Stream;
import kontor.sdk.EarlyAnswer;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * Lets {@code db.find(...).orElseThrow()} fail like {@code db.get}. Its retries would otherwise replay the empty answer, and hold up the message that
 * creates the entity.
 */
final class MissedEntities {
    private MissedEntities() {}

    static AttemptBody failLikeGet(RunJournal journal, AttemptBody body) {
        return () -> {
            try {
                return body.run();
            } catch (KontorException | EarlyAnswer e) {
                throw e;
            } catch (RuntimeException e) {
                if (isFromOptional(e) && journal.entityJustMissed() instanceof String target) {
                    journal.forgetLastRead();
                    var names = target.split("/", 2);
                    throw new KontorException(
                            Code.NO_ENTITY,
                            "there is no " + names[0] + " '" + names[1]
                                    + "'; create it first, or handle the empty answer of find");
                }
                throw e;
            }
        };
    }

    private static boolean isFromOptional(RuntimeException e) {
        return Stream.of(e.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(Optional.class.getName())
                        && (frame.getMethodName().equals("orElseThrow")
                                || frame.getMethodName().equals("get")));
    }
}
