package kontor.pekko.cluster;

import java.math.BigInteger;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.apache.pekko.util.Version;

/** Reads and orders the values of {@code cluster.app-version}. */
public final class AppVersions {
    /** A number after a dash or a plus counts commits or builds, as in the output of {@code git describe}. */
    private static final Pattern NUMBERED = Pattern.compile("(\\d+(?:[-+.]\\d+)*)([-+.].*|)");

    private static final Pattern COMMIT = Pattern.compile("[-+.]g?(?=\\d*[a-f])[0-9a-f]{7,}");
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final Pattern SUFFIX = Pattern.compile("(?<=\\d)[-+][\\w.+-]*$");

    private AppVersions() {}

    /** Returns a version without the {@code v} of a tag, and without dots in its suffix. Refused with KON-1204 if Pekko could not compare it. */
    public static String read(String given) {
        var version = SUFFIX.matcher(given.strip().replaceFirst("^[vV](?=\\d)", ""))
                .replaceFirst(suffix -> suffix.group().replace('.', '-'));
        try {
            // Pekko parses a version when it is first used.
            var _ = new Version(version).hashCode();
            return version;
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new KontorException(
                    Code.INVALID_CLUSTER_SETTINGS,
                    "KONTOR_APP_VERSION or cluster.app-version is '" + given
                            + "'; expected up to three numbers and an optional suffix, such as 57, v1.4.2 or 1.4.2-rc1",
                    e);
        }
    }

    /** Whether a version can be older or newer than another, unlike a word or the hash of a commit. */
    public static boolean isOrdered(String version) {
        return NUMBERED.matcher(version).matches();
    }

    /** Pekko's own order is of no use here: it sorts hashes by the alphabet, and finds 2.0.0 and 2.0.0-rc1 each lower than the other. */
    static boolean isLower(String one, String other) {
        var first = NUMBERED.matcher(COMMIT.matcher(one).replaceAll(""));
        var second = NUMBERED.matcher(COMMIT.matcher(other).replaceAll(""));
        return first.matches() && second.matches() && sortable(first).compareTo(sortable(second)) < 0;
    }

    // The blank sorts before a further number, and the tilde after any suffix.
    private static String sortable(MatchResult version) {
        var numbers = version.group(1).replaceAll("[-+]", ".").replaceFirst("(\\.0+)+$", "");
        var text = numbers + " " + (version.group(2).isEmpty() ? "~" : version.group(2));
        return NUMBER.matcher(text)
                .replaceAll(digits -> String.format(Locale.ROOT, "%020d", new BigInteger(digits.group())));
    }
}
