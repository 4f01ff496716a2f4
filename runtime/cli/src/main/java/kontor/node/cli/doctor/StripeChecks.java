package kontor.node.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kontor.connectors.stripe.StripeSettings;
import kontor.connectors.stripe.StripeTrial;
import kontor.sdk.KontorException;
import kontor.store.spi.Diagnosis;
import org.jspecify.annotations.Nullable;

/** {@code doctor --stripe}: plays each payment path with the user's own test key. */
public final class StripeChecks {
    private StripeChecks() {}

    /** Returns a diagnosis for each path, and tells {@code progress} of each that has ended. */
    public static List<Diagnosis> examine(@Nullable StripeSettings settings, Consumer<String> progress) {
        if (settings == null) {
            return List.of(Diagnosis.failed(
                    "key",
                    "there is no key for Stripe",
                    "Set KONTOR_STRIPE_KEY to a test key, which begins with sk_test_."));
        }
        var checks = new ArrayList<Diagnosis>();
        try {
            StripeTrial.play(settings, result -> {
                checks.add(diagnosis(result));
                progress.accept(result.path());
            });
        } catch (KontorException e) {
            return List.of(Diagnosis.failed("key", e.toString(), ""));
        }
        checks.add(Diagnosis.skipped(
                "paying on the page",
                "it needs a person",
                "Pay a link with each method that you offer; see docs/add/checkout.md#go-live."));
        checks.add(Diagnosis.skipped("Stripe Connect", "a seller's onboarding needs a person", ""));
        return checks;
    }

    private static Diagnosis diagnosis(StripeTrial.Result result) {
        return switch (result.verdict()) {
            case WORKS -> Diagnosis.ok(result.path(), result.found());
            case UNAVAILABLE ->
                Diagnosis.note(
                        result.path(),
                        result.found(),
                        "If you offer this payment method, enable it in Stripe's Dashboard.");
            case FAILS -> Diagnosis.failed(result.path(), result.found(), "");
        };
    }
}
