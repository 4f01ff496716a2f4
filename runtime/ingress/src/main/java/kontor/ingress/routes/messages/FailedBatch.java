package kontor.ingress.routes.messages;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kontor.kernel.backend.Parallel;
import kontor.kernel.message.Message;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Problem;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Queries;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Tells the sender of a batch that a node could not finish which of its events are stored. Each shard stores its part alone. */
final class FailedBatch {
    private static final String REMEDY =
            " Send the whole batch again with the same ids: a stored event is not repeated";

    private FailedBatch() {}

    static KontorException explain(KontorException failure, List<Message> messages, Queries store) {
        List<Boolean> stored;
        try {
            stored = Futures.await(Parallel.all(
                    messages, one -> store.message(one.source(), one.id()).thenApply(Optional::isPresent)));
        } catch (KontorException unreadable) {
            return new KontorException(
                    failure.code(), failure.getMessage() + ". A part of the batch may be stored." + REMEDY);
        }
        // Only a refusal for lack of room is certain to have no later effect.
        var fate = Code.NODE_UNAVAILABLE.is(failure.code()) || Code.TOO_MANY_WAITING.is(failure.code())
                ? "not stored"
                : "not known to be stored";
        var missing = IntStream.range(0, messages.size())
                .filter(i -> !stored.get(i))
                .mapToObj(i -> new Problem("/" + i, "the event is " + fate))
                .toList();
        int count = messages.size() - missing.size();
        return count == 0
                ? new KontorException(failure.code(), failure.getMessage() + ". The batch is " + fate)
                : new Refusal(
                        failure.code(),
                        failure.getMessage() + ". " + count + " of the batch's " + messages.size()
                                + " events are stored, and errors lists the others." + REMEDY,
                        missing);
    }
}
