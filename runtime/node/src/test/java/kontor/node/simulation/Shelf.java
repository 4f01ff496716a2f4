package kontor.node.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import kontor.kernel.lint.BusinessCode;
import kontor.kernel.model.Deployment;
import kontor.kernel.model.Lineage;
import kontor.kernel.model.Model;
import kontor.kernel.model.Timeline;
import kontor.kernel.port.Store.Page;
import kontor.kernel.release.Catalog;
import kontor.kernel.release.Inventory;
import kontor.kernel.release.Manifest;
import kontor.kernel.run.OpenRun;
import org.jspecify.annotations.Nullable;

/**
 * The releases and restores that a store has had. A node keeps them in the store, but it knows a release by its jars, which drawn
 * releases share, and marks a restore by chance.
 */
record Shelf(Catalog catalog, Map<String, BusinessCode> codes, Timeline timeline) {
    static final Shelf EMPTY = new Shelf(Catalog.EMPTY, Map.of(), new Timeline(Site.START, List.of()));

    /** A node, too, computes the manifest of a release once. */
    private static final Map<BusinessCode, Manifest> MANIFESTS = Collections.synchronizedMap(new WeakHashMap<>());

    private static final List<Catalog.Jar> JARS = List.of(new Catalog.Jar("club.jar", "", 0, 0));

    /** Returns the model of a release's code in this store. */
    Model model(String id, BusinessCode code) {
        return code.model().in(catalog.deploymentOf(id, this::manifest).on(timeline));
    }

    /** Returns the model of a release, with the names that were known at its deployment. */
    Model kept(Catalog.Release release) {
        return code(release.id()).model().in(new Deployment(release.id(), 0, release.lineage(), Map.of(), Set.of()));
    }

    Shelf with(String id, BusinessCode code, Instant at) {
        var all = new HashMap<>(codes);
        all.put(id, code);
        var release = new Catalog.Release(id, 0, JARS, Lineage.NONE, at, null)
                .deployed(model(id, code).lineage(), at);
        return new Shelf(catalog.with(release, List.of()), all, timeline);
    }

    Shelf after(Timeline.Restore restore) {
        return new Shelf(catalog, codes, timeline.after(restore));
    }

    private BusinessCode code(String id) {
        return Objects.requireNonNull(codes.get(id));
    }

    private Manifest manifest(String id) {
        return MANIFESTS.computeIfAbsent(code(id), Manifest::of);
    }

    /** Returns the inventory of a store, with these releases in it. */
    Inventory in(Inventory store) {
        return new Stock(this, store);
    }

    private record Stock(Shelf shelf, Inventory store) implements Inventory {
        @Override
        public Catalog catalog() {
            return shelf.catalog();
        }

        @Override
        public Manifest manifest(String release) {
            return shelf.manifest(release);
        }

        @Override
        public boolean isLive() {
            return store.isLive();
        }

        @Override
        public Map<String, Long> openRuns() {
            return store.openRuns();
        }

        @Override
        public Page<OpenRun> runs(String rule, @Nullable String cursor) {
            return store.runs(rule, cursor);
        }

        @Override
        public Stream<OpenRun> failed(String rule) {
            return store.failed(rule);
        }

        @Override
        public List<String> nouns() {
            return store.nouns();
        }

        @Override
        public Page<JsonNode> rows(String noun, @Nullable String cursor) {
            return store.rows(noun, cursor);
        }
    }
}
