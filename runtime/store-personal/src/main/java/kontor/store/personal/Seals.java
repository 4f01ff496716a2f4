package kontor.store.personal;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.crypto.tink.Aead;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;
import kontor.kernel.model.Json;
import kontor.kernel.personal.Erasure;
import kontor.kernel.personal.Quotations;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a personal value, called sealed: the text {@code $personal:FOLDER:KEY,KEY:BASE64}. The value's JSON is encrypted
 * with each key in turn, so destroying any of the keys erases it. The folder's random id keeps a caller's text from being mistaken for a
 * sealed value.
 */
final class Seals {
    private static final Pattern NAME = Pattern.compile("[0-9a-f]{32}");

    /** Larger values are compressed: Base64 adds a third, which would push a value near the limit of a write over it. */
    private static final int COMPRESSED_FROM = 16 * 1024;

    /** The first byte of zlib's format. No JSON begins with it. */
    private static final byte ZLIB = 0x78;

    /** The member that tells a quotation from any other sealed value. */
    private static final String QUOTED = "$quoted";

    private final KeyCache keys;
    private final String prefix;
    private final Pattern inText;

    Seals(KeyCache keys, String folder) {
        this.keys = keys;
        this.prefix = "$personal:" + folder + ":";
        this.inText = Pattern.compile(Pattern.quote(prefix) + "[0-9a-f,]++:[A-Za-z0-9+/]++");
    }

    KeyCache keys() {
        return keys;
    }

    static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    boolean isSealed(@Nullable String text) {
        return text != null && text.startsWith(prefix);
    }

    /** Encrypts a value with these keys. Returns it unchanged if it is null or there are no keys. */
    JsonNode seal(Collection<String> names, JsonNode value) {
        return names.isEmpty() || value.isNull() ? value : Json.of(sealed(names, value));
    }

    String seal(Collection<String> names, String text) {
        return names.isEmpty() ? text : sealed(names, Json.of(text));
    }

    // If one of the keys is destroyed, only their names are stored.
    private String sealed(Collection<String> names, JsonNode value) {
        var sorted = List.copyOf(new TreeSet<>(names));
        var head = prefix + String.join(",", sorted) + ":";
        var all = all(sorted, keys::forWriting);
        if (all == null) {
            return head;
        }
        try {
            var bytes = Json.bytes(value);
            bytes = bytes.length < COMPRESSED_FROM ? bytes : deflated(bytes);
            for (int i = 0; i < all.size(); i++) {
                bytes = all.get(i).encrypt(bytes, sorted.get(i).getBytes(StandardCharsets.US_ASCII));
            }
            return head + Base64.getEncoder().withoutPadding().encodeToString(bytes);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM encrypts any bytes", e);
        }
    }

    /** Encrypts a text as one of the {@link Quotations}. Rules can read those, so they omit the folder's id. */
    String quote(Collection<String> names, String text) {
        return names.isEmpty()
                ? text
                : Quotations.of(sealed(names, Json.object().put(QUOTED, text)).substring(prefix.length()));
    }

    /** Decrypts the quotations in a text. Anybody can write something that looks like one: that stays as it is. */
    String unquote(String text) {
        return Quotations.replace(text, content -> {
            try {
                var opened = open(prefix + content);
                return opened == null ? Erasure.TEXT : opened.path(QUOTED).asText(Quotations.of(content));
            } catch (KontorException e) {
                return Quotations.of(content);
            }
        });
    }

    private static byte[] deflated(byte[] bytes) {
        try (var in = new DeflaterInputStream(new ByteArrayInputStream(bytes))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Decrypts a value, or returns null if it is erased. Refused with KON-3604 if it cannot be decrypted. */
    @Nullable
    JsonNode open(String sealed) {
        var names = names(sealed);
        var all = all(names, keys::forReading);
        if (all == null) {
            return null;
        }
        try {
            var bytes = Base64.getDecoder().decode(sealed.substring(sealed.lastIndexOf(':') + 1));
            for (int i = all.size() - 1; i >= 0; i--) {
                bytes = all.get(i).decrypt(bytes, names.get(i).getBytes(StandardCharsets.US_ASCII));
            }
            try (var in = bytes[0] == ZLIB
                    ? new InflaterInputStream(new ByteArrayInputStream(bytes))
                    : new ByteArrayInputStream(bytes)) {
                return Json.parseOwn(in.readAllBytes());
            }
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw damaged();
        }
    }

    /** Returns the keys, or null if one of them is destroyed. */
    private static @Nullable List<Aead> all(List<String> names, Function<String, @Nullable Aead> source) {
        var all = new ArrayList<Aead>();
        for (var name : names) {
            var key = source.apply(name);
            if (key == null) {
                return null;
            }
            all.add(key);
        }
        return all;
    }

    /** Returns the names of a sealed text's keys. */
    List<String> names(String sealed) {
        int end = sealed.indexOf(':', prefix.length());
        var names = List.of(sealed.substring(prefix.length(), Math.max(end, prefix.length()))
                .split(",", -1));
        if (!names.stream().allMatch(Seals::isName)) {
            throw damaged();
        }
        return names;
    }

    /** Returns the names of the keys of all sealed values in a JSON tree. */
    Set<String> namesIn(@Nullable JsonNode stored) {
        var names = new TreeSet<String>();
        if (stored != null) {
            collect(stored, names);
        }
        return names;
    }

    /** Returns the sealed values in a JSON text. */
    List<String> within(String json) {
        return inText.matcher(json).results().map(MatchResult::group).toList();
    }

    private void collect(JsonNode stored, Set<String> names) {
        if (isSealed(stored.textValue())) {
            names.addAll(names(stored.textValue()));
        }
        stored.forEach(part -> collect(part, names));
    }

    private static KontorException damaged() {
        return new KontorException(
                Code.PERSON_KEY_MISSING,
                "a personal value cannot be decrypted: it was altered, or its key was replaced. ./kontor verify names an altered"
                        + " history; restore the store or the key folder");
    }
}
