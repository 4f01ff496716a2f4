package kontor.connectors.sandbox;

import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.connectors.sandbox.StripeSession.Stage;
import org.jspecify.annotations.Nullable;

/** The Checkout sessions of the imitated Stripe. */
final class StripeSessions {
    private static final Pattern NAME = Pattern.compile("_sandbox_([0-9a-z]+)");

    private final SandboxTable<StripeSession> table;

    StripeSessions(@Nullable Path folder) {
        table = new SandboxTable<>(folder, "sessions", StripeSession.class);
    }

    StripeSession create(StripeSessionTerms terms, @Nullable String key) {
        var name = SandboxResponse.name("session", key == null ? UUID.randomUUID().toString() : key);
        // A request that is repeated after a restart must not open a paid session again.
        return table.find(name).orElseGet(() -> {
            var session = new StripeSession(name, terms, Stage.OPEN, null);
            save(session);
            return session;
        });
    }

    StripeSession expire(String id, long now) {
        var session = owning(id).orElseThrow(() -> StripeRefusal.missing("checkout.session", id));
        if (!session.status(now).equals("open")) {
            throw StripeRefusal.of(400, "Only Checkout Sessions with a status in [\"open\"] can be expired. This Checkout Session has a status of `" + session.status(now) + "`.");
        }
        var expired = session.at(Stage.EXPIRED);
        save(expired);
        return expired;
    }

    /** Finds a session by its id, or that of an object which it has created. */
    Optional<StripeSession> owning(String id) {
        var name = NAME.matcher(id);
        return name.find() ? table.find(name.group(1)) : Optional.empty();
    }

    /** Returns the sessions of a customer, or everybody's for null. */
    Stream<StripeSession> of(@Nullable String customer) {
        return table.all().filter(one -> customer == null || customer.equals(one.terms().customer()));
    }

    void save(StripeSession session) {
        table.put(session.name(), session);
    }
}
