package kontor.node.release;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import kontor.kernel.model.Model;
import kontor.node.Businesses;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;

/** Loads the model that a store's rows were written with, for commands that inspect them unchanged. */
public final class DeployedModel {
    private DeployedModel() {}

    /**
     * Returns the model of the store's newest release.
     *
     * @param scratch a folder for the release's jars
     * @param otherwise the businesses to use if the store has no jars
     */
    public static Model of(JournalStore store, Path scratch, Supplier<Businesses> otherwise) {
        var releases = new ReleaseStore(store.plain());
        var catalog = releases.read().catalog();
        var newest = catalog.newest().filter(release -> !release.jars().isEmpty());
        var businesses = newest.map(
                        release -> Businesses.loadCopies(new ReleaseLoader(releases, scratch).jars(release.id())))
                .orElseGet(otherwise);
        var candidate = new Candidate(businesses, businesses.code());
        return releases.model(candidate.id, candidate.code, catalog);
    }

    /** Whether the businesses of the store's newest release have a noun of their own with this name. */
    public static boolean declares(JournalStore store, String noun) {
        var releases = new ReleaseStore(store.plain());
        return releases.read()
                .catalog()
                .newest()
                .filter(release -> releases.manifest(release.id()).nouns().containsKey(noun))
                .isPresent();
    }

    /** Whether a refusal of {@link #of} is about the businesses, rather than about the store. */
    public static boolean cannotBeLoaded(KontorException refusal) {
        return Code.Area.BUSINESS.has(refusal.code())
                || Code.BUSINESS_NOT_LOADED.is(refusal.code())
                || Code.RELEASE_NOT_LOADED.is(refusal.code());
    }

    /** Returns a function that loads the earlier releases of a store by their ids. */
    public static Function<String, Optional<Model>> earlier(JournalStore store, Path scratch, Model newest) {
        var loader = new ReleaseLoader(new ReleaseStore(store.plain()), scratch);
        return id -> loader.modelIfKept(id, newest);
    }
}
