package kontor.connectors.stripe;

import com.stripe.exception.CardException;
import com.stripe.exception.IdempotencyException;
import com.stripe.exception.StripeException;
import com.stripe.model.HasId;
import com.stripe.model.MetadataStore;
import com.stripe.model.StripeCollection;
import com.stripe.net.RequestOptions;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Creates an object at Stripe once per step. Stripe replays the first response to an idempotency key, errors included
 * (https://docs.stripe.com/api/idempotent_requests), so a repeated error carries no new information. In that case the step's
 * object is searched for and, if there is none, created under the next key. Keys are derived from the step's key, so a later
 * attempt follows the same sequence, even after a restart.
 */
final class IdempotentCreate {
    /** The metadata field in which a created object carries the step's key. */
    static final String STEP = "kontor_step";

    private static final String REPLAYED = "Idempotent-Replayed";
    private static final int FAILED = 500;
    private static final int MAX_KEYS = 20;
    private static final int MAX_FAILED = 10_000;
    private static final int MAX_LISTED = 1_000;

    // The keys that have failed, for responses that are not marked as replayed.
    private final Set<String> failed = Collections.synchronizedSet(Collections.newSetFromMap(new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
            return size() > MAX_FAILED;
        }
    }));

    /** Creates the object under an idempotency key. */
    @FunctionalInterface
    interface Creator<T> {
        T create(RequestOptions key) throws StripeException;
    }

    /** Finds the object that was created for the step; null if there is none. */
    @FunctionalInterface
    interface Finder<T> {
        @Nullable
        T find() throws StripeException;
    }

    <T> T create(String step, Creator<T> creator, Finder<T> finder) throws StripeException {
        for (int number = 1; ; number++) {
            var key = number == 1 ? step : step + "~" + number;
            try {
                return creator.create(
                        RequestOptions.builder().setIdempotencyKey(key).build());
            } catch (StripeException e) {
                var otherRequest = e instanceof IdempotencyException;
                if (!otherRequest && !isReplayed(key, e)) {
                    throw e;
                }
                var made = found(finder, e);
                if (made != null) {
                    return made;
                }
                if (otherRequest || number == MAX_KEYS) {
                    throw e;
                }
            }
        }
    }

    // A declined card is this step's final answer, however often the request is repeated.
    private boolean isReplayed(String key, StripeException e) {
        var again = e.getStatusCode() != null && e.getStatusCode() == FAILED && !failed.add(key);
        return !(e instanceof CardException) && (again || isMarkedReplayed(e));
    }

    private static boolean isMarkedReplayed(StripeException e) {
        var response = e.getStripeError() == null ? null : e.getStripeError().getLastResponse();
        return response != null
                && response.headers()
                        .firstValue(REPLAYED)
                        .filter("true"::equals)
                        .isPresent();
    }

    // While it is unknown whether the object exists, it is not created again.
    private static <T> @Nullable T found(Finder<T> finder, StripeException before) throws StripeException {
        try {
            return finder.find();
        } catch (StripeException e) {
            before.addSuppressed(e);
            throw before;
        }
    }

    /** Returns the newest listed object that was created for the step, or null. */
    static <T extends HasId & MetadataStore<T>> @Nullable T findIn(String step, StripeCollection<T> listed) {
        return findIn(STEP, step, listed);
    }

    /** Returns the newest listed object with this metadata, or null if there is none among the first thousand. */
    static <T extends HasId & MetadataStore<T>> @Nullable T findIn(
            String name, String value, StripeCollection<T> listed) {
        var seen = 0;
        for (var one : Boolean.TRUE.equals(listed.getHasMore()) ? listed.autoPagingIterable() : listed.getData()) {
            if (one.getMetadata() != null && value.equals(one.getMetadata().get(name))) {
                return one;
            }
            if (++seen == MAX_LISTED) {
                return null;
            }
        }
        return null;
    }
}
