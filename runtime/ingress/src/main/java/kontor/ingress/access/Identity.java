package kontor.ingress.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import kontor.kernel.access.Roles;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a person, as far as the provider vouches for it. People choose their own user name and enter any mail address, so only a
 * verified address and the provider's own ids establish it (OpenID Connect Core, 5.7).
 */
record Identity(OidcSettings.Claims names, JwtClaims claims) {
    static final String EMAIL = "email";
    static final String VERIFIED = "email_verified";

    /** The subject, and the id that Entra ID gives a person in all applications. */
    private static final List<String> IDS = List.of("oid", "sub");
    /** The standard claims in which people write what they like, and the same as others. */
    private static final Set<String> FREE_TEXT = Set.of("name", "given_name", "family_name", "middle_name", "nickname");
    /** Cannot pass for an address, or for another user name. */
    private static final Pattern USER_NAME = Pattern.compile("[\\w.+-]+");

    /** Whether the values of a claim with this name may be vouched for, without a setting. */
    static boolean isVouchable(String claim) {
        return claim.equals(EMAIL) || IDS.contains(claim);
    }

    private @Nullable String text(String claim) {
        var text = claims.text(claim);
        return text != null && JwtClaims.isName(text) ? text : null;
    }

    private @Nullable String address() {
        return claims.isTrue(VERIFIED) ? text(EMAIL) : null;
    }

    /** Returns the value of the name claim, if that is vouched for. */
    private @Nullable String vouchedName() {
        var name = text(names.name());
        if (names.isNameTrusted() || IDS.contains(names.name())) {
            return claims.isDisowned(names.name()) ? null : name;
        }
        var address = address();
        return name != null && address != null && Roles.isSame(name, address) ? name : null;
    }

    /** Whether an entry of a role's {@code people} means this person. */
    boolean is(String entry) {
        var address = address();
        var name = vouchedName();
        // Subjects differ by case. An entry that is an address means one that is verified, unless the settings choose
        // the subject.
        var isSubject = entry.equals(text("sub"))
                && (!entry.contains("@") || names.name().equals("sub"));
        var oid = text("oid");
        return isSubject
                || (oid != null && !entry.contains("@") && Roles.isSame(entry, oid))
                || (address != null && Roles.isSame(entry, address))
                || (name != null && !names.name().equals("sub") && Roles.isSame(entry, name));
    }

    /** Returns the name in histories. No stored key has an @ or a colon in its name, so it cannot be mistaken for one. */
    String name() {
        var vouched = vouchedName();
        var given = text(names.name());
        if (vouched == null && given != null && isUserName(given)) {
            return "user:" + given;
        }
        var name = vouched == null ? address() : vouched;
        if (name == null || name.codePoints().anyMatch(one -> Character.getType(one) == Character.FORMAT)) {
            return id();
        }
        return name.contains("@") && !name.contains(":") ? name : "user:" + name;
    }

    private boolean isUserName(String name) {
        return !names.name().equals(EMAIL)
                && !FREE_TEXT.contains(names.name())
                && USER_NAME.matcher(name).matches();
    }

    private String id() {
        var claim = text("oid") == null ? "sub" : "oid";
        return claim + ":" + text(claim);
    }

    /** Returns what may keep the person from a role that an administrator has meant for them. */
    List<String> hindrances() {
        var found = new ArrayList<String>();
        if (text(EMAIL) != null && address() == null && vouchedName() == null) {
            found.add(
                    "the provider does not say that the address is verified (email_verified), so people does not match it");
        }
        if (!isVouchable(names.name()) && vouchedName() == null) {
            found.add("people does not match the claim '" + names.name() + "' without http.oidc.trust-name-claim");
        }
        if (!claims.has(names.groups()) && claims.has("_claim_names." + names.groups())) {
            found.add("the provider has left the groups out because there are too many, so assign a role there");
        }
        if (!names.roles().isEmpty() && !claims.has(names.roles())) {
            found.add("neither the ID token nor the user info has the claim '" + names.roles() + "'");
        }
        found.add("the person's " + id().replaceFirst(":", " is "));
        return found;
    }
}
