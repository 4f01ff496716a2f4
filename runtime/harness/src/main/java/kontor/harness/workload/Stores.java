package kontor.harness.workload;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import kontor.harness.contender.Build;
import kontor.harness.contender.Cassandra;
import kontor.harness.contender.Kontor;
import kontor.harness.contender.PostgresStore;
import kontor.harness.contender.StoreServer;
import kontor.harness.report.Text;
import kontor.harness.workload.Options.Store;

/** The servers of the stores that a workload uses. Each starts when it is first needed, and closing deletes its data. */
final class Stores implements AutoCloseable {
    private final Session session;
    private final Map<Store, StoreServer> servers = new EnumMap<>(Store.class);
    private final Map<Store, Path> folders = new EnumMap<>(Store.class);

    Stores(Session session) {
        this.session = session;
    }

    /** Starts each build on each store that was asked for: as one node, or as a cluster of each size, the largest first. */
    List<Kontor> start(Lineup lineup, List<Path> businesses) {
        var started = new ArrayList<Kontor>();
        for (var store : session.options.stores()) {
            var sizes = session.options.nodes.stream()
                    .distinct()
                    .sorted(Comparator.reverseOrder())
                    .toList();
            for (var build : sizes.isEmpty() ? session.builds() : session.buildsWithLimitedHeap()) {
                if (store == Store.EMBEDDED) {
                    started.add(lineup.node(build, businesses, folder(store).resolve(build.name())));
                } else if (sizes.isEmpty()) {
                    started.add(cluster(lineup, store, build, 1, businesses));
                } else {
                    sizes.forEach(size -> started.add(cluster(
                            lineup,
                            store,
                            build.named(build.name() + ", " + Text.count(size, "node")),
                            size,
                            businesses)));
                }
            }
        }
        return started;
    }

    /** Measures a cluster of each build and size on each shared store, one at a time. */
    void withEachCluster(List<Build> builds, List<Integer> sizes, List<Path> businesses, Consumer<Kontor> measurement) {
        for (var store : session.options.sharedStores()) {
            for (int size : sizes) {
                for (var build : builds) {
                    try (var lineup = new Lineup(session)) {
                        measurement.accept(cluster(lineup, store, build, size, businesses));
                    }
                }
            }
        }
    }

    private Kontor cluster(Lineup lineup, Store store, Build build, int nodes, List<Path> businesses) {
        var name = session.options.stores().size() == 1 && session.options.peers.isEmpty()
                ? build.name()
                : build.name() + " on " + store;
        return lineup.cluster(servers.computeIfAbsent(store, this::start), build.named(name), nodes, businesses);
    }

    private StoreServer start(Store store) {
        session.report.progress("starting " + store);
        var server = store == Store.POSTGRES
                ? new PostgresStore(folder(store), session.options.route())
                : new Cassandra(session.sources, folder(store));
        session.report.settings("store " + store, server.settings());
        return server;
    }

    /** The folder with all that a store keeps, its log included. */
    Path folder(Store store) {
        return folders.computeIfAbsent(store, _ -> session.scratch.folder(store + "-store"));
    }

    @Override
    public void close() {
        servers.values().forEach(StoreServer::close);
        folders.values().forEach(session.scratch::discard);
    }
}
