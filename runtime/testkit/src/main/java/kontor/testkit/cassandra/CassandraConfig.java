package kontor.testkit.cassandra;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kontor.testkit.cassandra.CassandraServer.Guard;
import org.jspecify.annotations.Nullable;

/** The configuration of a Cassandra for tests: little memory, and everything on loopback. */
final class CassandraConfig {
    /** The file that names a server's datacenter. */
    static final String RACK_FILE = "cassandra-rackdc.properties";

    static final String LOGBACK = """
            <configuration>
              <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
                <encoder><pattern>%-5level %d{HH:mm:ss.SSS} [%thread] %logger{20}:%L - %msg%n</pattern></encoder>
              </appender>
              <root level="INFO"><appender-ref ref="OUT"/></root>
            </configuration>
            """;

    private static final String YAML = """
            cluster_name: kontor
            num_tokens: 1
            initial_token: "TOKEN"
            auto_bootstrap: false
            partitioner: org.apache.cassandra.dht.Murmur3Partitioner
            endpoint_snitch: GossipingPropertyFileSnitch
            seed_provider:
              - class_name: org.apache.cassandra.locator.SimpleSeedProvider
                parameters:
                  - seeds: "127.0.0.1:SEED"
            listen_address: LISTEN
            storage_port: STORAGE
            rpc_address: 127.0.0.1
            native_transport_port: PORT
            start_native_transport: true
            hints_directory: FOLDER/data/hints
            data_file_directories: [ FOLDER/data/data ]
            commitlog_directory: FOLDER/data/commitlog
            cdc_raw_directory: FOLDER/data/cdc_raw
            saved_caches_directory: FOLDER/data/saved_caches
            # Acknowledged is what is on the disk.
            commitlog_sync: batch
            paxos_variant: v2
            commitlog_segment_size: 16MiB
            commitlog_total_space: 256MiB
            hinted_handoff_enabled: false
            auto_snapshot: false
            incremental_backups: false
            disk_failure_policy: stop
            commit_failure_policy: stop
            storage_compatibility_mode: NONE
            uuid_sstable_identifiers_enabled: true
            memtable:
              configurations:
                skiplist:
                  class_name: SkipListMemtable
                trie:
                  class_name: TrieMemtable
                default:
                  inherits: trie
            memtable_allocation_type: offheap_objects
            sstable:
              selected_format: bti
            default_secondary_index: sai
            default_secondary_index_enabled: true
            materialized_views_enabled: false
            sasi_indexes_enabled: false
            read_request_timeout: 10s
            range_request_timeout: 20s
            write_request_timeout: 10s
            cas_contention_timeout: 10s
            request_timeout: 20s
            concurrent_reads: 16
            concurrent_writes: 16
            concurrent_compactors: 1
            compaction_throughput: 0MiB/s
            key_cache_size: 8MiB
            counter_cache_size: 0MiB
            file_cache_size: 64MiB
            networking_cache_size: 32MiB
            trickle_fsync: false
            dynamic_snitch: false
            """;

    private static final List<String> EXPORTS = List.of(
            "java.base/jdk.internal.misc",
            "java.management.rmi/com.sun.jmx.remote.internal.rmi",
            "java.rmi/sun.rmi.registry",
            "java.rmi/sun.rmi.server",
            "java.sql/java.sql",
            "java.base/java.lang.ref",
            "jdk.unsupported/sun.misc",
            "jdk.attach/sun.tools.attach");

    private static final List<String> OPENS = List.of(
            "java.base/java.lang.module",
            "java.base/jdk.internal.loader",
            "java.base/jdk.internal.ref",
            "java.base/jdk.internal.reflect",
            "java.base/jdk.internal.math",
            "java.base/jdk.internal.module",
            "java.base/jdk.internal.util.jar",
            "jdk.management/com.sun.management.internal",
            "java.base/sun.nio.ch",
            "java.base/java.io",
            "java.base/java.nio",
            "java.base/java.lang.reflect",
            "java.base/java.lang",
            "java.base/java.util");

    private CassandraConfig() {}

    private static final String GUARDED = """
            authenticator: PasswordAuthenticator
            client_encryption_options:
              enabled: true
              optional: false
              keystore: "KEYS"
              keystore_password: "PASSWORD"
              store_type: PKCS12
            """;

    static String yaml(Path folder, CassandraServer.Place place, @Nullable Guard guard) {
        var yaml = YAML.replace("FOLDER", folder.toString())
                .replace("TOKEN", Long.toString(place.token()))
                .replace("SEED", Integer.toString(place.seedPort()))
                .replace("LISTEN", place.storageHost())
                .replace("STORAGE", Integer.toString(place.storagePort()))
                .replace("PORT", Integer.toString(place.port()));
        return guard == null
                ? yaml
                : yaml + GUARDED.replace("KEYS", guard.keyStore().toString()).replace("PASSWORD", guard.password());
    }

    /** Returns the further options of a server that takes the place of a dead one. */
    static List<String> replacing(CassandraServer.Place dead) {
        return List.of(
                "-Dcassandra.replace_address_first_boot=" + dead.storageHost() + ":" + dead.storagePort(),
                "-Dcassandra.config.allow_system_properties=true",
                "-Dcassandra.settings.auto_bootstrap=true",
                // It must have heard of all other servers before it fetches data. The defaults take minutes.
                "-Dcassandra.ring_delay_ms=15000",
                "-Dcassandra.broadcast_interval_ms=1000");
    }

    /** Returns the options of Cassandra's JVM. */
    static List<String> jvm(Path folder, int jmxPort) {
        var options = new ArrayList<String>();
        EXPORTS.forEach(name -> options.addAll(List.of("--add-exports", name + "=ALL-UNNAMED")));
        OPENS.forEach(name -> options.addAll(List.of("--add-opens", name + "=ALL-UNNAMED")));
        options.addAll(List.of(
                "-Xms512m",
                "-Xmx1g",
                "-XX:MetaspaceSize=128m",
                "-XX:ReservedCodeCacheSize=256m",
                "-XX:+UseSerialGC",
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:+UseTransparentHugePages",
                "-Xlog:pagesize=off",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "-XX:+ExitOnOutOfMemoryError",
                // Tests end before the optimising compiler has paid off.
                "-XX:TieredStopAtLevel=1",
                "-Djdk.attach.allowAttachSelf=true",
                "-Dio.netty.tryReflectionSetAccessible=true",
                "-Djava.io.tmpdir=" + folder.resolve("tmp"),
                "-Djna.tmpdir=" + folder.resolve("tmp"),
                "-Dcassandra.config=" + folder.resolve("conf/cassandra.yaml").toUri(),
                "-Dcassandra-rackdc.properties="
                        + folder.resolve("conf").resolve(RACK_FILE).toUri(),
                "-Dlogback.configurationFile=" + folder.resolve("conf/logback.xml"),
                "-Dcassandra.storagedir=" + folder.resolve("data"),
                "-Dcassandra.logdir=" + folder,
                "-Dcassandra-foreground=yes",
                "-Dcassandra.superuser_setup_delay_ms=0",
                "-Dcassandra.ring_delay_ms=0",
                "-Dcassandra.skip_wait_for_gossip_to_settle=0",
                "-Dcassandra.disable_mlock=true",
                "-Dcassandra.load_ring_state=false",
                // Otherwise each CREATE and TRUNCATE flushes a dozen tables. CassandraServer flushes them before a
                // kill.
                "-Dcassandra.unsafesystem=true",
                "-Dcassandra.test.flush_local_schema_changes=false",
                // Otherwise a clock wakes 500 times a second, and each task renames its thread twice.
                "-Dcassandra.approximate_time_precision_ms=20",
                "-Dcassandra.set_sep_thread_name=false",
                // On loopback only.
                "-Dcassandra.jmx.local.port=" + jmxPort));
        return options;
    }
}
