package kontor.store.personal;

import java.time.Instant;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import kontor.kernel.archive.Archive;
import kontor.kernel.port.PrunePlan;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.StoreLayer;

/** Handles the writes of a {@link PersonalStore} that need no key. */
abstract class ForwardingStore extends StoreLayer {
    ForwardingStore(JournalStore inner) {
        super(inner);
    }

    @Override
    public CompletionStage<Long> prune(Instant before) {
        return inner.prune(before);
    }

    @Override
    public CompletionStage<Long> prune(PrunePlan plan) {
        return inner.prune(plan);
    }

    @Override
    public CompletionStage<Long> rebuild(String noun, LongConsumer progress) {
        return inner.rebuild(noun, progress);
    }

    @Override
    public void refill(Instant after) {
        inner.refill(after);
    }

    @Override
    public PlainJournal plain() {
        return inner.plain();
    }

    /** Refused, since items would bypass the encryption. */
    @Override
    public Archive archive() {
        throw new KontorException(Code.NOT_SUPPORTED, "this store cannot be read or written as an archive");
    }
}
