package kontor.kernel.access;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import kontor.kernel.model.Json;

/**
 * Signs the links by which tasks are decided. A signature names the task, the address to which it was mailed, and when.
 * It is valid only while that address is the task's assignee, so nobody gains anything by having one mailed to themselves.
 */
public final class TaskSignatures {
    /** The first segment of a link's path, which is {@code /decide/TASK/SIGNATURE}. */
    public static final String AREA = "decide";

    private static final String ALGORITHM = "HmacSHA256";
    private static final int MAC_BYTES = 16;
    private static final Pattern FORM = Pattern.compile("(\\d{1,12})-[0-9a-f]{32}");

    private final Supplier<byte[]> secret;

    public TaskSignatures(Supplier<byte[]> secret) {
        this.secret = secret;
    }

    public String sign(String task, String recipient, Instant now) {
        var signed = Json.list().add("task link 1").add(task).add(recipient).add(now.getEpochSecond());
        return now.getEpochSecond() + "-" + HexFormat.of().formatHex(mac(Json.bytes(signed)), 0, MAC_BYTES);
    }

    /** Returns when the signature was made; empty if it was not made for this task and assignee. */
    public Optional<Instant> verify(String task, String assignee, String signature) {
        var form = FORM.matcher(signature);
        if (!form.matches()) {
            return Optional.empty();
        }
        var at = Instant.ofEpochSecond(Long.parseLong(form.group(1)));
        var expected = sign(task, assignee, at).getBytes(StandardCharsets.UTF_8);
        return MessageDigest.isEqual(expected, signature.getBytes(StandardCharsets.UTF_8))
                ? Optional.of(at)
                : Optional.empty();
    }

    private byte[] mac(byte[] bytes) {
        try {
            var mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret.get(), ALGORITHM));
            return mac.doFinal(bytes);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, e);
        }
    }
}
