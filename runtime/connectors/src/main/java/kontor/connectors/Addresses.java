package kontor.connectors;

import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.io.UnsupportedEncodingException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses mail addresses as people write them into the form that a mail server accepts. */
final class Addresses {
    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}\\p{Cc}]+");
    // Invisible characters that get copied from web pages and address books: byte order marks and text direction marks.
    private static final Pattern INVISIBLE =
            Pattern.compile("[\\u200B\\u200E\\u200F\\u202A-\\u202E\\u2060\\u2066-\\u2069\\uFEFF]");
    // An unquoted name with a comma, as in: Lovelace, Ada <ada@example.com>
    private static final Pattern NAME_WITH_COMMA = Pattern.compile("([^@<>\"]*[,;:][^@<>\"]*)<([^<>]+)>");

    private Addresses() {}

    /** Parses a text that must contain exactly one address. */
    static InternetAddress one(String text) throws AddressException {
        var all = all(text);
        if (all.size() > 1) {
            throw new AddressException("these are " + all.size() + " addresses");
        }
        return all.getFirst();
    }

    /** Parses comma-separated addresses. */
    static List<InternetAddress> all(String text) throws AddressException {
        var clean = Normalizer.normalize(
                SPACES.matcher(INVISIBLE.matcher(text).replaceAll("")).replaceAll(" "), Normalizer.Form.NFC);
        var all = new ArrayList<InternetAddress>();
        for (var address : parsed(clean.strip())) {
            var fit = fit(address);
            if (!all.contains(fit)) {
                all.add(fit);
            }
        }
        if (all.isEmpty()) {
            throw new AddressException("there is none");
        }
        return all;
    }

    private static InternetAddress[] parsed(String text) throws AddressException {
        var named = NAME_WITH_COMMA.matcher(text);
        return named.matches()
                ? new InternetAddress[] {
                    named(named.group(2).strip(), named.group(1).strip())
                }
                : InternetAddress.parseHeader(text, false);
    }

    private static InternetAddress fit(InternetAddress given) throws AddressException {
        var address = given.getAddress();
        var at = address.lastIndexOf('@');
        if (at < 1 || address.startsWith("@") || given.isGroup()) {
            throw new AddressException(given.isGroup() ? "it is a group" : "there is nothing before an @");
        }
        var domain = address.substring(at + 1);
        try {
            var fit = named(address.substring(0, at + 1) + Domains.toAscii(domain), given.getPersonal());
            fit.validate();
            return fit;
        } catch (IllegalArgumentException e) {
            throw new AddressException(e.getMessage());
        }
    }

    private static InternetAddress named(String address, @Nullable String name) {
        try {
            return new InternetAddress(address, name, StandardCharsets.UTF_8.name());
        } catch (UnsupportedEncodingException e) {
            throw new IllegalStateException("every JDK has UTF-8", e);
        }
    }

    /** Whether the address requires SMTPUTF8: a domain can be converted to ASCII, but a local part cannot. */
    static boolean needsUtf8(InternetAddress address) {
        return !Domains.isAscii(address.getAddress());
    }
}
