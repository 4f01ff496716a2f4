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

    private SubPrefixes() {}

    /** Refuses (KON-1203) issuers whose customers could be confused with each other, or with those that a store already has. */
    public static void check(List<Issuer> issuers, KeyRing ring) {
        var known = ring;
        for (var issuer : issuers) {
            known = claim(issuer, known);
        }
    }

    /** Returns the ring with an issuer's prefix. Refused like {@link #check}. */
    static KeyRing claim(Issuer issuer, KeyRing ring) {
        var own = issuer.subPrefix();
        if (!PREFIX.matcher(own).matches()) {
            throw refusal(issuer, "; expected a word and a colon, such as \"apple:\"");
        }
        ring.issuers().forEach((prefix, accounts) -> {
            if (!prefix.equals(own) && accounts.equals(issuer.accounts())) {
                throw refusal(
                        issuer,
                        ", but the customers of " + accounts + " have " + described(prefix)
                                + ", and would not find their rows; "
                                + (prefix.isEmpty() ? "remove sub-prefix" : "use that one"));
            }
        });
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
