package kontor.connectors.sandbox;

import static kontor.connectors.sandbox.StripeJson.object;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The customers of the imitated Stripe. Everybody but a stranger exists from the start, with the payment method that their name
 * asks for. An id is derived from the name, so no name or address is stored.
 */
final class StripeCustomers {
    private static final String STRANGER = "stranger";
    private static final String DEFAULT = "invoice_settings[default_payment_method]";
    private static final Pattern QUERY = Pattern.compile("(?s)(?:metadata\\['kontor']|email):'(.*)'");
    // Generated ids contain "3ds" by chance, so it must be a word of its own.
    private static final Pattern MARK = Pattern.compile("decline|stranger|expired.card|sepa.debit|sepa.fails|(?<![a-z0-9])3ds(?![a-z0-9])");

    /** A customer's default payment method. */
    record Customer(@Nullable String method, long created) {}

    private final SandboxTable<Customer> changed;
    private final StripeSessions sessions;

    StripeCustomers(@Nullable Path folder, StripeSessions sessions) {
        this.changed = new SandboxTable<>(folder, "customers", Customer.class);
        this.sessions = sessions;
    }

    private static String mark(String name) {
        var mark = MARK.matcher(name.toLowerCase(Locale.ROOT));
        return mark.find() ? mark.group().replaceAll("\\W", "_") : "";
    }

    private static String id(String name) {
        var mark = mark(name);
        var prefix = switch (mark) {
            case "" -> "";
            case "decline" -> "declined";
            default -> mark + "_";
        };
        return "cus_sandbox_" + prefix + SandboxResponse.name(name.contains("@") ? name.toLowerCase(Locale.ROOT) : name);
    }

    private static Optional<StripeMethod> firstMethod(String id) {
        return Optional.ofNullable(switch (mark(id)) {
            case STRANGER -> null;
            case "decline" -> StripeMethod.DECLINED_CARD;
            case "3ds" -> StripeMethod.SECURE_CARD;
            case "expired_card" -> StripeMethod.EXPIRED_CARD;
            case "sepa_debit" -> StripeMethod.DEBIT;
            case "sepa_fails" -> StripeMethod.FAILING_DEBIT;
            default -> StripeMethod.CARD;
        });
    }

    Optional<ObjectNode> find(String id) {
        return changed.find(id).or(() -> firstMethod(id).map(first -> new Customer(first.id, 0))).map(customer -> {
            var json = object("customer", id).put("created", customer.created());
            json.putObject("invoice_settings").put("default_payment_method", customer.method());
            return json;
        });
    }

    private ObjectNode get(String id) {
        return find(id).orElseThrow(() -> StripeRefusal.missing("customer", id));
    }

    /** Refuses parameters that name an unknown customer. */
    void requireKnown(Map<String, String> parameters) {
        var id = parameters.get("customer");
        if (id != null && find(id).isEmpty()) {
            throw StripeRefusal.unknown("customer", id);
        }
    }

    Stream<ObjectNode> named(String name) {
        return name.isEmpty() ? Stream.empty() : find(id(name)).map(json -> withName(json, name)).stream();
    }

    Stream<ObjectNode> search(String query) {
        var name = QUERY.matcher(query);
        return named(name.matches() ? name.group(1).replaceAll("\\\\(.)", "$1") : "");
    }

    private static ObjectNode withName(ObjectNode customer, String name) {
        customer.putObject("metadata").put("kontor", name);
        return customer.put("email", name.contains("@") ? name : null);
    }

    ObjectNode create(SandboxRequest request, long now) {
        var form = request.form();
        var name = StripeJson.metadata(form, "metadata").getOrDefault("kontor", form.getOrDefault("email", String.valueOf(request.key())));
        var id = id(name);
        if (changed.find(id).isEmpty()) {
            changed.put(id, new Customer(null, now));
        }
        return withName(get(id), name);
    }

    ObjectNode update(String id, Map<String, String> form) {
        long created = get(id).path("created").asLong();
        var method = form.get(DEFAULT);
        if (method != null) {
            if (methods(id).noneMatch(one -> one.path("id").asText().equals(method))) {
                throw StripeRefusal.invalid(DEFAULT, "The customer does not have a payment method with the ID " + method + ". The payment method must be attached to the customer.");
            }
            changed.put(id, new Customer(method, created));
        }
        return get(id);
    }

    /** Returns the payment methods that are attached to a customer. */
    Stream<ObjectNode> methods(String id) {
        var wasCreated = get(id).path("created").asLong() > 0;
        return Stream.concat(
                sessions.of(id).flatMap(session -> session.method().stream()).filter(one -> one.hasNonNull("customer")),
                firstMethod(id).filter(_ -> !wasCreated).map(first -> first.json(first.id, id, 0)).stream());
    }
}
