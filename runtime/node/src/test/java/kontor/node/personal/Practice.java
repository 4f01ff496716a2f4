package kontor.node.personal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kontor.node.change.Operator;
import kontor.node.change.Sources;

/**
 * A practice whose rules copy personal values to every place that a node stores. It is compiled on the spot: on the tests' class
 * path its vocabulary would switch on encryption for all nodes.
 */
public final class Practice {
    private static final String PATIENT = """
            @Noun
            public record Client(String id, @Personal String name, @Personal @Unique @Nullable String email,
                    @Personal java.time.@Nullable LocalDate born, @Personal @Default("0") int weight, @Nullable String plan) {
                @Verb public record Register(String id, String name, String email) {}
                @Verb public record Enquire(String name, String email) {}
                @Verb({"remind", "gossip", "leave", "complain", "expect", "compare"}) public record About(String client) {}
                @Verb(reply = Text.class) public record Describe(String client) {}
                @Verb public record Confirm(String id, String email) {}
                @Verb public record Greet(String id, String name) {}
                @Verb public record Circular(String plan) {}
                @Verb public record Mention(String id, String text) {}
                public record Text(String text) {}
            }
            """;

    private static final String VISIT = """
            @Noun
            public record Visit(String id, Ref<Client> client, @Personal(of = "client") @Nullable String findings, int fee) {}
            """;

    private static final String RULES = """
            public final class Practice implements Business {
                final Rule register = on($.Client.register, wish -> {
                    db.create($.Client, new Client(wish.id(), wish.name(), wish.email(), java.time.LocalDate.of(1915, 12, 10), 61, "basic"));
                    send($.Email.send, Mail.text(wish.email(), "Welcome", "Dear " + wish.name()));
                });
                final Rule announce = on($.Client.created, client ->
                        send($.Email.send, Mail.text("desk@example.com", "New", new StringBuilder(client.name()).reverse().toString())));
                final Rule enquire = on($.Client.enquire, wish ->
                        db.create($.Client, new Client(newId(), wish.name(), wish.email(), null, 0, "enquiry")));
                final Rule remind = on($.Client.remind, about -> {
                    var client = db.get($.Client, about.client());
                    send($.Client.mention, new Client.Mention("later", "Call " + client.name()), in(days(2)));
                    sleep(days(1));
                    send($.Email.send, Mail.text("desk@example.com", "Reminder " + client.id(), "About " + client.name()));
                });
                final Rule compare = on($.Client.compare, about -> {
                    db.list($.Client);
                    sleep(days(1));
                });
                final Rule describe = on($.Client.describe, about ->
                        new Client.Text(db.get($.Client, about.client()).name().toUpperCase(Locale.ROOT)));
                final Rule gossip = on($.Client.gossip, about -> {
                    var client = db.get($.Client, about.client());
                    send($.Client.mention, new Client.Mention("now", "I saw " + client.name()));
                });
                final Rule mention = on($.Client.mention, mention -> {
                    if (mention.id().equals("ask")) {
                        send($.Client.describe, new Client.Describe(mention.text()));
                    }
                });
                final Rule complain = on($.Client.complain, about -> {
                    throw refuse(db.get($.Client, about.client()).name() + " complains");
                });
                final Rule expect = on($.Client.expect, about -> {
                    var client = db.get($.Client, about.client());
                    next($.Client.confirm, $.Client.email.is(client.email()), days(1));
                });
                final Rule circular = on($.Client.circular, circular -> {
                    var all = db.list($.Client, where($.Client.plan.is(circular.plan())));
                    each($.Client, where($.Client.name.in(all.stream().map(Client::name).toList())), client ->
                            send($.Email.send, Mail.text(client.email(), "Circular", "Dear " + client.name())));
                });
                final Rule greet = onBatch($.Client.greet, all -> all.forEach(one ->
                        send($.Email.send, Mail.text("desk@example.com", "Greeting " + one.id(), "Hello " + one.name()))))
                        .batch(3, days(1));
                final Rule leave = on($.Client.leave, about -> db.forget($.Client, about.client()));
            }
            """;

    public static final Sources SOURCES = Sources.of("practice", "Practice")
            .type("practice.Client", PATIENT)
            .type("practice.Visit", VISIT)
            .type("practice.Practice", RULES);

    private Practice() {}

    /** A client whose values occur nowhere else. */
    public record Person(String id, String name) {
        public String email() {
            return name.replace(' ', '.').toLowerCase(Locale.ROOT) + "@example.org";
        }

        public String findings() {
            return "morbus" + name.split(" ", 2)[1].toLowerCase(Locale.ROOT).hashCode();
        }

        /** Each of their values and of the copies that the rules make, in lower case. */
        public List<String> traces() {
            var traces = new ArrayList<>(List.of(name.split(" ")));
            traces.add(new StringBuilder(name).reverse().toString());
            traces.add(findings());
            traces.replaceAll(trace -> trace.toLowerCase(Locale.ROOT));
            return traces;
        }
    }

    /** Registers a client, and waits for the two mails about that. */
    public static void register(Operator desk, Person person) {

        var data = "{'id':'%s','name':'%s','email':'%s'}".formatted(person.id(), person.name(), person.email());
        desk.awaitState(desk.send("Client.register", data), "completed");
        desk.awaitMails(person.email(), List.of("Welcome"));
        var announcement = "{'body':'" + new StringBuilder(person.name()).reverse() + "'}";
        Operator.await(() -> desk.count("Delivery", announcement), count -> count == 1);
    }

    /** Registers a client and has every rule copy their values. Returns the run that sleeps. */
    public static String treat(Operator desk, Person person) {
        register(desk, person);
        var about = "{'client':'" + person.id() + "'}";
        var visit = "/db/Visit/v-" + person.id();
        desk.write(
                "POST",
                visit,
                "{'client':'%s','findings':'%s first','fee':40}".formatted(person.id(), person.findings()));
        desk.write("PATCH", visit, "{'findings':'%s'}".formatted(person.findings()));
        desk.write("PATCH", "/db/Client/" + person.id(), "{'plan':'%s'}".formatted(person.id()));
        desk.awaitState(desk.send("Client.gossip", about), "completed");
        desk.awaitState(desk.send("Client.complain", about), "refused");
        desk.awaitState(desk.send("Client.expect", about), "waiting");
        desk.awaitState(desk.send("Client.mention", "{'id':'ask','text':'%s'}".formatted(person.id())), "completed");
        desk.awaitState(desk.send("Client.circular", "{'plan':'%s'}".formatted(person.id())), "completed");
        desk.awaitMails(person.email(), List.of("Welcome", "Circular"));
        var sleeping = desk.send("Client.remind", about);
        desk.awaitState(sleeping, "sleeping");
        return sleeping;
    }

    /** Everything that a node shows of its rows, histories, messages and runs, in lower case. */
    public static String shown(Operator desk) {
        var all = new StringBuilder();
        for (var noun : List.of("Client", "Visit", "Delivery")) {
            for (var row : desk.get("/db/" + noun + "?limit=1000").get("items")) {
                all.append(row)
                        .append(desk.get("/db/" + noun + "/" + row.get("id").asText() + "/history"));
            }
        }
        all.append(desk.get("/events?limit=1000"));
        desk.get("/runs?limit=1000")
                .get("items")
                .forEach(run -> all.append(desk.get("/runs/" + run.get("id").asText())));
        return all.toString().toLowerCase(Locale.ROOT);
    }

    /** The files below a folder that have one of these texts, in any case. */
    public static List<String> filesWith(Path folder, List<String> texts) throws IOException {
        var found = new ArrayList<String>();
        try (var walk = Files.walk(folder)) {
            var files = walk.filter(Files::isRegularFile).toList();
            assertThat(files).isNotEmpty();
            for (var file : files) {
                var content = content(file).toLowerCase(Locale.ROOT);
                texts.stream()
                        .filter(text -> content.contains(text.toLowerCase(Locale.ROOT)))
                        .forEach(text -> found.add(file + " has " + text));
            }
        }
        return found;
    }

    private static String content(Path file) throws IOException {
        try {
            var content = Files.readString(file, StandardCharsets.ISO_8859_1);
            var isStore = content.startsWith("SQLite format 3") && content.contains("CREATE TABLE k_run");
            return isStore ? content + Unpacked.of(file) : content;
        } catch (NoSuchFileException gone) {
            return "";
        }
    }
}
