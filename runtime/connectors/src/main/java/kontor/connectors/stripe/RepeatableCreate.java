package kontor.connectors.stripe;

import com.stripe.exception.IdempotencyException;
import com.stripe.exception.StripeException;
import com.stripe.model.StripeObject;
import com.stripe.net.RequestOptions;
import java.util.UUID;
import kontor.connectors.stripe.IdempotentCreate.Creator;
import kontor.connectors.stripe.IdempotentCreate.Finder;

/**
 * Creates an object that moves no money. Unlike {@link IdempotentCreate} it never waits for an operator: once the key is used up, a
 * listing decides whether the object is still needed.
 */
final class RepeatableCreate {
    private RepeatableCreate() {}

    static <T extends StripeObject> T create(String key, Finder<T> finder, Creator<T> creator) throws StripeException {
        try {
            var created = creator.create(under(key));
            // A saved answer may show an object that has since expired or been deleted.
            if (!StripeErrors.isReplayed(created.getLastResponse())) {
                return created;
            }
        } catch (StripeException e) {
            if (!StripeErrors.isReplayed(e) && !(e instanceof IdempotencyException)) {
                throw e;
            }
        }
        var found = finder.find();
        // Counted keys would make each attempt of a long outage repeat all earlier ones.
        return found != null ? found : creator.create(under(UUID.randomUUID().toString()));
    }

    private static RequestOptions under(String key) {
        return RequestOptions.builder().setIdempotencyKey(key).build();
    }
}
