package kontor.connectors;

import static kontor.kernel.access.UnsubscribeSignatures.PATH;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import kontor.kernel.access.UnsubscribeSignatures;
import kontor.kernel.model.Json;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Email.Unsubscribed;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes the unsubscribe links that the node serves. They are signed as a mail is handed to the server: otherwise every role that reads
 * deliveries or runs could end every subscription.
 *
 * @param address the node's URL for the reader of a mail
 * @param signatures signs the links
 * @param storedSigned whether they are signed at once, for a developer who reads mail in the console
 */
@ApiStatus.Internal
public record UnsubscribeLinks(Supplier<String> address, UnsubscribeSignatures signatures, boolean storedSigned) {
    private static final String UNSIGNED = "signed-when-sent";
    private static final Pattern LINK =
            Pattern.compile("https?://[!-~&&[^<>\"]]+" + PATH + "([\\w-]+)/(" + UNSIGNED + "|[0-9a-f]{32})");

    String stored(Unsubscribed event) {
        return link(UnsubscribeSignatures.member(event), storedSigned);
    }

    /** Whether a node has made this URL, perhaps under an earlier address. */
    boolean isOwn(String url) {
        var link = LINK.matcher(url);
        return link.matches()
                && (link.group(2).equals(UNSIGNED)
                        || signatures.verify(link.group(1), link.group(2)).isPresent());
    }

    /** Returns the delivery with its signed link in the header and in each part. */
    Delivery signed(Delivery delivery) {
        var stored = Objects.requireNonNullElse(delivery.unsubscribe(), "");
        if (!isOwn(stored)) {
            return delivery;
        }
        var link = link(LINK.matcher(stored).replaceFirst("$1"), true);
        var text = delivery.body().replace(stored, link);
        var json = ((ObjectNode) Json.of(delivery))
                .put("unsubscribe", link)
                .put("body", text.contains(link) ? text : text + "\n\nUnsubscribe: " + link + "\n");
        if (delivery.html() != null) {
            json.put("html", showing(link, delivery.html().replace(stored, link)));
        }
        return Objects.requireNonNull(Json.as(json, Delivery.class));
    }

    private static String showing(String link, String html) {
        int end = html.contains("</body>") ? html.lastIndexOf("</body>") : html.length();
        return html.contains(link)
                ? html
                : html.substring(0, end) + "<p><a href=\"" + link + "\">Unsubscribe</a></p>" + html.substring(end);
    }

    private String link(String member, boolean isSigned) {
        return address.get() + PATH + member + "/" + (isSigned ? signatures.sign(member) : UNSIGNED);
    }
}
