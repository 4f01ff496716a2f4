package kontor.kernel.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** Parses the body of a webhook. A body that cannot be parsed is never refused: it is signed, and its rule has the bytes. Internal. */
public final class WebhookBodies {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final Pattern CHARSET = Pattern.compile("charset=\"?([\\w.:-]+)");

    private WebhookBodies() {}

    /** JSON, or the fields of a form; JSON's null for any other body. */
    public static JsonNode parse(@Nullable String contentType, byte[] bytes) {
        var type = contentType == null ? "" : contentType.strip().toLowerCase(Locale.ROOT);
        try {
            var named = CHARSET.matcher(type);
            var charset = named.find() ? Charset.forName(named.group(1)) : StandardCharsets.UTF_8;
            var text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            // JSON first, whatever the type says: curl calls every body a form.
            var json = json(text.replaceFirst("^\uFEFF", ""));
            return json.isNull() && type.startsWith(FORM) ? form(text, charset) : json;
        } catch (CharacterCodingException | IllegalArgumentException e) {
            return NullNode.getInstance();
        }
    }

    private static JsonNode json(String text) {
        try {
            var json = Json.parse(text);
            return json.isContainerNode() ? json : NullNode.getInstance();
        } catch (KontorException e) {
            return NullNode.getInstance();
        }
    }

    private static JsonNode form(String text, Charset charset) {
        var fields = Json.object();
        for (var pair : text.split("&", -1)) {
            var parts = pair.split("=", 2);
            var name = URLDecoder.decode(parts[0], charset);
            var value = parts.length == 1 ? "" : URLDecoder.decode(parts[1], charset);
            if (!name.isEmpty()) {
                switch (fields.get(name)) {
                    case null -> fields.put(name, value);
                    case JsonNode all
                    when all.isArray() -> fields.withArrayProperty(name).add(value);
                    case JsonNode first -> fields.putArray(name).add(first).add(value);
                }
            }
        }
        // Slack's interactions and GitHub's forms wrap their JSON in this one field.
        var payload = fields.size() == 1 ? json(fields.path("payload").asText()) : NullNode.getInstance();
        return payload.isNull() ? fields : payload;
    }
}
