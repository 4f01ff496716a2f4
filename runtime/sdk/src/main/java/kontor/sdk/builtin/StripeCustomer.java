package kontor.sdk.builtin;

import kontor.sdk.Noun;
import org.jspecify.annotations.Nullable;

/**
 * The customer that an account already has at Stripe. Payments and checkout links of the account use it instead of searching Stripe.
 *
 * @param id the account, as invoices and orders name it
 * @param customer Stripe's id ({@code cus_...})
 * @param paymentMethod the method to charge ({@code pm_...}); null for the customer's default. It is cleared when the customer saves another
 *     through a link
 */
@Noun
public record StripeCustomer(
        String id, String customer, @Nullable String paymentMethod) {}
