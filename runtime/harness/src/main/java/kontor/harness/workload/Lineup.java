package kontor.harness.workload;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kontor.harness.contender.Build;
import kontor.harness.contender.Contender;
import kontor.harness.contender.Kontor;
import kontor.harness.contender.Node;
import kontor.harness.contender.Postgres;
import kontor.harness.contender.Restate;
import kontor.harness.contender.StoreServer;
import kontor.harness.contender.Temporal;
import kontor.harness.report.Text;
import kontor.harness.system.Folders;

/** The contenders that run at the same time. Closing it stops them, and deletes the data that they began without. */
final class Lineup implements AutoCloseable {
    private final Session session;
    private final List<Contender> contenders = new ArrayList<>();
    private final List<Path> folders = new ArrayList<>();
    private boolean takesOrders;

    Lineup(Session session) {
        this.session = session;
    }

    /** One whose contenders have what the saga needs. */
    static Lineup ofShops(Session session) {
        var lineup = new Lineup(session);
        lineup.takesOrders = true;
        return lineup;
    }

    List<Contender> all() {
        return contenders;
    }

    /** Starts a node on an empty store, with the benchmarks' businesses. */
    Kontor kontor(Build build) {
        return kontorIn(build, folder(build.name()));
    }

    /** Starts a node on the data in a folder, with the benchmarks' businesses. */
    Kontor kontorIn(Build build, Path folder) {
        return kontorIn(build, folder, Map.of());
    }

    /** The same with variables in its environment. */
    Kontor kontorIn(Build build, Path folder, Map<String, String> environment) {
        return node(build, List.of(session.sources.benchJar()), folder, environment);
    }

    /** Starts a node on an empty store that is backed up in a folder. */
    Kontor backedUp(Build build, Path place) {
        return backedUpIn(build, folder("backed-up"), place);
    }

    /** Starts a node on the data in a folder, with a backup in another. */
    Kontor backedUpIn(Build build, Path folder, Path place) {
        var named = build.named("with backup");
        return kontorIn(named, folder, Map.of("KONTOR_BACKUP_TO", place.toString()));
    }

    Kontor node(Build build, List<Path> businesses, Path folder) {
        if (!takesOrders) {
            return node(build, businesses, folder, Map.of());
        }
        var conf = Folders.write(Folders.create(folder).resolve("kontor.conf"), Partner.ALLOWED);
        return node(build, businesses, folder, Map.of("KONTOR_CONF", conf.toString()));
    }

    Kontor node(Build build, List<Path> businesses, Path folder, Map<String, String> environment) {
        return add(Kontor.of(build, List.of(new Node(build, businesses, Folders.create(folder), environment)), null));
    }

    Kontor cluster(StoreServer server, Build build, int nodes, List<Path> businesses) {
        session.report.progress("starting " + Text.count(nodes, "node"));
        var folder = folder("nodes");
        var shards = session.options.shards;
        var settings = (shards == null ? "" : "shards = " + shards + "\n")
                + (session.options.standby ? "cluster.placement = standby\n" : "");
        var conf = Folders.write(
                folder.resolve("kontor.conf"), (takesOrders ? Partner.ALLOWED : "") + "kontor {\n" + settings + "}");
        var cluster = server.cluster(build, nodes, businesses, folder, conf);
        return add(session.options.standby ? cluster.behindBalancer() : cluster);
    }

    /** Starts the peers that were asked for. */
    void peers() {
        if (session.options.peers.contains(Options.Peer.POSTGRES)) {
            add(new Postgres(session.sources, "postgres", folder("postgres"), session.options.route(), false));
        }
        if (session.options.peers.contains(Options.Peer.RESTATE)) {
            add(new Restate(session.sources, folder("restate"), false));
            add(new Restate(session.sources, folder("restate-tuned"), true));
        }
        if (session.options.peers.contains(Options.Peer.TEMPORAL)) {
            var programs = takesOrders
                    ? List.of(Temporal.Program.SAGA, Temporal.Program.SAGA_OF_LOCAL_ACTIVITIES)
                    : List.of(Temporal.Program.COUNTERS);
            programs.forEach(program -> add(new Temporal(session.sources, folder("temporal"), program)));
        }
        if (session.options.peers.contains(Options.Peer.DBOS)) {
            add(new Postgres(session.sources, "dbos", folder("dbos"), session.options.route(), false));
            add(new Postgres(session.sources, "dbos", folder("dbos-tuned"), session.options.route(), true));
        }
    }

    <T extends Contender> T add(T contender) {
        contenders.add(contender);
        session.report.settings(contender.name(), contender.settings());
        var ids = contender.processes().stream().map(ProcessHandle::pid).toList();
        session.report.progress(contender.name() + " is ready on port "
                + contender.addresses().getFirst().getPort() + (ids.isEmpty() ? "" : ", process ids " + ids));
        return contender;
    }

    Path folder(String name) {
        folders.add(session.scratch.folder(name));
        return folders.getLast();
    }

    @Override
    public void close() {
        contenders.forEach(Contender::close);
        folders.forEach(session.scratch::discard);
    }
}
