package kontor.node.restore;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kontor.node.Businesses;
import kontor.node.KontorNode;
import kontor.node.change.Sources;
import kontor.node.cli.CommandLines.Printed;
import kontor.node.config.NodeConfig;
import kontor.testkit.FreePorts;

/** A site of a business that has every part of a store, and numbered invoices. */
record Hostel(Path home, Path jar) {
    static final Sources SOURCES = Sources.of("hostel", "Hostel")
            .type("hostel.Guest", """
                    @Noun
                    public record Guest(String id, @Personal String name, @Personal StoredFile passport) {}
                    """)
            .type("hostel.Stay", """
                    @Noun
                    public record Stay(String id, int line) {
                        @Verb({"booked", "ended"}) public record Event(String id) {}
                    }
                    """)
            .type("hostel.Hostel", """
                    import kontor.sdk.builtin.Invoice;

                    public final class Hostel implements Business {
                        final Rule book = on($.Stay.booked, stay -> {
                            int line = api.sqlOrEmbedded("books").transaction("post", Integer.class, connection -> {
                                var sql = connection.createStatement();
                                sql.execute("create table if not exists ledger (amount int)");
                                sql.execute("insert into ledger values (1)");
                                var count = sql.executeQuery("select count(*) from ledger");
                                return count.next() ? count.getInt(1) : 0;
                            });
                            db.create($.Stay, new Stay(stay.id(), line));
                        });
                        final Rule bill = on($.Stay.ended, stay -> {
                            send($.Invoice.create, new Invoice.Create(stay.id(), BigDecimal.TEN, null, null).inSeries("R"));
                        });
                    }
                    """);

    /** Writes the site's configuration, and returns the site. */
    Hostel with(String settings) throws IOException {
        Files.createDirectories(home);
        Files.writeString(
                conf(),
                "kontor { shards = 4, data = \"%s\", cluster.port = %d\n%s }"
                        .formatted(data(), FreePorts.one(), settings));
        return this;
    }

    Path conf() {
        return home.resolve("kontor.conf");
    }

    Path data() {
        return home.resolve("data");
    }

    KontorNode start() throws InterruptedException {
        return KontorNode.start(config(), Businesses.load(List.of(jar)));
    }

    KontorNode startPaused() throws InterruptedException {
        return KontorNode.startPaused(config(), Businesses.load(List.of(jar)));
    }

    private NodeConfig config() {
        return NodeConfig.load(conf(), Map.of()).withPort(0);
    }

    Printed attempt(Object... command) {
        return kontor(Stream.concat(Stream.of(command), Stream.of("--conf", conf()))
                .map(Object::toString)
                .toArray(String[]::new));
    }

    /** Returns all that a command prints, which must succeed. */
    String run(Object... command) {
        return printed(0, command);
    }

    /** Returns all that a command prints, which must exit with 1. */
    String fail(Object... command) {
        return printed(1, command);
    }

    private String printed(int exit, Object... command) {
        var printed = attempt(command);
        assertThat(printed.exit()).as(printed.err() + printed.out()).isEqualTo(exit);
        return printed.out() + printed.err();
    }
}
