package kontor.node.release;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kontor.kernel.lint.BusinessCode;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Model;
import kontor.kernel.release.ChangeCheck;
import kontor.kernel.release.DataCheck;
import kontor.kernel.release.Inventory;
import kontor.kernel.release.Manifest;
import kontor.kernel.run.DryRun;
import kontor.kernel.run.OpenRun;
import kontor.node.Businesses;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;

/** Businesses that are to be checked or deployed. */
public final class Candidate {
    private static final int ID_LENGTH = 12;
    private static final long REPLAY_SECONDS = 20;

    final Businesses businesses;
    final BusinessCode code;
    final List<JarContent> jars;
    final String id;

    /** Reads businesses. Refused with KON-1033 or KON-11xx. */
    public Candidate(Businesses businesses) {
        this.businesses = businesses;
        this.code = businesses.code();
        this.jars = businesses.jars().stream().map(JarContent::new).toList();
        var content = jars.isEmpty()
                ? Wire.write(Manifest.of(code), Manifest.class)
                : jars.stream()
                        .map(jar -> jar.hash)
                        .collect(Collectors.joining())
                        .getBytes(StandardCharsets.US_ASCII);
        this.id = JarContent.hash(content).substring(0, ID_LENGTH);
    }

    public BusinessCode code() {
        return code;
    }

    /** Checks what a deployment would do, replaying at most this many runs of each rule. */
    public ChangeCheck check(Inventory store, long maxRuns, Consumer<String> progress) {
        return new ChangeCheck(id, code, store, maxRuns, Candidate::replay, progress);
    }

    private static Optional<String> replay(Model model, OpenRun open) {
        try {
            return DryRun.obstacle(model, open, Thread::startVirtualThread)
                    .orTimeout(REPLAY_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            throw new KontorException(
                    Code.ENDLESS_REPLAY,
                    "the replay of run " + open.run().id() + " with the new code of "
                            + open.run().rule() + " came to no result within " + REPLAY_SECONDS + " s (" + e.getCause()
                            + "); look for a loop without steps",
                    e);
        }
    }

    /**
     * Returns the model that a deployment would have, for commands that work on tables. Refused, like the deployment,
     * with KON-1115 or KON-1119.
     */
    public Model modelIn(JournalStore store) {
        var releases = new ReleaseStore(store.plain());
        var model = releases.model(id, code, releases.read().catalog());
        new DataCheck(model, new StoreInventory(store, releases, false), _ -> {}).refuseUnreadable();
        return model;
    }
}
