package kontor.node.cli.doctor;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.files.PrivateFiles;
import kontor.node.Businesses;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import kontor.node.config.NodeConfig;
import kontor.node.move.SqlFiles;
import kontor.node.release.Candidate;
import kontor.sdk.KontorException;
import kontor.store.spi.Diagnosis;
import org.jspecify.annotations.Nullable;

/** Checks a node's prerequisites, in the order in which a start needs them. */
public final class Doctor {
    private static final int JAVA = 25;
    private static final long GIB = 1024L * 1024 * 1024;
    private static final String FLAG = "-XX:+UseCompactObjectHeaders";
    private static final String CONFIGURE = "correct it; conf/kontor.conf explains every key";

    private final Supplier<NodeConfig> source;
    private final Progress progress;
    private final List<Diagnosis> checks = new ArrayList<>();

    public Doctor(Supplier<NodeConfig> source, Progress progress) {
        this.source = source;
        this.progress = progress;
    }

    /** Runs every check that is possible and returns the results. */
    public List<Diagnosis> examine() {
        checks.add(java());
        checks.add(flags());
        var config = config();
        if (config == null) {
            checks.add(Diagnosis.skipped("everything else", "the configuration comes first", ""));
            return checks;
        }
        checks.add(access(config));
        checks.add(connectors(config));
        checks.add(models(config));
        var candidate = businesses(config);
        if (candidate != null) {
            checks.addAll(
                    ProvisionChecks.of(config.provisions(), candidate.code().needs()));
            checks.addAll(SqlChecks.of(config, candidate.loader()));
        }
        // A cluster node stores nothing in its data folder.
        var folder = config.store().shared() ? null : folder(config.data());
        if (folder != null) {
            checks.add(folder);
        }
        if (candidate == null || folder != null && folder.isFailed()) {
            checks.add(Diagnosis.skipped("store", "businesses and data folder come first", ""));
        } else {
            checks.addAll(new StoreChecks(config, candidate, progress).examine());
            checks.addAll(KeyChecks.customers(config, candidate.code().policies()));
        }
        if (config.site().backup() != null) {
            config.store().continuousBackup().ifPresent(backup -> checks.add(backup.examine(config.site())));
            if (config.store().shared()) {
                checks.add(ArchiveCheck.of(config));
            }
            var databases = SqlFiles.folderIn(config.data());
            if (Files.isDirectory(databases)) {
                checks.add(Diagnosis.note(
                        "backup of api.sql",
                        "the continuous backup lacks the embedded databases in " + databases,
                        "take snapshots with ./kontor backup FILE, or configure a server as kontor.sql.NAME"));
            }
        }
        checks.addAll(BucketChecks.of(config));
        checks.add(PortCheck.of(config.http()));
        return checks;
    }

    private static Diagnosis java() {
        var found = Runtime.version() + " at " + System.getProperty("java.home");
        return Runtime.version().feature() >= JAVA
                ? Diagnosis.ok("java", found)
                : Diagnosis.failed(
                        "java", found, "install a JDK " + JAVA + " or newer, or point KONTOR_JAVA_HOME at one");
    }

    private static Diagnosis flags() {
        var given = ManagementFactory.getRuntimeMXBean().getInputArguments();
        return given.contains(FLAG)
                ? Diagnosis.ok("java flags", String.join(" ", given))
                : Diagnosis.note(
                        "java flags",
                        FLAG + " is not given",
                        "start through ./kontor: a node needs less memory with it");
    }

    private @Nullable NodeConfig config() {
        try {
            var config = source.get();
            var file = config.report().file();
            checks.add(Diagnosis.ok(
                    "configuration",
                    file == null ? "can be used: no file, so defaults and variables" : "can be used: " + file));
            checks.addAll(SettingChecks.of(config));
            return config;
        } catch (RuntimeException e) {
            checks.add(Diagnosis.failed("configuration", e.toString(), CONFIGURE));
            return null;
        }
    }

    private static Diagnosis access(NodeConfig config) {
        var stored = config.http().open() ? KeyChecks.stored(config) : KeyChecks.provider(config);
        if (stored != null) {
            return stored;
        }
        try {
            config.refuseOpenProduction();
        } catch (KontorException e) {
            return Diagnosis.failed("access", e.toString(), "");
        }
        var host = config.http().host();
        try {
            var loopback = InetAddress.getByName(host).isLoopbackAddress();
            var keys = config.http().keys().size();
            if (keys == 0 && !loopback) {
                return Diagnosis.failed(
                        "access",
                        host + " is open to other machines and there is no key",
                        "set KONTOR_HTTP_KEYS=\"name=$(openssl rand -hex 32)\" or http.keys-file, or listen on 127.0.0.1");
            }
            return Diagnosis.ok("access", keys == 0 ? "this machine only, without keys" : Text.count(keys, "key"));
        } catch (IOException e) {
            return Diagnosis.failed(
                    "access", "the address " + host + " cannot be resolved", "set http.host to a valid address");
        }
    }

    private static Diagnosis connectors(NodeConfig config) {
        var held = Stream.of(
                        config.connectors().mail() == null ? "mail" : "",
                        config.connectors().slack() == null ? "slack" : "")
                .filter(name -> !name.isEmpty())
                .toList();
        return held.isEmpty()
                ? Diagnosis.ok("connectors", "mail and slack are configured")
                : Diagnosis.note(
                        "connectors",
                        "not configured: " + String.join(", ", held),
                        "each message is held as a Delivery; conf/kontor.conf explains how to send them");
    }

    private static Diagnosis models(NodeConfig config) {
        var providers = config.connectors().ai().reachable().keySet();
        if (!providers.isEmpty()) {
            return Diagnosis.ok("models", "served by " + String.join(", ", providers));
        }
        var advice = "set KONTOR_OPENAI_KEY, KONTOR_ANTHROPIC_KEY or KONTOR_OLLAMA_URL, and KONTOR_AI_MODEL";
        return config.production()
                ? Diagnosis.note("models", "no provider: ai.generate is refused", advice)
                : Diagnosis.note("models", "no provider: answers of ai.generate are simulated", advice);
    }

    private @Nullable Candidate businesses(NodeConfig config) {
        try {
            var candidate = new Candidate(Businesses.load(config.businesses()));
            candidate.code().refuseFutileWaits();
            var model = candidate.code().model();
            var names = new ArrayList<>(model.businesses());
            // The built-in business is loaded first but listed last.
            Collections.rotate(names, -1);
            var found = Text.count(model.nouns().size(), "noun") + ", "
                    + Text.count(model.rules().size(), "rule") + " of " + String.join(", ", names);
            checks.add(
                    config.businesses().isEmpty()
                            ? Diagnosis.note(
                                    "businesses", found, "none of your own is loaded; name its jar with --business")
                            : Diagnosis.ok("businesses", found));
            return candidate;
        } catch (KontorException e) {
            checks.add(Diagnosis.failed("businesses", e.toString(), "give every jar that is needed with --business"));
            return null;
        }
    }

    private static Diagnosis folder(Path folder) {
        var path = folder.toAbsolutePath().normalize();
        try {
            PrivateFiles.make(path);
            Files.delete(Files.createTempFile(path, "doctor", ".tmp"));
            long free = Files.getFileStore(path).getUsableSpace();
            var found = path + ", " + free / GIB + " GiB free";
            if (PrivateFiles.isOpenToOthers(path)) {
                return Diagnosis.note(
                        "data folder",
                        found + ", open to other accounts of this machine",
                        "it holds customer data; restrict it to the node's account: chmod 700 " + path);
            }
            return free >= GIB
                    ? Diagnosis.ok("data folder", found)
                    : Diagnosis.note("data folder", found, "make room: when the disk is full, messages are refused");
        } catch (IOException e) {
            return Diagnosis.failed(
                    "data folder", path + ": " + e, "the node needs to read and write there; or set KONTOR_DATA");
        }
    }
}
