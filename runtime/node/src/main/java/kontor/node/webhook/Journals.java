package kontor.node.webhook;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import kontor.store.journal.PlainJournal;
import kontor.store.journal.PlainJournal.Entry;
import kontor.store.journal.PlainJournal.Packed;

/** Blocking calls of the store. */
final class Journals {
    private Journals() {}

    /** Refused (KON-3009) where the sequence is taken. */
    static void append(PlainJournal journal, String name, long sequence, byte[] bytes) {
        var entry = new Entry(name, sequence, 0, UUID.randomUUID().toString(), "", new Packed(4, "", bytes), null);
        await(journal.append(List.of(entry)));
    }

    /** The stage's value; its failure is thrown as it is. */
    static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
