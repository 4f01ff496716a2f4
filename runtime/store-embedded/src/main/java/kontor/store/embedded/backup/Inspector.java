package kontor.store.embedded.backup;

import java.util.List;
import kontor.store.embedded.backup.BackupHealth.Job;
import kontor.store.spi.Mirror;

/**
 * Looks for lost items that no head names: the claim, the persons' keys and the files. The backup counts as failing until they are sent
 * again. One thread calls {@link #run}.
 */
final class Inspector {
    private final Catalog catalog;
    private final List<Mirror> mirrors;
    private final BackupHealth health;
    private final Runnable keepSoon;
    private final long period;
    private long due;
    private boolean isRepairing;

    Inspector(BackupPlan plan, Catalog catalog, BackupHealth health, Runnable keepSoon) {
        this.catalog = catalog;
        this.mirrors = plan.target().mirrors();
        this.health = health;
        this.keepSoon = keepSoon;
        this.period = plan.upkeep().toNanos();
        this.due = System.nanoTime() + period;
    }

    /** Checks the claim, and the mirrors if they are due. */
    void run(Head head) {
        // The shipper looks less often when idle, and a head that was on its way hides an emptied place from it.
        var claim = Catalog.claimName(head.writer().number());
        var isClaimed = catalog.place().read(claim).isPresent();
        if (!isClaimed) {
            lost(claim);
        }
        if (System.nanoTime() - due >= 0 && isWrittenBy(head)) {
            if (!isClaimed) {
                catalog.claim(head);
            }
            inspectMirrors();
        }
        if (!isRepairing) {
            health.succeeded(Job.INSPECTION);
        }
    }

    private void inspectMirrors() {
        for (var mirror : mirrors) {
            mirror.findLoss().ifPresent(this::lost);
        }
        if (isRepairing) {
            // The next round stays due, since the deleting may not have ended.
            mirrors.forEach(Mirror::flush);
            isRepairing = false;
        } else {
            due = System.nanoTime() + period;
        }
    }

    private boolean isWrittenBy(Head head) {
        return !catalog.isSucceeded(head.writer())
                && catalog.intact(Catalog.headName(head.timeline().number()))
                        .filter(found -> found.writer().equals(head.writer()))
                        .isPresent();
    }

    // Items are seldom lost alone.
    private void lost(String item) {
        health.failed(Job.INSPECTION, new Damage(item, "is missing or cut, and is sent again"));
        isRepairing = true;
        due = System.nanoTime();
        mirrors.forEach(Mirror::doubt);
        keepSoon.run();
    }
}
