package kontor.kernel.purge;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.NounModel;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.InvoiceNumbering;
import kontor.sdk.builtin.Task;
import kontor.sdk.builtin.WebhookQueue;
import kontor.sdk.builtin.WebhookSubscription;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The built-in entities that the node still needs. */
@ApiStatus.Internal
public final class BuiltInRows {
    private static final Set<Class<?>> PERMANENT =
            Set.of(InvoiceNumbering.class, WebhookQueue.class, WebhookSubscription.class);
    private static final Set<String> UNFINISHED = Set.of("open", "processing", "due", "queued", "retrying");

    private BuiltInRows() {}

    /** Refuses a noun whose rows must stay. */
    public static NounModel requirePurgeable(NounModel noun) {
        if (PERMANENT.contains(noun.shape().type())) {
            throw new KontorException(
                    Code.INVALID_PARAMETER,
                    noun.name()
                            + " can neither expire nor be purged, because the node numbers invoices or deliveries with it; choose another noun");
        }
        return noun;
    }

    /** Returns why a row must stay; null if it may go. A person may give up an open invoice or task, but time must not. */
    static @Nullable String objection(
            PurgeHost host, UnfinishedRuns runs, NounModel noun, EntityState entity, boolean expires) {
        var row = entity.state();
        if (row == null || !noun.shape().isBuiltIn()) {
            return null;
        }
        var type = noun.shape().type();
        var state = row.path(row.has("state") ? "state" : "status").asText();
        if (entity.exists()
                && UNFINISHED.contains(state)
                && (expires || (type != Invoice.class && type != Task.class))) {
            return "it is still " + state + "; finish or cancel that first";
        }
        return type == Invoice.class
                        && row.hasNonNull("series")
                        && mayBeReissued(host, runs, row, Objects.requireNonNull(entity.createdAt()))
                ? "its number could be issued again, because its series has not got past it, or an earlier run of Invoice.issue is unfinished"
                : null;
    }

    private static boolean mayBeReissued(PurgeHost host, UnfinishedRuns runs, JsonNode invoice, Instant issued) {
        var series = invoice.path("series").asText();
        long last = await(host.store().entity($.InvoiceNumbering.name(), series))
                .filter(EntityState::exists)
                .map(EntityState::state)
                .map(state -> state.path("last").asLong())
                .orElse(0L);
        return last < invoice.path("number").asLong()
                || runs.about(series).stream()
                        .anyMatch(run -> run.type().equals($.Invoice.issue.name())
                                && !run.startedAt().isAfter(issued));
    }
}
