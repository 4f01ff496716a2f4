package kontor.node.restore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import kontor.kernel.port.Meters;
import kontor.node.Businesses;
import kontor.node.KontorNode;
import kontor.node.OpenStore;
import kontor.node.change.Sources;
import kontor.node.config.NodeConfig;
import kontor.node.webhook.Partner;

/** A business that calls a partner and mails its guests: at once, after a sleep and by a schedule. */
public record Inn(Path folder, Path jar, Mailbox mailbox) {
    private static final String SETTINGS = Partner.ALLOWED + "kontor.fetch.allow = [\"127.0.0.1\"]\n";

    private static final Sources SOURCES =
            Sources.of("inn", "Inn").type("inn.Guest", """
                    @Noun
                    public record Guest(String id, @Personal String email) {
                        @Verb public record Rang(String id) {}
                        @Verb public record Napped(String id) {}
                        @Verb public record Booked(String id) {}
                    }
                    """).type("inn.Inn", """
                    public final class Inn implements Business {
                        final Rule ring = on($.Guest.rang, rang -> tell("rang " + rang.id()));
                        final Rule nap = on($.Guest.napped, napped -> {
                            sleep(seconds(3));
                            tell("napped " + napped.id());
                        });
                        final Rule remind = on($.Guest.booked, booked -> {
                            tell("booked " + booked.id());
                            sleep(days(1));
                            send($.Email.send, Mail.text(db.get($.Guest, booked.id()).email(), "Your room", "It is ready."));
                            api.stripe.createPaymentIntent(new BigDecimal("80.00"), "cus_" + booked.id());
                            step("unlock", key -> {});
                        });
                        final Rule clock = every("* * * * * *", () -> {});

                        private static void tell(String text) {
                            api.fetch(kontor.sdk.api.FetchRequest.post("PARTNER", Map.of("text", text)));
                        }
                    }
                    """);

    public static Inn in(Path folder, Partner partner, Mailbox mailbox) {
        return new Inn(folder, SOURCES.edit("PARTNER", partner.url()).jar(folder), mailbox);
    }

    /** Returns a later release, which has a second schedule. */
    public static Businesses withAlarm(Path folder, Partner partner) {
        var later = SOURCES.edit("PARTNER", partner.url())
                .edit("final Rule clock", "final Rule alarm = every(\"* * * * * *\", () -> {}); final Rule clock");
        return Businesses.load(List.of(later.jar(folder)));
    }

    /** Returns the configuration of a node with this data folder. All have the same folder of persons' keys. */
    public NodeConfig config(String data, String more) throws IOException {
        var settings =
                SETTINGS + mailbox.settings() + "kontor.personal.keys = \"" + folder.resolve("keys") + "\"\n" + more;
        return NodeConfig.load(Files.writeString(folder.resolve(data + ".conf"), settings), Map.of())
                .withData(folder.resolve(data))
                .withPort(0);
    }

    public Businesses businesses() {
        return Businesses.load(List.of(jar));
    }

    public KontorNode start(String data) throws IOException, InterruptedException {
        return KontorNode.start(config(data, ""), businesses());
    }

    /** Copies the store of a stopped node into a new data folder. */
    public void copy(String data, String to) throws IOException {
        Files.copy(
                folder.resolve(data).resolve("kontor.db"),
                Files.createDirectory(folder.resolve(to)).resolve("kontor.db"));
    }

    /** Ends the restore of one data folder, for which another is the abandoned timeline. */
    public List<String> afterRestore(String restored, String abandoned, Instant moment) throws IOException {
        try (var own = OpenStore.withoutNouns(config(restored, ""), Meters.NONE);
                var other = OpenStore.withoutNouns(config(abandoned, ""), Meters.NONE)) {
            return AfterRestore.record(own, other, moment);
        }
    }

    /** Returns the texts that the business has told a partner, without the webhooks. */
    public static List<String> told(Partner partner) {
        return partner.taken().stream()
                .map(request -> request.json().path("text").asText())
                .filter(text -> !text.isEmpty())
                .toList();
    }
}
