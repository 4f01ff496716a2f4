package kontor.node.transaction;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static kontor.node.transaction.HeldStore.idOn;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kontor.kernel.model.Json;
import kontor.node.KontorNode;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.files.Visitor;
import kontor.node.personal.Practice;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One transaction writes a buyer, a purchase that belongs to the buyer, and a badge and a ticket that belong to the purchase. By their keys the
 * badge comes before the purchase, and the ticket after it.
 */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
final class PersonalTransactionsTest {
    private static final Sources BOX_OFFICE = Sources.of("office", "BoxOffice")
            .type("office.Buyer", "@Noun public record Buyer(String id, @Personal String name) {}")
            .type("office.Purchase", """
                    @Noun public record Purchase(String id, String buyer, @Personal(of = "buyer") String address) {}""")
            .type("office.Badge", """
                    @Noun public record Badge(String id, String purchase, @Personal(of = "purchase") String label) {}""")
            .type("office.Ticket", """
                    @Noun
                    public record Ticket(String id, String purchase, @Personal(of = "purchase") String holder,
                            @Personal(of = "purchase") @Nullable StoredFile photo) {}
                    """)
            .type("office.Show", """
                    @Noun
                    public record Show(String id, @AtLeast(0) int seats) {
                        @Verb
                        public record Sell(@Subject String till, String show, String buyer, String purchase, String ticket,
                                @Personal(of = "buyer") String secret, @Nullable StoredFile photo) {}
                    }
                    """)
            .type("office.BoxOffice", """
                    public final class BoxOffice implements Business {
                        final Rule sell = on($.Show.sell, sale -> {
                            db.atomically(tx -> {
                                tx.create($.Ticket, new Ticket(sale.ticket(), sale.purchase(), sale.secret() + " holder", sale.photo()));
                                tx.create($.Badge, new Badge(sale.ticket(), sale.purchase(), sale.secret() + " label"));
                                tx.create($.Purchase, new Purchase(sale.purchase(), sale.buyer(), sale.secret() + " street"));
                                tx.upsert($.Buyer, sale.buyer(), $.Buyer.name.to(sale.secret() + " name"));
                                tx.update($.Show, sale.show(), $.Show.seats.minus(1));
                            });
                        });
                        final Rule greet = on($.Ticket.created, ticket -> {
                            send($.Email.send, Mail.text("desk@example.com", "Sold", "To " + ticket.holder()));
                        });
                    }
                    """);

    private static final int TILLS = 0;
    private static final int BUYERS = 1;
    private static final int PURCHASES = 2;
    private static final int TICKETS = 3;

    @TempDir
    static Path folder;

    private static final HeldStore STORE = new HeldStore();
    private static Path conf;
    private static KontorNode node;
    private static Operator desk;
    private static Visitor visitor;

    /** A sale whose personal values all contain a text that occurs nowhere else. */
    private record Sale(
            String till,
            String show,
            String buyer,
            String purchase,
            String ticket,
            String secret,
            @Nullable String photo) {
        static Sale of(String name, int seats, int ticketsShard, @Nullable String photo) {
            var show = idOn(4, name);
            desk.write("POST", "/db/Show/" + show, "{'seats':" + seats + "}");
            return new Sale(
                    idOn(TILLS, name),
                    show,
                    idOn(BUYERS, name),
                    idOn(PURCHASES, name),
                    idOn(ticketsShard, name),
                    "Secret" + new StringBuilder(name).reverse(),
                    photo);
        }

        static Sale of(String name) {
            return of(name, 1, TICKETS, null);
        }

        /** Sends it without waiting, because the held record may be the one that accepts it. */
        CompletableFuture<String> begin() {
            return CompletableFuture.supplyAsync(
                    () -> desk.send("Show.sell", Json.text(Json.of(this))), Thread::startVirtualThread);
        }

        List<String> paths() {
            return List.of(
                    "/db/Buyer/" + buyer, "/db/Purchase/" + purchase, "/db/Badge/" + ticket, "/db/Ticket/" + ticket);
        }
    }

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        conf = Files.writeString(
                folder.resolve("kontor.conf"),
                "kontor { shards = %d, data = \"%s\", backup.to = \"%s\" }"
                        .formatted(HeldStore.SHARDS, folder.resolve("data"), folder.resolve("backup")));
        node = STORE.start(conf, BOX_OFFICE.jar(folder));
        desk = new Operator(node.url());
        visitor = new Visitor(node.url(), "");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void noReservationStaysAndEveryHistoryIsIntact() {
        await(STORE::rows, List::isEmpty);
        assertThat(kontor("verify", "--url", desk.url()).out()).contains("all histories are intact");
    }

    private static void isStoredOnlyEncrypted(Sale sale) throws IOException {
        var snapshot = folder.resolve("snapshot-" + System.nanoTime() + ".db");
        assertThat(kontor("backup", snapshot.toString(), "--conf", conf.toString())
                        .exit())
                .isZero();
        assertThat(STORE.written()).contains(sale.purchase());
        assertThat(STORE.written().lines()).noneMatch(write -> write.contains(sale.secret()));
        assertThat(Practice.filesWith(folder, List.of(sale.purchase())))
                .as("the search finds plain text")
                .isNotEmpty();
        assertThat(Practice.filesWith(folder, List.of(sale.secret()))).isEmpty();
    }

    private static String shown(Sale sale) {
        var all =
                new StringBuilder().append(desk.get("/events?limit=1000")).append(desk.get("/db/Delivery?limit=1000"));
        sale.paths().forEach(path -> all.append(desk.get(path)).append(desk.get(path + "/history")));
        desk.get("/runs?limit=1000")
                .get("items")
                .forEach(run -> all.append(desk.get("/runs/" + run.get("id").asText())));
        return all.toString();
    }

    private static void forget(Sale sale) {
        desk.write("POST", "/db/Buyer/" + sale.buyer() + "/forget", "");
    }

    private static JsonNode ended(CompletableFuture<String> run) {
        return await(() -> desk.get("/runs/" + run.join()), found -> found.hasNonNull("endedAt"));
    }

    private static void isWhole(Sale sale) {
        assertThat(sale.paths()).allMatch(path -> desk.get(path).has("version"));
        assertThat(desk.get("/db/Show/" + sale.show()).at("/state/seats").asInt(-1))
                .isZero();
    }

    private static void isReadableUntilItsBuyerIsForgotten(Sale sale) throws IOException {
        isWhole(sale);
        assertThat(sale.paths()).allMatch(path -> desk.get(path).toString().contains(sale.secret()));
        await(() -> desk.get("/db/Delivery?limit=1000").toString(), mails -> mails.contains(sale.secret()));
        isStoredOnlyEncrypted(sale);
        forget(sale);
        assertThat(shown(sale)).doesNotContain(sale.secret());
    }

    @ParameterizedTest
    @ValueSource(ints = {PURCHASES, TICKETS})
    void itsValuesBelongToTheBuyerWhicheverShardAppliesItLast(int last) throws IOException {
        var sale = Sale.of("last" + last);
        CompletableFuture<String> run;
        try (var hold = STORE.beforeApplying(last)) {
            run = sale.begin();
            hold.awaitReached();
            var other = last == PURCHASES ? "/db/Ticket/" + sale.ticket() : "/db/Purchase/" + sale.purchase();
            await(() -> desk.get(other), row -> row.has("version"));
            isStoredOnlyEncrypted(sale);
        }
        desk.awaitState(run.join(), "completed");

        isReadableUntilItsBuyerIsForgotten(sale);
    }

    @Test
    void itsValuesBelongToTheBuyerWhenOneShardHasThePurchaseAndItsParts() throws IOException {
        var sale = Sale.of("together", 1, PURCHASES, null);
        desk.awaitState(sale.begin().join(), "completed");

        isReadableUntilItsBuyerIsForgotten(sale);
    }

    @Test
    void itsValuesBelongToTheBuyerWhenAShardAppliesItFromTheStoredReservation() throws IOException {
        var sale = Sale.of("restarted");
        var purchase = STORE.beforeApplying(PURCHASES);
        var ticket = STORE.beforeApplying(TICKETS);
        var run = sale.begin();
        ticket.awaitReached();
        ticket.lose();
        await(() -> desk.get("/db/Ticket/" + sale.ticket()), row -> row.has("version"));
        purchase.lose();
        desk.awaitState(run.join(), "completed");

        isReadableUntilItsBuyerIsForgotten(sale);
    }

    @Test
    void anAbortedAttemptLeavesNoPlainValue() throws IOException {
        var sale = Sale.of("aborted");
        var decision = STORE.beforeDecision(TILLS);
        var run = sale.begin();
        decision.awaitReached();
        assertThat(STORE.rows()).hasSize(5);
        isStoredOnlyEncrypted(sale);
        decision.lose();
        desk.awaitState(run.join(), "completed");

        isReadableUntilItsBuyerIsForgotten(sale);
    }

    @Test
    void aRefusedOneLeavesNoPlainValueAndItsRequestIsErasedWithTheBuyer() throws IOException {
        var sale = Sale.of("refused", 0, TICKETS, null);
        desk.write("POST", "/db/Buyer/" + sale.buyer(), "{'name':'Known'}");

        var run = sale.begin().join();
        desk.awaitState(run, "refused");

        assertThat(desk.get("/runs/" + run).toString()).contains("KON-2422", sale.secret());
        isStoredOnlyEncrypted(sale);
        forget(sale);
        assertThat(shown(sale)).doesNotContain(sale.secret());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anErasureBetweenPrepareAndApplyKeepsItWholeAndBringsNoValueBack(boolean restarts) throws IOException {
        var sale = Sale.of("erased" + restarts, 1, TICKETS, visitor.upload("a face"));
        desk.write("POST", "/db/Buyer/" + sale.buyer(), "{'name':'Known'}");
        CompletableFuture<String> run;
        try (var decision = STORE.beforeDecision(TILLS);
                var ticket = STORE.beforeApplying(TICKETS)) {
            run = sale.begin();
            decision.awaitReached();
            forget(sale);
            decision.close();
            ticket.awaitReached();
            if (restarts) {
                ticket.lose();
            }
        }
        ended(run);

        isWhole(sale);
        assertThat(shown(sale)).doesNotContain(sale.secret());
        isStoredOnlyEncrypted(sale);
        assertThat(visitor.get("/files/" + sale.photo()).status()).isEqualTo(410);
    }

    @Test
    void aPersonalFileIsErasedWithTheBuyerOfThePurchaseThatIsCreatedWithIt() {
        var photo = visitor.upload("a face");
        var sale = Sale.of("photo", 1, TICKETS, photo);
        desk.awaitState(sale.begin().join(), "completed");
        assertThat(visitor.get("/files/" + photo).status()).isEqualTo(200);
        assertThat(desk.awaitState(Sale.of("copycat", 1, TICKETS, photo).begin().join(), "refused")
                        .toString())
                .contains("KON-1814");

        forget(sale);

        assertThat(visitor.get("/files/" + photo).status()).isEqualTo(410);
    }

    @Test
    void thePersonalFileOfARefusedOneIsFreeAgain() {
        var photo = visitor.upload("a face");
        var refused = Sale.of("soldout", 0, TICKETS, photo);
        desk.write("POST", "/db/Buyer/" + refused.buyer(), "{'name':'Known'}");
        desk.awaitState(refused.begin().join(), "refused");

        var sale = Sale.of("second", 1, TICKETS, photo);
        assertThat(ended(sale.begin()).path("state").asText()).isEqualTo("completed");

        forget(refused);
        assertThat(visitor.get("/files/" + photo).status()).isEqualTo(200);
    }
}
