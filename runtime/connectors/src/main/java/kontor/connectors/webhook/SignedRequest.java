package kontor.connectors.webhook;

import com.standardwebhooks.exceptions.WebhookSigningException;
import com.stripe.exception.SignatureVerificationException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import kontor.kernel.message.Ids;
import kontor.kernel.webhook.IncomingWebhook.Headers;
import kontor.sdk.KontorException;
import kontor.sdk.RawBody;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The signature of one request. The libraries of Stripe and of Standard Webhooks take text, so they check bodies in UTF-8; all
 * other bodies and schemes are checked here, over the bytes.
 */
final class SignedRequest {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(timestamp|id)}");
    private static final Pattern SECONDS = Pattern.compile("[1-9]\\d{0,10}");
    private static final Pattern MILLISECONDS = Pattern.compile("[1-9]\\d{11,13}");

    private final Scheme scheme;
    private final HmacFormat format;
    private final byte[] body;
    private final String header;
    private final String timestamp;
    private final String id;
    private final @Nullable Instant time;

    /** Fails with KON-1601 if a header of the signature is missing or cannot be read. */
    SignedRequest(Scheme scheme, HmacFormat format, Headers headers, byte[] body) {
        this.scheme = scheme;
        this.format = format;
        this.body = body;
        this.header = required(headers, format.header());
        this.id = format.signed().contains(HmacFormat.ID)
                ? required(headers, format.id().header())
                : "";
        if (scheme == Scheme.STRIPE) {
            this.timestamp = entries("t=").stream().findFirst().orElse("");
        } else {
            this.timestamp = format.hasTimestamp() ? required(headers, format.timestampHeader()) : "";
        }
        this.time = format.hasTimestamp() ? parsedTime() : null;
    }

    private static String required(Headers headers, String name) {
        var value = headers.get(name);
        if (value == null || value.isBlank()) {
            throw new KontorException(
                    Code.INVALID_SIGNATURE,
                    "the header " + name + " is missing; the sender must sign each request with the secret");
        }
        return value.strip();
    }

    private Instant parsedTime() {
        if (SECONDS.matcher(timestamp).matches()) {
            return Instant.ofEpochSecond(Long.parseLong(timestamp));
        }
        if (scheme != Scheme.HMAC) {
            throw noTime("seconds since 1970");
        }
        try {
            return MILLISECONDS.matcher(timestamp).matches()
                    ? Instant.ofEpochMilli(Long.parseLong(timestamp))
                    : OffsetDateTime.parse(timestamp).toInstant();
        } catch (DateTimeException e) {
            throw noTime("seconds or milliseconds since 1970, or RFC 3339");
        }
    }

    private KontorException noTime(String expected) {
        return new KontorException(
                Code.INVALID_SIGNATURE,
                "the header " + format.timestampHeader() + " has no time; expected " + expected);
    }

    /** The signed time; null where the scheme has none. */
    @Nullable
    Instant time() {
        return time;
    }

    /** A hash of everything that is signed. */
    String contentHash() {
        return Ids.hash(Base64.getEncoder().encodeToString(content()));
    }

    boolean isSignedWith(String secret) {
        if (scheme == Scheme.STRIPE || scheme == Scheme.STANDARD) {
            var raw = RawBody.of(body);
            if (raw.encoding() == RawBody.Encoding.TEXT) {
                return scheme == Scheme.STRIPE ? byStripe(raw.text(), secret) : byStandard(raw.text(), secret);
            }
        }
        var key = scheme == Scheme.STANDARD ? StandardSecrets.key(secret) : utf8(secret);
        return has(hmac(key));
    }

    // Without a tolerance: the library would accept any time in the future, so the caller checks the window.
    private boolean byStripe(String text, String secret) {
        try {
            return com.stripe.net.Webhook.Signature.verifyHeader(text, header, secret, 0);
        } catch (SignatureVerificationException | NumberFormatException | IndexOutOfBoundsException e) {
            return false;
        }
    }

    // The library's own verify has a fixed window and reads the system's clock.
    private boolean byStandard(String text, String secret) {
        try {
            var expected = StandardSecrets.signer(secret).sign(id, Long.parseLong(timestamp), text);
            return has(Base64.getDecoder()
                    .decode(expected.substring(format.prefix().length())));
        } catch (WebhookSigningException e) {
            throw new IllegalStateException(e);
        }
    }

    private boolean has(byte[] expected) {
        return entries(format.prefix()).stream()
                .anyMatch(given -> MessageDigest.isEqual(expected, decoded(given, expected.length)));
    }

    // A sender that rotates its secret lists several signatures.
    private List<String> entries(String prefix) {
        var separator = prefix.contains(" ") ? ", *" : prefix.contains(",") ? " +" : "[, ]+";
        return Arrays.stream(header.split(separator, -1))
                .filter(entry -> entry.startsWith(prefix))
                .map(entry -> entry.substring(prefix.length()))
                .toList();
    }

    private static byte[] decoded(String signature, int bytes) {
        try {
            return signature.length() == 2 * bytes
                    ? HexFormat.of().parseHex(signature)
                    : Base64.getDecoder().decode(signature.replace('-', '+').replace('_', '/'));
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }

    private byte[] hmac(byte[] key) {
        try {
            var mac = Mac.getInstance(format.algorithm());
            mac.init(new SecretKeySpec(key, format.algorithm()));
            return mac.doFinal(content());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private byte[] content() {
        int at = format.signed().indexOf(HmacFormat.BODY);
        var content = new ByteArrayOutputStream();
        content.writeBytes(filled(format.signed().substring(0, at)));
        content.writeBytes(body);
        content.writeBytes(filled(format.signed().substring(at + HmacFormat.BODY.length())));
        return content.toByteArray();
    }

    private byte[] filled(String template) {
        return utf8(PLACEHOLDER
                .matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(found.group(1).equals("id") ? id : timestamp)));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
