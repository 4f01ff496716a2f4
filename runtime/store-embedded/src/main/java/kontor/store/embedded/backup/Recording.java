package kontor.store.embedded.backup;

import java.util.ArrayList;
import java.util.List;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * A timeline as a reader finds it.
 *
 * @param head its head; or the claim that began it, with the bases that are there, if the head is damaged
 * @param headless the damage of the head, which leaves the end unknown
 */
record Recording(Head head, @Nullable Damage headless) {
    /** Returns the retained timelines, newest first. Refused with KON-3722 if the place has no backup. */
    static List<Recording> all(Catalog catalog) {
        var standing = catalog.standing();
        if (standing == null) {
            throw new KontorException(
                    Code.NO_BACKUP,
                    "there is no backup in " + catalog.place().address()
                            + "; name the backup destination that the node had as backup.to");
        }
        var all = new ArrayList<Recording>();
        long floor = Math.max(1, standing.head().retained().floor());
        for (long number = standing.head().timeline().number(); number >= floor; ) {
            try {
                all.add(read(catalog, number));
            } catch (Damage e) {
                // A timeline needs nothing of those before it.
                if (all.isEmpty()) {
                    throw e;
                }
                break;
            }
            number = all.getLast().timeline().previous();
        }
        return all;
    }

    private static Recording read(Catalog catalog, long number) {
        try {
            return new Recording(catalog.read(Catalog.headName(number)), null);
        } catch (Damage damage) {
            var claim = catalog.intact(Catalog.claimName(number)).orElseThrow(() -> damage);
            var found =
                    new Head.Retained(catalog.bases(number), claim.retained().floor());
            // A writer can die between its claim and its first head.
            var isEmpty = found.bases().isEmpty() && catalog.log(number).isEmpty();
            return new Recording(claim.with(claim.end(), found, claim.written(), false), isEmpty ? null : damage);
        }
    }

    Head.Timeline timeline() {
        return head.timeline();
    }

    List<Head.Base> bases() {
        return head.retained().bases();
    }
}
