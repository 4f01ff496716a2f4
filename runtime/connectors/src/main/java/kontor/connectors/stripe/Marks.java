package kontor.connectors.stripe;

import com.stripe.model.HasId;
import com.stripe.model.MetadataStore;
import com.stripe.model.StripeCollection;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import kontor.kernel.port.CallAttempt;
import kontor.kernel.port.StripeCheckout;
import org.jspecify.annotations.Nullable;

/** The metadata that says which step has created an object, and the search for it. */
final class Marks {
    /** The size of a listing's page. */
    static final long PAGE = 100;

    static final String STEP = "kontor_step";
    static final String SAVES = "kontor_saves";
    private static final String PAYMENT = "payment:";
    private static final String REFUND = "refund:";
    private static final String PURPOSE = "kontor_for";
    private static final Duration CLOCKS_DIFFER = Duration.ofHours(1);
    // An older object with the same purpose rather belongs to an earlier installation than to a restored one.
    static final Duration PURPOSE_LIFE = Duration.ofDays(30);

    private final CallAttempt attempt;

    Marks(CallAttempt attempt) {
        this.attempt = attempt;
    }

    Map<String, String> metadata() {
        var metadata = new LinkedHashMap<String, String>();
        metadata.put(STEP, attempt.doubt().step());
        if (attempt.purpose() != null) {
            metadata.put(PURPOSE, attempt.purpose());
        }
        return metadata;
    }

    /** Returns the metadata of a charge for a link, which has the id of its payment. */
    Map<String, String> metadataWithLink() {
        var metadata = metadata();
        if (payment(metadata) instanceof String id) {
            metadata.put(StripeCheckout.LINK, id);
        }
        return metadata;
    }

    /** Returns the metadata of a session and of its intent. */
    static Map<String, String> ofSession(StripeCheckout.NewSession session, String step) {
        var metadata = new LinkedHashMap<String, String>();
        metadata.put(StripeCheckout.LINK, session.link());
        metadata.put(STEP, step);
        if (session.amount() != null) {
            metadata.put(PURPOSE, PAYMENT + session.link());
            metadata.put(SAVES, String.valueOf(session.page().saveMethod()));
        }
        return metadata;
    }

    /** Returns the id of the payment for which an intent was created; null for any other intent. */
    static @Nullable String payment(@Nullable Map<String, String> metadata) {
        return purpose(metadata, PAYMENT);
    }

    /** Returns the id of the refund in the books for which one at Stripe was created; null for any other. */
    static @Nullable String refund(@Nullable Map<String, String> metadata) {
        return purpose(metadata, REFUND);
    }

    private static @Nullable String purpose(@Nullable Map<String, String> metadata, String kind) {
        return metadata != null && metadata.get(PURPOSE) instanceof String purpose && purpose.startsWith(kind)
                ? purpose.substring(kind.length())
                : null;
    }

    /** Whether the caller knows of this object, and has decided to go on. */
    boolean isAccounted(String id) {
        return attempt.accounted() instanceof Set<String> ids && ids.contains(id);
    }

    static boolean has(@Nullable Map<String, String> metadata, String key, String value) {
        return metadata != null && value.equals(metadata.get(key));
    }

    /** Whether the step has created an object with this metadata. */
    boolean isOfStep(@Nullable Map<String, String> metadata) {
        return has(metadata, STEP, attempt.doubt().step());
    }

    /** Whether a step of any run has lately created this object for the same purpose. */
    boolean hasPurpose(@Nullable Map<String, String> metadata, @Nullable Long created) {
        var purpose = attempt.purpose();
        return metadata != null
                && purpose != null
                && purpose.equals(metadata.get(PURPOSE))
                && !isBefore(created, attempt.times().run().minus(PURPOSE_LIFE));
    }

    /** Returns the newest wanted object. It reads the first page, and on to the start of the run however far that is. */
    <T extends HasId & MetadataStore<T>> @Nullable T find(
            StripeCollection<T> listed, Function<T, @Nullable Long> created, Predicate<T> wanted) {
        return find(all(listed), created, wanted);
    }

    /** Does the same for the objects of any listing, newest first. */
    <T> @Nullable T find(Iterable<T> listed, Function<T, @Nullable Long> created, Predicate<T> wanted) {
        var oldest = attempt.times().run().minus(CLOCKS_DIFFER);
        long seen = 0;
        for (var one : listed) {
            if (wanted.test(one)) {
                return one;
            }
            if (++seen >= PAGE && isBefore(created.apply(one), oldest)) {
                break;
            }
        }
        return null;
    }

    /** Returns the objects of all pages, newest first. */
    static <T extends HasId> Iterable<T> all(StripeCollection<T> listed) {
        return Boolean.TRUE.equals(listed.getHasMore()) ? listed.autoPagingIterable() : listed.getData();
    }

    private static boolean isBefore(@Nullable Long created, Instant time) {
        return created != null && created < time.getEpochSecond();
    }
}
