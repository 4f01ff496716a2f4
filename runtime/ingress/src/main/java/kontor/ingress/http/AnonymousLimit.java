package kontor.ingress.http;

import io.helidon.http.HeaderNames;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.LongSupplier;
import kontor.kernel.rate.Buckets;
import kontor.sdk.Allowance;
import kontor.sdk.Rate;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Applies {@code http.limits.anonymous-per-minute} to each address that calls a public path, a task's link or a checkout link. */
public final class AnonymousLimit {
    private static final int NETWORK_BYTES = 8;

    private final @Nullable Rate rate;
    private final LongSupplier nanos;
    private final Buckets buckets = new Buckets();

    /** There is no limit if {@code perMinute} is 0. */
    public AnonymousLimit(int perMinute, LongSupplier nanos) {
        this.rate = perMinute == 0 ? null : new Rate(perMinute, Duration.ofMinutes(1));
        this.nanos = nanos;
    }

    /** Counts a call, and returns its refusal (KON-1429) if it is over the limit. */
    public Optional<Reply> refusal(Call call) {
        return refusal(network(call.remote()));
    }

    /** Does the same for a caller who is known by something other than an address. */
    public Optional<Reply> refusal(String caller) {
        if (rate == null) {
            return Optional.empty();
        }
        var allowance = take(caller, rate);
        if (allowance.allowed()) {
            return Optional.empty();
        }
        var seconds = Long.toString(allowance.retryAfter().plusMillis(999).toSeconds());
        var detail = "more than " + rate.amount() + " requests in a minute from this address without an account"
                + " (http.limits.anonymous-per-minute); try again in " + seconds + " s";
        return Optional.of(Problems.of(Code.RATE_EXCEEDED, detail).replacing(HeaderNames.RETRY_AFTER, seconds));
    }

    private synchronized Allowance take(String caller, Rate allowed) {
        return buckets.take(caller, allowed, nanos.getAsLong());
    }

    /** Returns the network of an address, because one household has a whole network of IPv6 addresses. */
    public static String network(String address) {
        try {
            var bytes = InetAddress.ofLiteral(address).getAddress();
            return HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, NETWORK_BYTES));
        } catch (IllegalArgumentException e) {
            return address;
        }
    }
}
