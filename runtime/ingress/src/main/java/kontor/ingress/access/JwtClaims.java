package kontor.ingress.access;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The claims of a verified token. A name with dots is looked up as it is, and then as a path, such as
 * {@code realm_access.roles}.
 */
record JwtClaims(Map<String, Object> values) {
    private static final int MAX_NAME_LENGTH = 255;

    /** Whether a text can name a caller in histories and logs. */
    static boolean isName(String text) {
        return !text.isBlank()
                && text.length() <= MAX_NAME_LENGTH
                && text.chars().noneMatch(Character::isISOControl);
    }

    private @Nullable Object value(String name) {
        if (values.containsKey(name)) {
            return values.get(name);
        }
        Object found = values;
        for (var part : name.split("\\.", -1)) {
            found = found instanceof Map<?, ?> map ? map.get(part) : null;
        }
        return found;
    }

    boolean has(String name) {
        return value(name) != null;
    }

    /** Whether a claim is true; some providers write that as a string. */
    boolean isTrue(String name) {
        return "true".equalsIgnoreCase(text(name));
    }

    /** Whether the issuer says that it has not verified a claim, as {@code email_verified} does for {@code email}. */
    boolean isDisowned(String name) {
        return has(name + "_verified") && !isTrue(name + "_verified");
    }

    /** Entra ID has no {@code email_verified}, but a claim that the owner of the address's domain vouches for it. */
    boolean hasVerifiedAddress() {
        return isTrue(has("email_verified") ? "email_verified" : "xms_edov");
    }

    /** Returns a string or boolean claim as text; null for any other. */
    @Nullable
    String text(String name) {
        var value = value(name);
        return value instanceof String || value instanceof Boolean ? value.toString() : null;
    }

    /** Returns the strings of a list claim, or a string claim as a list of one. */
    List<String> texts(String name) {
        return switch (value(name)) {
            case List<?> list ->
                list.stream()
                        .filter(String.class::isInstance)
                        .map(String.class::cast)
                        .toList();
            case String text -> List.of(text);
            case null, default -> List.of();
        };
    }

    /** Like {@link #texts}, but splits a string at spaces, as OAuth writes {@code scope}. */
    List<String> words(String name) {
        return value(name) instanceof String text ? List.of(text.strip().split("\\s+", -1)) : texts(name);
    }

    /** Returns the named claims for policies. Whole numbers become texts, and a claim that the issuer has not verified is left out. */
    Map<String, List<String>> forPolicies(Collection<String> names) {
        return forPolicies(names, hasVerifiedAddress());
    }

    /** Like {@link #forPolicies(Collection)}. People enter any mail address, so that claim counts only if it is vouched for. */
    Map<String, List<String>> forPolicies(Collection<String> names, boolean isAddressVouchedFor) {
        var claims = new TreeMap<String, List<String>>();
        for (var name : names) {
            var value = value(name);
            var texts = (value instanceof List<?> list ? list.stream() : Stream.ofNullable(value))
                    .filter(one -> one instanceof String || one instanceof Long || one instanceof Integer)
                    .map(String::valueOf)
                    .toList();
            if (!texts.isEmpty() && !isDisowned(name) && (isAddressVouchedFor || !name.equals(Identity.EMAIL))) {
                claims.put(name, texts);
            }
        }
        return claims;
    }
}
