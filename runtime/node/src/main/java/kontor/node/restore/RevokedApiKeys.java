package kontor.node.restore;

import static kontor.kernel.port.Futures.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.model.Model;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.NodePause.Kind;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.$;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;

/** Deletes the keys of {@code /api} that the abandoned timeline had deleted. A node does so at each start, before it listens. */
public final class RevokedApiKeys {
    private static final Duration WAIT = Duration.ofSeconds(60);

    private RevokedApiKeys() {}

    /** Blocks. Refused with KON-1503 if a key cannot be deleted. */
    public static void delete(JournalStore store, Model model, Gateway gateway, Instant now) {
        var list = new AbandonedList(store);
        var head = list.head();
        if (head == null) {
            return;
        }
        var noun = Objects.requireNonNull(model.noun($.ApiKey.name()));
        list.rows(head)
                .map(AbandonedList.Row::item)
                .takeWhile(item -> item.kind() == Kind.API_KEY)
                .forEach(item -> {
                    var id = item.target();
                    if (isBack(store, id, head.restore().at())) {
                        var asked = new HttpWrite.Asked(UUID.randomUUID().toString(), now, "restore", null);
                        await(gateway.submit(
                                List.of(HttpWrite.withoutRules(HttpWrite.delete(noun, id, asked))), WAIT, true));
                        if (isBack(store, id, head.restore().at())) {
                            throw new KontorException(
                                    Code.NODE_UNAVAILABLE,
                                    "the revoked ApiKey '" + id
                                            + "' of the restored store could not be deleted; start again");
                        }
                    }
                });
    }

    // A key that somebody has written since the restore is wanted.
    private static boolean isBack(JournalStore store, String id, Instant restoredAt) {
        return await(store.entity($.ApiKey.name(), id))
                .filter(key ->
                        key.exists() && Objects.requireNonNull(key.updatedAt()).isBefore(restoredAt))
                .isPresent();
    }
}
