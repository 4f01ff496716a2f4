package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.ingress.access.KeyAdmin;
import kontor.ingress.access.KeyClaims;
import kontor.kernel.model.Json;
import kontor.kernel.port.Meters;
import kontor.node.JournalKeyRing;
import kontor.node.OpenStore;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;
import kontor.node.cli.terminal.TimeFormat;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Adds, lists, rotates and revokes keys, through a node or directly in the store. */
@Command(
        name = "keys",
        description = {
            "Add, list, rotate and revoke API keys without a restart. Each secret is printed only once.",
            "",
            "Calls a running node. With --data or --conf it works directly on the store, which lets you create the"
                    + " first key or replace a lost administrator key. A node without keys starts to require"
                    + " authentication once it has a key with the admin role."
        },
        footer = {
            "",
            "Examples:",
            "  ./kontor keys add ada --role admin",
            "  ./kontor keys add shop --role write:Customer.signup read:Account --expires 90d",
            "  ./kontor keys add jazz-office --role staff --claim org=jazz",
            "  ./kontor keys rotate shop --grace 1h",
            "  ./kontor keys revoke shop",
            "  ./kontor keys add ada --role admin --data /var/lib/kontor   (while the node is stopped)"
        })
final class KeysCommand extends NodeCommand {
    enum Action {
        ADD,
        LIST,
        ROTATE,
        REVOKE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Parses a duration such as {@code 90d}. */
    static final class DurationConverter implements ITypeConverter<Duration> {
        private static final Pattern FORM = Pattern.compile("(\\d{1,6}) ?(s|m|h|d)(ec|econd|in|inute|our|ay)?s?");
        private static final Map<String, ChronoUnit> UNITS =
                Map.of("s", ChronoUnit.SECONDS, "m", ChronoUnit.MINUTES, "h", ChronoUnit.HOURS, "d", ChronoUnit.DAYS);

        @Override
        public Duration convert(String value) {
            var text = value.strip().toLowerCase(Locale.ROOT);
            var form = FORM.matcher(text);
            if (!form.matches() || text.endsWith("ms")) {
                throw new TypeConversionException(
                        "expected a duration such as 30s, 15m, 12h or 90d; got '" + value + "'");
            }
            return Duration.of(Long.parseLong(form.group(1)), UNITS.getOrDefault(form.group(2), ChronoUnit.SECONDS));
        }
    }

    @Mixin
    private final FolderOptions folder = new FolderOptions();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ACTION",
            description = "add, list, rotate or revoke; list by default.")
    private Action action = Action.LIST;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "The name of the key. For revoke, it can also be a person who is signed in.")
    private String name = "";

    @Option(
            names = "--role",
            arity = "1..*",
            split = ",",
            paramLabel = "ROLE",
            description =
                    "With add: admin, operator, writer, reader, monitor, a role of http.roles or of a policy, or a permission such as"
                            + " read:Account.")
    private List<String> roles = new ArrayList<>();

    @Option(
            names = "--claim",
            arity = "1..*",
            paramLabel = "NAME=VALUE",
            description =
                    "With add: a claim for the policies of its roles, such as org=jazz. Repeat a name for several values.")
    private List<String> claims = new ArrayList<>();

    @Option(
            names = "--expires",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "With add: the key expires after this time, such as 90d.")
    private @Nullable Duration expires;

    @Option(
            names = "--grace",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "With rotate: the old secret works for this long, such as 1h; by default it expires at once.")
    private @Nullable Duration grace;

    @Override
    int run(NodeClient client) {
        var direct = usesStore(folder);
        checkUsage();
        var answer = direct ? inStore() : throughNode(client);
        if (action == Action.LIST) {
            list(answer.path("items"));
        } else if (json()) {
            printJson(answer);
        } else if (action == Action.REVOKE) {
            out().println(Text.of(answer, "name")
                    + (Text.of(answer, "kind").equals("person") ? " is signed out" : " is revoked"));
        } else {
            secret(answer);
        }
        return ExitCode.OK;
    }

    private void checkUsage() {
        if (name.isEmpty() != (action == Action.LIST)) {
            throw usage(
                    name.isEmpty()
                            ? "which key? Give its name, as in: keys " + action + " NAME"
                            : "list takes no name");
        }
        if (action == Action.ADD && roles.isEmpty()) {
            throw usage("which roles? Give at least one, such as --role reader");
        }
        if (action != Action.ADD && (!roles.isEmpty() || !claims.isEmpty() || expires != null)) {
            throw usage("--claim, --role and --expires go with add; to change them, revoke the key and add it again");
        }
        if (action != Action.ROTATE && grace != null) {
            throw usage("--grace goes with rotate");
        }
    }

    private JsonNode throughNode(NodeClient client) {
        var body = Json.object();
        return switch (action) {
            case LIST -> client.get(ApiPath.of("keys"));
            case ADD -> {
                var end = end();
                body.put("name", name).put("expiresAt", end == null ? null : end.toString());
                roles.forEach(body.putArray("roles")::add);
                if (!claims.isEmpty()) {
                    body.set("claims", claims());
                }
                yield client.post(ApiPath.of("keys"), body, Map.of(), Duration.ZERO)
                        .body();
            }
            case ROTATE -> {
                body.put("graceSeconds", Math.min(grace().toSeconds(), Integer.MAX_VALUE));
                yield client.post(ApiPath.of("keys", name, "rotate"), body, Map.of(), Duration.ZERO)
                        .body();
            }
            case REVOKE -> client.post(ApiPath.of("keys", name, "revoke"));
        };
    }

    private JsonNode inStore() {
        var config = folder.config();
        if (action != Action.ADD && !config.store().exists(config.site())) {
            throw new KontorException(
                    Code.NOT_FOUND,
                    "there is no store in " + config.data().toAbsolutePath()
                            + "; name the node's data folder with --data");
        }
        var by = "local:" + System.getProperty("user.name");
        try (var store = OpenStore.withoutNouns(config, Meters.NONE)) {
            var keys = JournalKeyRing.keys(store);
            var admin = new KeyAdmin(
                    keys, config.http().access().roles(), config.http().keys().keySet());
            return switch (action) {
                case LIST -> admin.list();
                case ADD ->
                    admin.add(name, roles, KeyClaims.read(claims()), end(), by)
                            .put("open", config.http().open() && !keys.ring().closed());
                case ROTATE -> admin.rotate(name, grace(), by);
                case REVOKE -> admin.revoke(name, by);
            };
        }
    }

    private JsonNode claims() {
        var all = Json.object();
        for (var claim : claims) {
            var parts = claim.split("=", 2);
            if (parts.length < 2 || parts[0].isBlank()) {
                throw usage("--claim is '" + claim + "'; expected NAME=VALUE, such as org=jazz");
            }
            all.withArrayProperty(parts[0].strip()).add(parts[1].strip());
        }
        return all;
    }

    private @Nullable Instant end() {
        return expires == null ? null : Instant.now().plus(expires).truncatedTo(ChronoUnit.SECONDS);
    }

    private Duration grace() {
        return grace == null ? Duration.ZERO : grace;
    }

    // Only the secret goes to standard output, so that KONTOR_KEY=$(./kontor keys add …) works.
    private void secret(JsonNode key) {
        out().println(Text.of(key, "key"));
        out().flush();
        err().println("This is the key of " + Text.of(key, "name") + " (" + rolesOf(key)
                + "). Store it now: it is not shown again.");
        if (action == Action.ROTATE) {
            var until = key.get("graceUntil");
            err().println(
                            until == null || until.isNull()
                                    ? "The old secret has ended."
                                    : "The old secret works until " + TimeFormat.exact(until) + " UTC.");
        }
        key.path("missingClaims")
                .forEach(claim -> err().println("Its policies use the claim " + Text.of(claim)
                        + ", and match no row without it; revoke the key, and add it again with --claim."));
        if (key.path("open").asBoolean()) {
            err().println("The node answers this machine without a key until it has a key with the role admin.");
        }
    }

    private void list(JsonNode items) {
        if (json()) {
            items.forEach(this::printJson);
            return;
        }
        if (items.isEmpty()) {
            err().println("no keys; ./kontor keys add NAME --role admin makes the first");
            return;
        }
        var now = Instant.now();
        var table = new TextTable("NAME", "KIND", "STATE", "ROLES", "CHANGED", "BY", "EXPIRES").neverTruncate("NAME");
        for (var item : items) {
            var last = item.path("operations").path(item.path("operations").size() - 1);
            table.row(
                    Text.of(item, "name"),
                    Text.of(item, "kind"),
                    Text.of(item, "state"),
                    rolesOf(item),
                    TimeFormat.relative(last.has("at") ? last.get("at") : item.get("createdAt"), now),
                    Text.of(last, "by"),
                    TimeFormat.relative(item.get("expiresAt"), now));
        }
        print(table);
    }

    private static String rolesOf(JsonNode key) {
        var claims = key.path("claims")
                .propertyStream()
                .flatMap(claim -> claim.getValue()
                        .valueStream()
                        .map(value -> Text.of(Json.of(claim.getKey() + "=" + value.asText()))));
        return Stream.concat(key.path("roles").valueStream().map(Text::of), claims)
                .collect(Collectors.joining(", "));
    }
}
