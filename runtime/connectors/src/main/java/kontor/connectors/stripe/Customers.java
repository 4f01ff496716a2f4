package kontor.connectors.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.StripeException;
import com.stripe.model.Customer;
import com.stripe.param.CustomerCreateParams;
import com.stripe.param.CustomerListParams;
import com.stripe.param.CustomerSearchParams;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Finds the paying customer. A rule names a customer by Stripe's id ({@code cus_...}), by mail address, or by the business's own
 * id, which Stripe holds as the metadata {@code kontor}.
 */
final class Customers {
    private static final String OWN_ID = "kontor";
    // Marks a customer that was created without an address. Checkout adds whichever one the payer types, so it
    // identifies nobody.
    private static final String ID_ONLY = "kontor_id_only";
    private static final long MAX_MATCHES = 10;
    private static final long MAX_RECENT = 1_000;
    private static final Duration SEARCHABLE = Duration.ofHours(2);
    private static final int NOT_FOUND = 404;
    private final StripeClient stripe;

    Customers(StripeClient stripe) {
        this.stripe = stripe;
    }

    /**
     * A customer who can pay.
     *
     * @param id Stripe's id
     * @param paymentMethod the default payment method
     */
    record Payer(String id, String paymentMethod) {}

    /** Refused with KON-4214 when no customer was found for the name, or none with a default payment method. */
    static Payer payer(String customer, List<Customer> found) {
        for (var one : found) {
            var method = paymentMethod(one);
            if (method != null) {
                return new Payer(one.getId(), method);
            }
        }
        throw found.isEmpty()
                ? unknown(customer)
                : new KontorException(
                        Code.NO_STRIPE_CUSTOMER,
                        "the customer '" + customer + "' has no default payment method at Stripe; set one there");
    }

    /** Returns the payer for a given payment method. Stripe refuses the charge if it is somebody else's. */
    Payer payer(String customer, List<Customer> found, String method) throws StripeException {
        if (found.isEmpty()) {
            throw unknown(customer);
        }
        var owner = found.size() == 1
                ? null
                : stripe.v1().paymentMethods().retrieve(method).getCustomer();
        return new Payer(preferring(found, one -> one.getId().equals(owner)).getId(), method);
    }

    private static KontorException unknown(String customer) {
        return new KontorException(
                Code.NO_STRIPE_CUSTOMER,
                "Stripe has no customer '" + customer
                        + "'; expected Stripe's id (cus_...), a mail address, or the customer's metadata 'kontor'");
    }

    private static Customer preferring(List<Customer> found, Predicate<Customer> preferred) {
        return found.stream().filter(preferred).findFirst().orElseGet(found::getFirst);
    }

    /** Returns the id of the customer whom a charge under this name would find, and creates one if there is none. */
    String ensure(String name) throws StripeException {
        var found = named(name);
        if (!found.isEmpty()) {
            return preferring(found, one -> paymentMethod(one) != null).getId();
        }
        if (name.startsWith("cus_")) {
            throw unknown(name);
        }
        var params = isMail(name)
                ? CustomerCreateParams.builder().setEmail(name)
                : CustomerCreateParams.builder().putMetadata(OWN_ID, name).putMetadata(ID_ONLY, "true");
        // The key depends on the name alone, so that two links at once create one customer.
        var spelling = isMail(name) ? name.toLowerCase(Locale.ROOT) : name;
        return RepeatableCreate.create(
                        "customer-" + UUID.nameUUIDFromBytes(spelling.getBytes(StandardCharsets.UTF_8)),
                        () -> recent(name).stream().findFirst().orElse(null),
                        key -> stripe.v1().customers().create(params.build(), key))
                .getId();
    }

    boolean canPay(String name) throws StripeException {
        return named(name).stream().anyMatch(one -> paymentMethod(one) != null);
    }

    private static boolean isMail(String name) {
        return name.indexOf('@') > 0;
    }

    private static boolean hasMail(Customer one, String address) {
        return address.equalsIgnoreCase(one.getEmail()) && isFoundByMail(one);
    }

    private static boolean isFoundByMail(Customer one) {
        return !Marks.has(one.getMetadata(), ID_ONLY, "true");
    }

    /** Returns the customers that a name stands for. */
    List<Customer> named(String customer) throws StripeException {
        if (customer.startsWith("cus_")) {
            return retrieved(customer);
        }
        if (isMail(customer)) {
            return byMail(customer);
        }
        var searched = searched("metadata['kontor']", customer, one -> own(one, customer));
        return searched.isEmpty() ? recent(customer) : searched;
    }

    // Listing by address is case-sensitive; search is not.
    private List<Customer> byMail(String address) throws StripeException {
        var listed = stripe
                .v1()
                .customers()
                .list(CustomerListParams.builder()
                        .setEmail(address)
                        .setLimit(MAX_MATCHES)
                        .build())
                .getData()
                .stream()
                .filter(Customers::isFoundByMail)
                .toList();
        return listed.isEmpty() ? searched("email", address, one -> hasMail(one, address)) : listed;
    }

    // Search ignores case, but the business's ids are case-sensitive.
    private static boolean own(Customer one, String id) {
        var metadata = one.getMetadata();
        return metadata == null || id.equals(metadata.getOrDefault(OWN_ID, id));
    }

    private List<Customer> searched(String field, String value, Predicate<Customer> meant) throws StripeException {
        var quoted = value.replace("\\", "\\\\").replace("'", "\\'");
        var all = new ArrayList<Customer>();
        try {
            for (var one : stripe.v1()
                    .customers()
                    .search(CustomerSearchParams.builder()
                            .setQuery(field + ":'" + quoted + "'")
                            .setLimit(MAX_MATCHES)
                            .build())
                    .getData()) {
                if (meant.test(one)) {
                    all.addAll(current(one));
                }
            }
        } catch (InvalidRequestException e) {
            // Stripe does not offer search in every country.
            return List.of();
        }
        return all;
    }

    // Search may return a customer as of a minute ago, before a card was added or replaced.
    private List<Customer> current(Customer searched) throws StripeException {
        try {
            return retrieved(searched.getId());
        } catch (StripeException e) {
            if (StripeErrors.isUnreadable(e)) {
                return List.of(searched);
            }
            throw e;
        }
    }

    // Search finds a new customer after a minute, or an hour during an incident; a listing shows it immediately.
    private List<Customer> recent(String name) throws StripeException {
        var since = Instant.now().minus(SEARCHABLE).getEpochSecond();
        var listed = stripe.v1()
                .customers()
                .list(CustomerListParams.builder()
                        .setCreated(CustomerListParams.Created.builder()
                                .setGte(since)
                                .build())
                        .setLimit(Marks.PAGE)
                        .build());
        return StreamSupport.stream(Marks.all(listed).spliterator(), false)
                .limit(MAX_RECENT)
                .filter(one -> isMail(name) ? hasMail(one, name) : Marks.has(one.getMetadata(), OWN_ID, name))
                .limit(1)
                .toList();
    }

    private List<Customer> retrieved(String id) throws StripeException {
        try {
            var customer = stripe.v1().customers().retrieve(id);
            return Boolean.TRUE.equals(customer.getDeleted()) ? List.of() : List.of(customer);
        } catch (InvalidRequestException e) {
            if (e.getStatusCode() == NOT_FOUND) {
                return List.of();
            }
            throw e;
        }
    }

    private static @Nullable String paymentMethod(Customer customer) {
        var settings = customer.getInvoiceSettings();
        return settings != null && settings.getDefaultPaymentMethod() != null
                ? settings.getDefaultPaymentMethod()
                : customer.getDefaultSource();
    }
}
