package kontor.kernel.builtin;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import kontor.kernel.port.StripeRecords.Page;
import kontor.kernel.port.StripeRecords.Range;
import kontor.sdk.KontorException;
import kontor.sdk.Retry;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.Run;

/** Reads from Stripe for rules that nobody has asked to run, and which therefore do nothing on a node without Stripe. */
final class StripeReads {
    /** A schedule's later days wait behind a run that is retried, so an outage loses none and leaves no failed runs. */
    static final Retry RETRY = new Retry(1_000_000, Duration.ofSeconds(10), Duration.ofHours(1));

    private StripeReads() {}

    static <T> Optional<T> read(String operation, Object request, Class<T> reply) {
        try {
            return Optional.of(Run.current().call("stripe", operation, request, reply));
        } catch (KontorException e) {
            if (Code.STRIPE_NOT_CONFIGURED.is(e.code()) || Code.CALL_IN_STAGING.is(e.code())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Passes on each page that is not empty. Returns false on a node without Stripe. */
    static <T> boolean list(
            String operation, Instant from, Instant until, Class<? extends Page<T>> reply, Consumer<List<T>> action) {
        String after = null;
        do {
            Page<T> page = read(operation, new Range(from, until, after), reply).orElse(null);
            if (page == null) {
                return false;
            }
            if (!page.items().isEmpty()) {
                action.accept(page.items());
            }
            after = page.next();
        } while (after != null);
        return true;
    }
}
