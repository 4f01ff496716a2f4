package kontor.ingress.access;

import java.util.List;
import java.util.regex.Pattern;
import kontor.ingress.access.AccessSettings.Issuer;
import kontor.kernel.access.KeyRing;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;

/**
 * Gives each provider of customers' accounts one prefix for the claim {@code sub}, which is unique only within its issuer. Rows keep the
 * prefix, so the key ring records it for all nodes and for later configurations.
 */
@ApiStatus.Internal
public final class SubPrefixes {
    /** With its only colon at the end, no prefix begins with another. */
    private static final Pattern PREFIX = Pattern.compile("([\\w.-]+:)?");

    /** Under this key, which is no prefix, the ring records that the issuer without a prefix has a customer such as {@code a:1}. */
    private static final String LOOKALIKES = ":";

    /** A prefix that begins with this character is reserved before its first use, so no row can hold it yet. */
    private static final String RESERVED = "_";

    private SubPrefixes() {}

    /** Returns the beginning of a {@code sub} that could be a prefix; empty if it has none. */
    static String beginning(String sub) {
        var beginning = sub.substring(0, sub.indexOf(':') + 1);
        return PREFIX.matcher(beginning).matches() ? beginning : "";
    }

    /** Whether the beginning of a {@code sub} belongs to another issuer than the one without a prefix. */
    static boolean isTaken(String beginning, List<Issuer> issuers, KeyRing ring) {
        return beginning.startsWith(RESERVED)
                || ring.issuers().containsKey(beginning)
                || issuers.stream().map(Issuer::subPrefix).anyMatch(beginning::equals);
    }

    static boolean hasLookalikes(KeyRing ring) {
        return ring.issuers().containsKey(LOOKALIKES);
    }

    /** Returns the ring in which only the configured prefixes and the reserved ones can still be used. */
    static KeyRing withLookalikes(Issuer owner, List<Issuer> issuers, KeyRing ring) {
        return claimAll(issuers, ring).withIssuer(LOOKALIKES, owner.accounts());
    }

    /** Refuses (KON-1203) issuers whose customers could be confused with each other, or with those that a store already has. */
    public static void check(List<Issuer> issuers, KeyRing ring) {
        var _ = claimAll(issuers, ring);
    }

    private static KeyRing claimAll(List<Issuer> issuers, KeyRing ring) {
        var known = ring;
        for (var issuer : issuers) {
            known = claim(issuer, known);
        }
        return known;
    }

    /** Returns the ring with an issuer's prefix. Refused like {@link #check}. */
    static KeyRing claim(Issuer issuer, KeyRing ring) {
        var own = issuer.subPrefix();
        if (!PREFIX.matcher(own).matches()) {
            throw refusal(issuer, "; expected a word and a colon, such as \"apple:\"");
        }
        ring.issuers().forEach((prefix, accounts) -> {
            if (!prefix.equals(own) && !prefix.equals(LOOKALIKES) && accounts.equals(issuer.accounts())) {
                throw refusal(
                        issuer,
                        ", but the customers of " + accounts + " have " + described(prefix)
                                + ", and would not find their rows; "
                                + (prefix.isEmpty() ? "remove sub-prefix" : "use that one"));
            }
        });
        if (hasLookalikes(ring) && !ring.issuers().containsKey(own) && !own.startsWith(RESERVED)) {
            throw refusal(
                    issuer,
                    ", but some customers of " + ring.issuers().get(LOOKALIKES)
                            + " have a sub with a colon, which may begin in the same way; use the reserved prefix \""
                            + RESERVED + own + "\"");
        }
        var owner = ring.issuers().getOrDefault(own, issuer.accounts());
        if (!owner.equals(issuer.accounts())) {
            throw refusal(
                    issuer,
                    ", like the customers of " + owner
                            + ", so two people with the same sub would see each other's rows; "
                            + remedy(issuer, owner));
        }
        return ring.withIssuer(own, owner);
    }

    private static String remedy(Issuer issuer, String owner) {
        var setting = "same-accounts-as = \"" + owner + "\"";
        return issuer.accounts().equals(issuer.tokens().issuer())
                ? "give the newer issuer a sub-prefix of its own, such as \"partner:\", or set " + setting
                        + " if both give each person the same sub"
                : "it names " + issuer.accounts() + " as having the same accounts, but that must be exactly " + setting;
    }

    private static String described(String prefix) {
        return prefix.isEmpty() ? "no sub-prefix" : "the sub-prefix \"" + prefix + "\"";
    }

    private static KontorException refusal(Issuer issuer, String problem) {
        return new KontorException(
                Code.INVALID_JWT_SETTINGS,
                "http.issuers." + issuer.name() + " has " + described(issuer.subPrefix()) + problem);
    }
}
