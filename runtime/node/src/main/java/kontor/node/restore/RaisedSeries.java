package kontor.node.restore;

import static kontor.kernel.port.Futures.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.KnownPauses;
import kontor.kernel.port.NodePause;
import kontor.kernel.port.RulePauses;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.$;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the series of invoices past the {@link InvoiceNumbers} that a restore has reserved. Until then it keeps the starting node paused,
 * because the store may have been resumed before this start, and a waiting run would take the first of those numbers.
 */
public final class RaisedSeries implements NodePause {
    private static final Logger LOG = LoggerFactory.getLogger(RaisedSeries.class);
    private static final Duration WAIT = Duration.ofSeconds(60);
    private static final String LAST = "last";

    private final JournalStore store;
    private final NodePause pause;
    private final InvoiceNumbers numbers;
    private volatile Map<String, Long> reserved;

    /** Reads the reserved numbers. Blocks. */
    public RaisedSeries(JournalStore store, NodePause pause) {
        this.store = store;
        this.pause = pause;
        this.numbers = new InvoiceNumbers(store);
        this.reserved = numbers.reserved();
    }

    /** Blocks. Refused with KON-1503 if a series cannot be written. */
    public void raise(Model model, Gateway gateway, Instant now) {
        if (reserved.isEmpty()) {
            return;
        }
        var noun = model.noun($.InvoiceNumbering.name());
        if (noun != null && noun.shape().isBuiltIn()) {
            reserved.forEach((series, last) -> raise(noun, series, last, gateway, now));
        }
        numbers.release();
        reserved = Map.of();
    }

    private void raise(NounModel noun, String series, long last, Gateway gateway, Instant now) {
        var before = stored(series);
        if (reaches(before, last)) {
            return;
        }
        // With the version, because another node of the cluster may have raised the series and used it meanwhile.
        var asked = new HttpWrite.Asked(
                UUID.randomUUID().toString(),
                now,
                "restore",
                before.map(EntityState::version).orElse(null));
        var fields = Json.object().put(LAST, last);
        var write = before.isPresent()
                ? HttpWrite.update(noun, series, fields, asked)
                : HttpWrite.create(noun, series, fields, asked);
        await(gateway.submit(List.of(HttpWrite.withoutRules(write)), WAIT, true));
        if (!reaches(stored(series), last)) {
            throw new KontorException(
                    Code.NODE_UNAVAILABLE,
                    "the invoice series '" + series + "' of the restored store could not be raised to " + last
                            + "; start again");
        }
        LOG.info("the invoice series '{}' continues after {}, which an abandoned timeline has issued", series, last);
    }

    private Optional<EntityState> stored(String series) {
        return await(store.entity($.InvoiceNumbering.name(), series)).filter(EntityState::exists);
    }

    private static boolean reaches(Optional<EntityState> series, long last) {
        return series.map(EntityState::state)
                .filter(fields -> fields.path(LAST).asLong() >= last)
                .isPresent();
    }

    @Override
    public State state() {
        return reserved.isEmpty() ? pause.state() : new State(true, Cause.RESTORE, null, null);
    }

    @Override
    public @Nullable String refusalOfCall(String connector, String operation) {
        return pause.refusalOfCall(connector, operation);
    }

    @Override
    public State resume(@Nullable String by) {
        return pause.resume(by);
    }

    @Override
    public Listing abandoned(long after, int limit) {
        return pause.abandoned(after, limit);
    }

    @Override
    public KnownPauses known() {
        return pause.known();
    }

    @Override
    public RulePauses changeRules(UnaryOperator<RulePauses> change) {
        return pause.changeRules(change);
    }
}
