package kontor.node.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.node.policy.RandomRequests.Request;
import kontor.seeds.Chaos;
import kontor.seeds.SeededTest;
import kontor.seeds.Seeds;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A tenant gets the same answers from two nodes that differ only in another tenant's private data. The requests are drawn from the routes
 * and tools that an administrator is offered, so a new one is included by itself. The two exceptions are not drawn: that an id or a unique
 * value is taken.
 */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class TenantIsolationTest {
    /** The rows of the shared nodes and the search for planted leaks always use this seed. */
    private static final long SEED = 54;

    /** Each operation that the caller is not refused outright gets this many requests. */
    private static final int ROUNDS = Chaos.size(12, 200);

    private static TwoTenants one;
    private static TwoTenants other;
    private static JsonNode document;
    private static JsonNode tools;

    private final List<String> differences = new ArrayList<>();
    private final Set<String> succeeded = new TreeSet<>();

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        one = new TwoTenants(folder.resolve("one"), 2 * SEED);
        other = new TwoTenants(folder.resolve("other"), 2 * SEED + 1);
        document = one.root().get("/openapi.json").json();
        // The examples on the class path would only repeat each route for their many nouns.
        one.root()
                .get("/db")
                .json()
                .path("items")
                .valueStream()
                .filter(noun -> noun.path("business").asText().matches("kontor\\.(examples|node).*"))
                .map(noun -> "/\\w+/" + noun.path("noun").asText() + "(/.*)?")
                .forEach(ofNoun -> document.path("paths")
                        .properties()
                        .removeIf(path -> path.getKey().matches(ofNoun)));
        tools = tools("{}");
    }

    private static ArrayNode tools(String parameters) {
        var page = one.root().mcp("tools/list", parameters).path("result");
        var listed = (ArrayNode) page.path("tools");
        return page.has("nextCursor")
                ? listed.addAll(tools("{'cursor':'" + page.path("nextCursor").asText() + "'}"))
                : listed;
    }

    @AfterAll
    static void stop() {
        one.close();
        other.close();
    }

    private void compare(long seed, String role, Predicate<Request> chosen, BooleanSupplier isEnough) {
        var draws = new RandomRequests(new Random(seed + role.hashCode()), document);
        var refused = new HashSet<String>();
        for (int round = 0; round < ROUNDS && !isEnough.getAsBoolean(); round++) {
            for (var request : Stream.concat(draws.ofRoutes().stream(), draws.ofTools(tools).stream())
                    .filter(chosen)
                    .toList()) {
                if (!refused.contains(request.operation()) && isRefusedOutright(request, compare(role, request))) {
                    refused.add(request.operation());
                }
            }
        }
    }

    // The verb of a request to /events is in its body.
    private static boolean isRefusedOutright(Request request, String answer) {
        return !request.operation().equals("POST /events")
                && (answer.contains("KON-1650") || answer.contains("KON-1401"));
    }

    private String compare(String role, Request request) {
        var first = one.answer(role, request);
        var second = other.answer(role, request);
        if (!first.equals(second) || first.contains("SECRET") || first.startsWith("500")) {
            differences.add(request + "\n  " + first + "\n  " + second);
        }
        if (first.startsWith("2") && !first.contains("\"isError\":true")) {
            succeeded.add(request.operation());
        }
        return first;
    }

    private void compareAll(long seed, String role) {
        compare(seed, role, _ -> true, () -> !differences.isEmpty());
        assertThat(differences)
                .as("the differences with -Dkontor.seed=%d", seed)
                .isEmpty();
    }

    @SeededTest(SEED)
    void staffLearnNothingAboutAnotherTenant(long seed) {
        compareAll(seed, "staff");

        if (Seeds.areFixed()) {
            // Each new route shifts the draws, so either form of an entity's path counts.
            assertThat(succeeded)
                    .map(route -> route.replace("/id/{id}", "/{id}"))
                    .contains(
                            "GET /db/Show",
                            "GET /db/Booking/count",
                            "GET /db/Show/{id}/history",
                            "GET /sums/Booking",
                            "GET /workbooks/Show",
                            "POST /db/Venue/search",
                            "POST /db/Scan",
                            "PATCH /db/Show/{id}",
                            "MCP list_Booking",
                            "LIVE GET /db/Show",
                            "expansion",
                            "condition through a reference",
                            "LIVE sums",
                            "LIVE shared stream",
                            "POST /files");
        }
    }

    @SeededTest(SEED)
    void aBuyerLearnsNothingAboutAnotherBuyer(long seed) {
        compareAll(seed, "buyer");

        if (Seeds.areFixed()) {
            assertThat(succeeded)
                    .contains(
                            "GET /db/Booking",
                            "GET /db",
                            "GET /openapi.json",
                            "POST /verbs/Booking.drop",
                            "MCP tools/list");
        }
    }

    @SeededTest(SEED)
    void aVisitorLearnsNothingThatIsNotPublished(long seed) {
        compareAll(seed, "anyone");

        if (Seeds.areFixed()) {
            assertThat(succeeded).contains("GET /db/Show", "POST /verbs/Show.like");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"leaks-rows", "leaks-a-field", "leaks-a-file", "leaks-ids", "read:Show"})
    void aPlantedLeakIsNoticed(String role) {
        compare(SEED, role, request -> request.method().equals("GET"), () -> !differences.isEmpty());

        assertThat(differences).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "leaks-behind-a-reference, expansion",
        "leaks-behind-a-reference, condition through a reference",
        "leaks-rows, LIVE sums",
        "leaks-behind-a-reference, LIVE shared stream"
    })
    void aPlantedLeakIsNoticedByOneKindOfReadAlone(String role, String operation) {
        compare(
                SEED,
                role,
                request ->
                        request.operation().equals(operation) && !request.path().startsWith("/sums/Show"),
                () -> !differences.isEmpty());

        assertThat(differences).isNotEmpty();
    }
}
