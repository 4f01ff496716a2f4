package kontor.connectors.stripe;

import com.stripe.Stripe;
import com.stripe.net.Authenticator;
import com.stripe.net.BearerTokenAuthenticator;
import com.stripe.net.StripeResponseGetterOptions;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import org.jspecify.annotations.Nullable;

/**
 * The options of Stripe's client, whose builder cannot combine them with {@link StripeHttp}. That transport has its own timeouts and
 * ignores those given here.
 */
final class ClientOptions extends StripeResponseGetterOptions {
    private final StripeSettings settings;

    ClientOptions(StripeSettings settings) {
        this.settings = settings;
    }

    @Override
    public Authenticator getAuthenticator() {
        return new BearerTokenAuthenticator(settings.key());
    }

    @Override
    public String getApiBase() {
        var url = settings.url();
        return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
    }

    // The run retries, because it records each attempt.
    @Override
    public int getMaxNetworkRetries() {
        return 0;
    }

    @Override
    public int getConnectTimeout() {
        return Stripe.DEFAULT_CONNECT_TIMEOUT;
    }

    @Override
    public int getReadTimeout() {
        return Stripe.DEFAULT_READ_TIMEOUT;
    }

    @Override
    public String getFilesBase() {
        return Stripe.UPLOAD_API_BASE;
    }

    @Override
    public String getConnectBase() {
        return Stripe.CONNECT_API_BASE;
    }

    @Override
    public String getMeterEventsBase() {
        return Stripe.METER_EVENTS_API_BASE;
    }

    @Override
    public @Nullable String getClientId() {
        return null;
    }

    @Override
    public @Nullable Proxy getConnectionProxy() {
        return null;
    }

    @Override
    public @Nullable PasswordAuthentication getProxyCredential() {
        return null;
    }

    @Override
    public @Nullable String getStripeAccount() {
        return null;
    }

    @Override
    public @Nullable String getStripeContext() {
        return null;
    }
}
