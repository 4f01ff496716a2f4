package kontor.kernel.access;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import kontor.kernel.model.Json;

/** Signs texts with a store's secret. The first text names the purpose, so that a signature is of no use for another one. Internal. */
public final class Signer {
    private static final String ALGORITHM = "HmacSHA256";
    private static final int BYTES = 16;
    private static final Pattern TOKEN = Pattern.compile("(\\d{1,12})-[0-9a-f]{32}");

    private final Supplier<byte[]> secret;

    public Signer(Supplier<byte[]> secret) {
        this.secret = secret;
    }

    /** Returns 32 hexadecimal digits that only the holder of the secret can compute. */
    public String digits(String... texts) {
        return digitsOf(List.of(texts));
    }

    /** Returns the last part of a link: a time in seconds since 1970, and the signature of that time and the texts. */
    public String token(Instant time, String... texts) {
        return time.getEpochSecond() + "-" + digitsOf(List.of(time.getEpochSecond(), List.of(texts)));
    }

    /** Returns the time of a token; empty unless it was made for these texts. */
    public Optional<Instant> timeOf(String token, String... texts) {
        var form = TOKEN.matcher(token);
        if (!form.matches()) {
            return Optional.empty();
        }
        return Optional.of(Instant.ofEpochSecond(Long.parseLong(form.group(1))))
                .filter(time -> MessageDigest.isEqual(
                        token(time, texts).getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8)));
    }

    private String digitsOf(List<?> values) {
        try {
            var mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret.get(), ALGORITHM));
            return HexFormat.of().formatHex(mac.doFinal(Json.bytes(Json.of(values))), 0, BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, e);
        }
    }
}
