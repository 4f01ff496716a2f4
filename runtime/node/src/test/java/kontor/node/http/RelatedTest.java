package kontor.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.node.access.Caller;
import kontor.store.embedded.sqlite.StepCounter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@code /find} and {@code /related}. The tests take turns, because one counts the store's work. */
@Execution(ExecutionMode.SAME_THREAD)
class RelatedTest {
    private static final String DELIVERY =
            "'id':'x%1$d','channel':'email','to':'x%1$d@example.com','body':'','state':'sent','attempts':1";

    private static StepCounter counter;
    private static Helpdesk desk;
    private static Caller root;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        counter = StepCounter.below(folder);
        desk = Helpdesk.start(folder);
        root = desk.root();
        desk.member("ada", "Ada@Example.com", "Ada");
        desk.create("Parcel", "'id':'p-1','customerId':'ada'");
        desk.create("Review", "'id':'r-1','author':'ada'");
    }

    @AfterAll
    static void stop() {
        desk.close();
        counter.close();
    }

    private static JsonNode read(Caller caller, String path) {
        var answer = caller.get(path);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return answer.json();
    }

    private static List<String> each(JsonNode list, String member) {
        return list.valueStream().map(one -> one.path(member).asText()).toList();
    }

    private static List<String> found(Caller caller, String text) {
        return read(caller, "/find?text=" + text)
                .path("items")
                .valueStream()
                .map(hit -> hit.path("noun").asText() + " " + hit.at("/row/id").asText())
                .toList();
    }

    private static void fill(String noun, int from, int to, IntFunction<String> row) {
        var rows = IntStream.range(from, to).mapToObj(row).collect(Collectors.joining("},{", "{'rows':[{", "}]}"));
        var answer = root.post("/import/" + noun + "/no-rules", rows);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    }

    @Test
    void anEntityIsFoundByItsIdByAUniqueValueAndByItsAddressInAnyCase() {
        desk.create("Customer", "'id':'eve','email':'Eve@Example.com','name':'Eve','card':4711");
        desk.create("Supplier", "'id':'s-eve','email':'eve@example.com'");
        assertThat(found(root, "eve")).containsExactly("Customer eve");
        assertThat(found(root, "4711")).containsExactly("Customer eve");
        assertThat(found(root, "%20EVE@example.COM%E2%80%8B"))
                .containsExactlyInAnyOrder("Customer eve", "Supplier s-eve");
        assertThat(found(desk.with("read:Supplier"), "eve@example.com")).containsExactly("Supplier s-eve");

        root.send("DELETE", "/db/Customer/eve", "");
        assertThat(found(root, "eve")).isEmpty();
        assertThat(found(root, "4711")).isEmpty();
        assertThat(root.get("/find?text=%20").text()).contains("expected an id or a unique value");
    }

    @Test
    void aCustomerHasTheRowsThatReferToThemAndANoteForAFieldWithoutAnIndex() {
        var related = read(root, "/related/Customer/ada");
        assertThat(each(related.path("groups"), "noun"))
                .contains("Membership", "Parcel", "Invoice", "Payment")
                .doesNotContain("Review");
        assertThat(related.path("notes").toString())
                .contains("add @Indexed to Review.author", "Sample.customerId was not searched: it is a number");
        assertThat(each(related.path("verbs"), "verb")).containsExactlyInAnyOrder("Customer.greet", "Customer.ban");
        assertThat(related.at("/verbs/0/given/id").asText()).isEqualTo("ada");
    }

    @Test
    void theMailsToAFormerAddressStayUntilAnotherCustomerHasIt() {
        desk.member("kim", "kim@exmaple.com", "Kim");
        root.send("PATCH", "/db/Customer/kim", "{'email':'kim@example.com'}");
        assertThat(each(read(root, "/related/Customer/kim").path("groups"), "noun"))
                .contains("Delivery");
        desk.create("Customer", "'id':'other','email':'KIM@exmaple.com','name':'Another Kim'");
        assertThat(each(read(root, "/related/Customer/kim").path("groups"), "noun"))
                .doesNotContain("Delivery");
        assertThat(read(root, "/related/Customer/kim").path("notes").toString()).contains("now belongs to another");
        assertThat(read(root, "/related/Customer/other").path("notes").toString())
                .contains("Some rows under kim@exmaple.com are older");
        assertThat(read(root, "/related/Customer/ada").path("notes").toString())
                .contains("other capital letters")
                .doesNotContain("holder");
    }

    @Test
    void anOpenRunIsListedHoweverManyHaveEndedSince() {
        for (int i = 0; i < 22; i++) {
            root.post("/verbs/Membership.pause", "{'id':'m-ada'}", "Prefer", "wait=10");
        }
        assertThat(each(read(root, "/related/Customer/ada").path("runs"), "state"))
                .contains("sleeping");
    }

    @Test
    void theRunOfAnOlderRowIsSaidToBeLeftOutUntilMoreAreAskedForAndIsInTheForecast() {
        desk.member("old", "old@example.com", "Old");
        fill("Membership", 0, 10, "'id':'new-%d','member':'old','plan':'white'"::formatted);
        var first = read(root, "/related/Customer/old");
        assertThat(each(first.path("runs"), "state")).doesNotContain("sleeping");
        assertThat(first.path("gaps").toString()).contains("newest 10 rows of Membership.member");
        assertThat(first.path("more").asBoolean()).isTrue();

        var all = read(root, "/related/Customer/old?limit=100");
        assertThat(each(all.path("runs"), "state")).contains("sleeping");
        assertThat(all.path("gaps").toString()).doesNotContain("Membership");
        assertThat(all.path("more").asBoolean()).isFalse();

        var forecast = new AtomicReference<JsonNode>();
        Caller.await(() -> forecast.updateAndGet(_ ->
                        root.get("/forecast?days=3&noun=Customer&subject=old").json())
                .has("next"));
        assertThat(forecast.get().path("next").toString()).contains("Invoice");
        assertThat(forecast.get().path("notes").toString()).contains("Review.author");
    }

    @Test
    void runsBeyondTheLimitAreSaidToBeLeftOut() {
        desk.create("Customer", "'id':'busy','email':'busy@example.com','name':'Busy'");
        for (int i = 0; i < 3; i++) {
            root.post("/verbs/Customer.ban", "{'id':'busy'}", "Prefer", "wait=10");
        }
        assertThat(read(root, "/related/Customer/busy?limit=1").path("gaps").toString())
                .contains("Older runs that have ended");
        assertThat(read(root, "/related/Customer/busy").path("gaps").toString()).doesNotContain("Older runs");
    }

    @Test
    void aCustomerHasTheDelayedMessagesAboutThemThatTheCallerMayRead() {
        desk.create("Customer", "'id':'dee','email':'dee@example.com','name':'Dee'");
        desk.create("Parcel", "'id':'dee','customerId':'nobody'");
        root.post("/verbs/Customer.greet", "{'id':'dee','text':'Hi'}", "Prefer", "wait=10");
        var business = "read:business:TeaClub";
        for (var query : List.of("", "?delayed=true")) {
            var path = "/related/Customer/dee" + query;
            assertThat(delayed(root, path)).containsExactly("Email.send", "Customer.ban");
            assertThat(delayed(desk.with("read:Customer", business), path)).containsExactly("Customer.ban");
            assertThat(delayed(desk.with("read:Customer"), path)).isEmpty();
            assertThat(delayed(root, "/related/Parcel/dee" + query)).isEmpty();
        }
    }

    @Test
    void aDelayedMessageOfAnUnrelatedRunIsFoundByASearchOfAll() {
        Caller.await(() -> !delayed(root, "/related/Customer/ada?delayed=true").isEmpty());
        var all = read(root, "/related/Customer/ada?delayed=true");
        assertThat(each(all.path("delayed"), "rule")).containsExactly("TeaClub.moderate");
        assertThat(all.path("gaps").toString()).doesNotContain("Delayed messages");
        assertThat(read(root, "/related/Customer/ada").path("gaps").toString()).contains("Delayed messages");
    }

    private static List<String> delayed(Caller caller, String path) {
        return each(read(caller, path).path("delayed"), "type");
    }

    @Test
    void aMailIsFoundBehindThoseToOthersUntilItsRecipientIsForgotten() {
        desk.member("liv", "Liv@example.com", "Liv");
        fill("Delivery", 5_000, 5_201, DELIVERY::formatted);
        var clerk = desk.with("read:Customer", "read:Membership", "read:Delivery");
        assertThat(read(clerk, "/related/Customer/liv").toString()).contains("Your tea is on its way");

        assertThat(root.post("/db/Customer/liv/forget", "").status()).isEqualTo(204);
        assertThat(read(root, "/related/Customer/liv").toString())
                .doesNotContainIgnoringCase("liv@example.com")
                .doesNotContain("Your tea is on its way");
    }

    @Test
    void anEntityWithTheSameIdHasNeitherTheInvoicesNorTheRunsOfACustomer() {
        desk.member("42", "max@example.com", "Max");
        desk.create("Supplier", "'id':'42','email':'leaves@example.com'");
        desk.create("Parcel", "'id':'42','customerId':'nobody'");
        root.post("/verbs/Customer.ban", "{'id':'42'}", "Prefer", "wait=10");
        for (var noun : List.of("Supplier", "Parcel")) {
            var related = read(root, "/related/" + noun + "/42");
            assertThat(related.path("groups")).isEmpty();
            assertThat(each(related.path("runs"), "rule")).isEmpty();
        }
        assertThat(each(read(root, "/related/Customer/42").path("groups"), "noun"))
                .contains("Invoice", "Delivery");
    }

    @Test
    void aNarrowRoleGetsOnlyItsNounsAndNoRunsVerbsOrNotesOfOthers() {
        var clerk = desk.with("read:Customer", "read:Invoice");
        var related = read(clerk, "/related/Customer/ada");
        assertThat(each(related.path("groups"), "noun")).containsExactly("Invoice");
        assertThat(List.of("runs", "verbs")).allMatch(part -> related.path(part).isEmpty());
        assertThat(related.path("notes")).singleElement().asString().contains("An invoice or a payment whose");
        assertThat(related.toString()).doesNotContain("TeaClub", "Membership");
        assertThat(clerk.get("/related/Membership/m-ada").status()).isEqualTo(403);
    }

    @Test
    void aPolicyHidesRowsAndFieldsFromTheSearchAndFromThePage() {
        desk.create("Customer", "'id':'sam','email':'sam@example.com','name':'Sam','region':'south'");
        var north = desk.with("north");
        assertThat(found(north, "ada")).containsExactly("Customer ada");
        assertThat(north.get("/find?text=ada").text()).doesNotContainIgnoringCase("example.com");
        assertThat(found(north, "ada@example.com")).isEmpty();
        assertThat(found(north, "sam")).isEmpty();
        assertThat(north.get("/related/Customer/sam").status()).isEqualTo(404);
        assertThat(read(north, "/related/Customer/ada").path("groups")).isEmpty();
    }

    @Test
    void aVerbUnderAPolicyIsOfferedOnlyForTheRowsThatItMayBeAbout() {
        root.post("/import/Membership/no-rules", "{'rows':[{'id':'m-green','member':'nobody','plan':'green'}]}");
        var tea = desk.with("tea", "read:Membership");
        assertThat(each(read(tea, "/related/Membership/m-green").path("verbs"), "verb"))
                .containsExactly("Membership.pause");
        assertThat(read(tea, "/related/Membership/m-ada").path("verbs")).isEmpty();
    }

    @Test
    void thePageAndTheSearchCostTheSameAmongFourTimesTheRows() {
        // The store reads the beginning of an index to choose it, which levels off at about a thousand rows.
        grow(0, 1_250);
        long small = leastSteps();
        grow(1_250, 5_000);
        // A scan of one table would take at least twice as many steps more. The count itself varies by about 3,000.
        assertThat(leastSteps()).isLessThan(small + 3_750L * StepCounter.RESOLUTION / 2);
        assertThat(read(root, "/related/Customer/ada").path("notes").toString()).contains("the latest 200 deliveries");
    }

    private static void grow(int from, int to) {
        for (int start = from; start < to; start += 250) {
            fill("Parcel", start, start + 250, "'id':'x%1$d','customerId':'x%1$d'"::formatted);
            fill("Review", start, start + 250, "'id':'x%1$d','author':'x%1$d'"::formatted);
            fill("Supplier", start, start + 250, "'id':'x%1$d','email':'x%1$d@example.com'"::formatted);
            fill("Delivery", start, start + 250, DELIVERY::formatted);
        }
    }

    // Background work can only add to a count.
    private static long leastSteps() {
        return IntStream.range(0, 5)
                .mapToLong(_ -> {
                    long before = counter.steps();
                    read(root, "/related/Customer/ada");
                    read(root, "/find?text=ada@example.com");
                    return counter.steps() - before;
                })
                .min()
                .orElseThrow();
    }
}
