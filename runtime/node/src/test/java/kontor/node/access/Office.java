package kontor.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kontor.examples.saas.AcmeAnalytics;
import kontor.node.TestNode;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** One closed node for all tests of roles: the SaaS business, the roles of docs/access.md, a provider, and Ada's account. */
public final class Office implements AutoCloseable {
    public static final String SCHEDULE = "AcmeAnalytics.Lifecycle.trialEnding";

    private static final Path DOCS = Path.of("../../docs");
    private static final String ROOT = "0123456789abcdef0123456789abcdef";
    private static final AtomicInteger COUNTER = new AtomicInteger();

    private final IdentityProvider provider = new IdentityProvider();
    private final Path conf = Files.createTempFile("kontor", ".conf");
    private final Map<String, Caller> byRoles = new ConcurrentHashMap<>();
    private final TestNode node;

    /** A cell of the table in docs/reference/access.md. */
    public record Cell(String call, String needs, String role, boolean allowed) {}

    /** Injects the office into test constructors. */
    public static final class Shared implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Office.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot()
                    .getStore(Namespace.create(Office.class))
                    .computeIfAbsent(Office.class, _ -> start(), Office.class);
        }
    }

    private static Office start() {
        try {
            return new Office();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Office() throws IOException {
        var manual = Files.readString(DOCS.resolve("access.md"));
        int from = manual.indexOf("kontor.http.roles {");
        Files.writeString(conf, manual.substring(from, manual.indexOf("```", from)));
        node = TestNode.start(
                null,
                Map.of(
                        "KONTOR_CONF",
                        conf.toString(),
                        "KONTOR_HTTP_KEYS",
                        "root=" + ROOT,
                        "KONTOR_JWT_ISSUER",
                        provider.url(),
                        "KONTOR_JWT_AUDIENCE",
                        "kontor",
                        "KONTOR_JWT_URL",
                        provider.url() + "/keys",
                        "KONTOR_JWT_ROLES_CLAIM",
                        "access.roles",
                        "KONTOR_OIDC_ISSUER",
                        provider.url(),
                        "KONTOR_OIDC_CLIENT_ID",
                        IdentityProvider.CLIENT,
                        "KONTOR_OIDC_CLIENT_SECRET",
                        IdentityProvider.SECRET),
                AcmeAnalytics.class);
        assertThat(root().post("/events", signup("ada"), "Prefer", "wait=60").status())
                .isEqualTo(200);
        Caller.await(() -> root().get("/db/Delivery").each("id").size() == 2);
    }

    /** The sign-up of a customer at example.com, under the event id {@code signup-NAME}. */
    public static String signup(String name) {
        return "{'type':'Customer.signup','id':'signup-%1$s','data':{'id':'%1$s','email':'%1$s@example.com','name':'%1$s'}}"
                .formatted(name);
    }

    public static String fresh(String prefix) {
        return prefix + "-" + COUNTER.incrementAndGet();
    }

    public static List<Cell> table() throws IOException {
        var rows = Files.readAllLines(DOCS.resolve("reference/access.md")).stream()
                .dropWhile(line -> !line.startsWith("| call |"))
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> Stream.of(line.substring(1).split("\\|", -1))
                        .map(cell -> cell.strip().replace("`", ""))
                        .toList())
                .toList();
        var cells = new ArrayList<Cell>();
        for (int column = 2; column < rows.getFirst().size() - 1; column++) {
            for (var row : rows.subList(2, rows.size())) {
                cells.add(new Cell(
                        row.get(0),
                        row.get(1),
                        rows.getFirst().get(column),
                        row.get(column).equals("yes")));
            }
        }
        assertThat(cells).hasSizeGreaterThanOrEqualTo(70);
        return cells;
    }

    public String url() {
        return node.url();
    }

    public IdentityProvider provider() {
        return provider;
    }

    /** The holder of the configured key. */
    public Caller root() {
        return new Caller(node.url(), ROOT);
    }

    /** The holder of a stored key with these roles; the same one each time. */
    public Caller as(String... roles) {
        return byRoles.computeIfAbsent(String.join("','", roles), all -> add(fresh("key"), all));
    }

    /** The holder of a new key. */
    public Caller add(String name, String roles) {
        var made = root().post("/keys", "{'name':'%s','roles':['%s']}".formatted(name, roles));
        assertThat(made.status()).as(made.text()).isEqualTo(201);
        return root().with(made.at("/key"));
    }

    @Override
    public void close() throws IOException {
        node.close();
        provider.close();
        Files.delete(conf);
    }
}
