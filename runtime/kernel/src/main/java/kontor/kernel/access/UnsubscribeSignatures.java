package kontor.kernel.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import kontor.sdk.builtin.Email.Unsubscribed;
import org.jetbrains.annotations.ApiStatus;

/** Signs the links {@code /unsubscribe/MEMBER/SIGNATURE}. A link holds its whole event, so it outlives its delivery, and never expires. */
@ApiStatus.Internal
public record UnsubscribeSignatures(Signer signer) {
    public static final String PATH = "/unsubscribe/";

    /** Returns the segment that names a list and one of its members. */
    public static String member(Unsubscribed event) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString((event.list() + ":" + event.id()).getBytes(UTF_8));
    }

    public String sign(String member) {
        return signer.digits("unsubscribe link", member);
    }

    /** Returns the event of a link; empty unless the signature was made for it. */
    public Optional<Unsubscribed> verify(String member, String signature) {
        if (!MessageDigest.isEqual(sign(member).getBytes(UTF_8), signature.getBytes(UTF_8))) {
            return Optional.empty();
        }
        var parts = new String(Base64.getUrlDecoder().decode(member), UTF_8).split(":", 2);
        return Optional.of(new Unsubscribed(parts[1], parts[0]));
    }
}
