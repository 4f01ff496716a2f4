package kontor.node.whatif;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.node.cli.CommandLines.Printed;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The words of long workflows meet deployments, backtests, pauses, erasure and operators. The business has its own method and noun with such names. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Set before each test.
class LongWorkflowsTest {
    static final Sources SHOP = Sources.of("kiosk", "Kiosk")
            .type("kiosk.Heartbeat", "@Noun public record Heartbeat(String id, List<String> lines) {}")
            .type(
                    "kiosk.Buyer",
                    "@Noun public record Buyer(String id, @Personal @Nullable String name) { @Verb public record Replied(String id, @Personal String text) {} }")
            .type("kiosk.Cart", """
                    @Noun public interface Cart {
                        @Verb public record Added(String id, int cents) {}
                        @Verb public record Resumed(String id, int cents) {}
                        @Verb public record Paid(String id) {}
                        @Verb public record Ordered(String id) {}
                        @Verb public record Dropped(String id) {}
                        @Verb public record Broken(String id) {}
                        @Verb public record Asked(String id) {}
                        @Verb public record Looked(String id) {}
                        @Verb public record Held(String id) {}
                        @Verb public record Copied(String id) {}
                        @Verb public record Booked(String id, boolean direct) {}
                        @Verb(reply = Boolean.class) public record Seat(String id) {}
                    }""")
            .type("kiosk.Kiosk", """
                    public final class Kiosk implements Business {
                        final Rule open = on($.Cart.added, it -> collect(it.id(), it.cents())).joiningOpenRun().exclusiveWith("cart");
                        final Rule resume = on($.Cart.resumed, it -> collect(it.id(), it.cents())).exclusiveWith("cart");
                        final Rule fulfil = on($.Cart.ordered, it -> {
                            var both = together(Integer.class, () -> 1, String.class, () -> "box");
                            int size = step("weigh", kontor.sdk.Do.heartbeat(seconds(30)), Integer.class, (key, progress) -> { progress.save(1); return 2; });
                            after(it.id(), "packed " + both.second() + size);
                            undo(() -> after(it.id(), "unpacked"));
                            after(it.id(), "kept " + scope(unless($.Cart.paid, about(it.id())), () -> sleep(days(9))));
                        }).cancelOn($.Cart.dropped);
                        final Rule ask = on($.Cart.asked, it -> {
                            select(upon($.Cart.paid, about(it.id()), paid -> 0), upon($.Buyer.replied, about(it.id()), reply -> 1));
                            after(it.id(), "answered");
                        });
                        final Rule copy = on($.Cart.copied, it -> {
                            undo(() -> after(it.id(), "cleaned"));
                            after(it.id(), "copying");
                            step("copy", kontor.sdk.Do.heartbeat(seconds(30)), (key, progress) -> { for (int line = 0; ; line++) { progress.save(line); } });
                        }).cancelOn($.Cart.dropped);
                        final Rule hold = on($.Cart.held, it -> after(it.id(), "held " + scope(unless($.Cart.paid, about(it.id())), () -> {
                            after(it.id(), "holding");
                            undo(() -> after(it.id(), "released by " + db.get($.Buyer, "clerk").id()));
                            sleep(days(9));
                        }))).retry(Retry.never());
                        final Rule look = on($.Cart.looked, it -> scope(days(1), () -> {
                            after(it.id(), "looking");
                            after(it.id(), "found " + db.get($.Buyer, "clerk").id());
                        })).retry(Retry.never());
                        final Rule book = on($.Cart.booked, it -> {
                            if (it.direct()) {
                                all(List.of(1), atOnce(1), one -> sit(it.id()));
                            } else {
                                send($.Cart.seat, new Cart.Seat(it.id()));
                            }
                        }).cancelOn($.Cart.booked).retry(Retry.never());
                        final Rule seat = on($.Cart.seat, it -> sit(it.id())).retry(Retry.never());
                        final Rule broken = on($.Cart.broken, it -> db.get($.Buyer, "nobody")).retry(Retry.never());
                        final Rule escalate = onFailure(failed -> after(failed.subject(), failed.rule() + " " + failed.code()));
                        final Rule yearly = every("0 0 1 1 *", () -> after("years", now().toString()));

                        static void collect(String id, int cents) {
                            int more = select(upon($.Cart.added, about(id), it -> it.cents()), upon($.Cart.paid, about(id), it -> 0));
                            if (more > 0) {
                                continueAs($.Cart.resumed, new Cart.Resumed(id, cents + more));
                            }
                            after(id, "total " + cents);
                        }

                        static boolean sit(String id) {
                            after(id, "seated");
                            undo(() -> after(id, "freed by " + db.get($.Buyer, "clerk").id()));
                            sleep(days(9));
                            return true;
                        }
                        static void after(String id, String line) {
                            db.upsert($.Heartbeat, id, $.Heartbeat.lines.append(line));
                        }

                        static int heartbeat(int own) {
                            return own;
                        }
                    }""");

    @TempDir
    Path folder;

    @AutoClose
    private Stage stage;

    private Operator operator;

    @BeforeEach
    void start() throws IOException, InterruptedException {
        stage = new Stage(folder, SHOP);
        operator = stage.operator();
    }

    private String send(String verb, String id) {
        return operator.send("Cart." + verb, "{'id':'" + id + "'}");
    }

    private String add(int cents) {
        return operator.send("Cart.added", "{'id':'cart','cents':" + cents + "}");
    }

    private void awaitLines(String id, String... lines) {
        awaitLines(operator, id, lines);
    }

    static void awaitLines(Operator operator, String id, String... lines) {
        assertThat(Operator.await(
                        () -> operator.call("GET", "/db/Heartbeat/" + id, "")
                                .findPath("lines")
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList(),
                        noted -> noted.size() >= lines.length))
                .containsExactly(lines);
    }

    /** In each, the run and the branch for the cancellation wait, and the body sleeps. */
    private void awaitBothScopes() {
        awaitRuns(operator, "fulfil", "sleeping", 2);
        awaitRuns(operator, "fulfil", "waiting", 4);
    }

    static void awaitRuns(Operator operator, String rule, String state, int runs) {
        Operator.await(
                () -> operator.get("/runs?state=" + state + "&rule=Kiosk." + rule)
                        .get("items"),
                found -> found.size() >= runs);
    }

    private Printed call(String... arguments) {
        return kontor(Stream.concat(Stream.of(arguments), Stream.of("--url", operator.url()))
                .toArray(String[]::new));
    }

    @Test
    void openRunsPassACheckAndMoveToAReleaseThatRenamesTheirEvents() {
        add(1);
        operator.awaitState(add(2), "completed");
        send("ordered", "a");
        send("ordered", "b");
        awaitBothScopes();
        awaitRuns(operator, "resume", "waiting", 1);
        var next = SHOP.edit("total ", "sum ")
                .edit("@Verb public record Added", "@Was(\"added\") @Verb public record Put")
                .edit("$.Cart.added", "$.Cart.put")
                .edit("@Verb public record Dropped", "@Was(\"dropped\") @Verb public record Left")
                .edit("$.Cart.dropped", "$.Cart.left")
                .edit("final Rule fulfil", "@Was(\"fulfil\") final Rule deliver")
                .jar(folder);

        var checked = call("check", "--business", next.toString());
        assertThat(checked.exit()).as(checked::toString).isZero();
        assertThat(stage.deploy(next).lines()).noneMatch(line -> line.matches(".*[1-9] stay.*"));
        operator.awaitState(operator.send("Cart.put", "{'id':'cart','cents':4}"), "completed");
        send("paid", "cart");
        send("left", "a");
        send("paid", "b");

        awaitLines("cart", "sum 7");
        awaitLines("a", "packed box2", "unpacked");
        awaitLines("b", "packed box2", "kept false");
    }

    @Test
    void aBacktestReproducesTheRunsAndFindsAnEditInAContinuation() {
        IntStream.of(1, 2, 4).forEach(this::add);
        send("paid", "cart");
        send("broken", "c");
        var cancelled = send("ordered", "a");
        send("ordered", "b");
        awaitBothScopes();
        send("dropped", "a");
        send("paid", "b");
        operator.awaitState(cancelled, "cancelled");
        awaitLines("b", "packed box2", "kept false");
        awaitLines("cart", "total 7");
        awaitLines("c", "Kiosk.broken KON-2404");

        var same = backtest(SHOP.file("notes.txt", "another release"));
        assertThat(same.get("differences")).as(same::toPrettyString).isEmpty();
        assertThat(same.get("notReproduced")).as(same::toPrettyString).isEmpty();
        assertThat(Hire.differences(backtest(SHOP.edit("total ", "sum "))))
                .containsExactly("Kiosk.resume row +0 -0 ~1");
    }

    private JsonNode backtest(Sources sources) {
        return call(
                        "backtest",
                        "--json",
                        "--since",
                        "2020-01-01",
                        "--business",
                        sources.jar(folder).toString())
                .json();
    }

    @Test
    void theDiagramShowsWhatARuleWaitsForContinuesAsAndIsCancelledBy() {
        var rules = operator.get("/rules")
                .get("items")
                .valueStream()
                .collect(Collectors.toMap(
                        rule -> rule.get("rule").asText(),
                        rule -> rule.get("does").toString()));

        assertThat(rules.get("Kiosk.open")).contains("Cart.added", "Cart.paid", "Cart.resumed");
        assertThat(rules.get("Kiosk.fulfil")).contains("Cart.paid", "Cart.dropped", "Heartbeat");
        assertThat(operator.get("/rules").toString())
                .contains("\"cancelledBy\":[\"Cart.dropped\"]", "\"shared\":\"cart\"");
    }

    @Test
    void theRulesThatShareATurnShowThatItIsInUse() {
        operator.awaitState(add(1), "waiting");

        assertThat(operator.get("/rules").findParents("shared"))
                .filteredOn(gate -> gate.get("shared").asText().equals("cart"))
                .extracting(gate -> gate.get("permitsInUse").asInt())
                .containsExactly(1, 1);
    }

    @Test
    void aRunOfAPausedRuleIsCancelledBeforeItsFirstStep() {
        operator.write("POST", "/rules/Kiosk.fulfil/pause", "");
        var run = send("ordered", "a");
        send("dropped", "a");
        operator.write("POST", "/rules/Kiosk.fulfil/resume", "");

        operator.awaitState(run, "cancelled");
        assertThat(operator.count("Heartbeat", "{}")).isZero();
    }

    @Test
    void aCancellationEndsALongStepAtItsNextHeartbeat() {
        var run = send("copied", "a");
        Operator.await(() -> operator.get("/runs/" + run), view -> view.findValue("progress") != null);
        send("dropped", "a");

        operator.awaitState(run, "cancelled");
        awaitLines("a", "copying", "cleaned");
    }

    @Test
    void aRetryContinuesTheFailedCompensationOfAScopeAndThenItsRun() {
        var run = send("held", "a");
        awaitLines("a", "holding");
        send("paid", "a");
        awaitLines("a", "holding", "Kiosk.hold KON-5181");
        operator.write("POST", "/db/Buyer", "{'id':'clerk'}");

        operator.write("POST", "/runs/" + run + "/retry", "");

        operator.awaitState(run, "completed");
        awaitLines("a", "holding", "Kiosk.hold KON-5181", "released by clerk", "held false");
    }

    @Test
    void aRetryContinuesAScopeAtItsFailedStepAlthoughAnotherRuleHasAnUndo() {
        var run = send("looked", "a");
        awaitLines("a", "looking", "Kiosk.look KON-2530");
        operator.write("POST", "/db/Buyer", "{'id':'clerk'}");

        operator.write("POST", "/runs/" + run + "/retry", "");

        operator.awaitState(run, "completed");
        awaitLines("a", "looking", "Kiosk.look KON-2530", "found clerk");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewRunBeginsWhenAnOperatorHasFinishedTheFailedCompensationOfACommandOrBranch(boolean direct) {
        var booking = "{'id':'a','direct':" + direct + "}";
        var old = operator.send("Cart.booked", booking);
        awaitRuns(operator, direct ? "book" : "seat", "sleeping", 1);
        operator.send("Cart.booked", booking);
        var report = direct ? "Kiosk.book KON-5107" : "Kiosk.seat KON-5107";
        awaitLines("a", "seated", report);

        operator.write("POST", "/db/Buyer", "{'id':'clerk'}");
        var failed = direct
                ? old
                : operator.get("/runs?rule=Kiosk.seat").at("/items/0/id").asText();
        operator.write("POST", "/runs/" + failed + "/cancel?undo=true", "");

        operator.awaitState(old, "cancelled");
        awaitLines("a", "seated", report, "freed by clerk", "seated");
    }

    @Test
    void anErasureReachesTheEventOfALaterCase() {
        operator.write("POST", "/db/Buyer", "{'id':'ada','name':'Ada'}");
        var run = send("asked", "ada");
        operator.send("Buyer.replied", "{'id':'ada','text':'my private words'}");
        operator.awaitState(run, "completed");
        assertThat(operator.get("/runs/" + run).toString()).contains("my private words");

        operator.write("POST", "/db/Buyer/ada/forget", "");

        assertThat(operator.get("/runs/" + run).toString()).doesNotContain("my private words");
    }

    @Test
    void anOperatorRunsEachPastTimeOfAScheduleOnce() {
        assertThat(call("schedules", "run", "Kiosk.yearly", "--at", "2022-01-01")
                        .exit())
                .isZero();
        awaitLines("years", "2022-01-01T00:00:00Z");

        var period = call("schedules", "run", "Kiosk.yearly", "--since", "2021-01-01", "--until", "2024-01-01");

        assertThat(period.out().lines())
                .as(period::toString)
                .hasSize(3)
                .filteredOn(line -> line.contains("had already run"))
                .singleElement()
                .asString()
                .startsWith("2022");
        awaitLines("years", "2022-01-01T00:00:00Z", "2021-01-01T00:00:00Z", "2023-01-01T00:00:00Z");
        assertThat(operator.call("POST", "/schedules/Kiosk.yearly/run?at=2022-01-02T00:00:00Z", "")
                        .toString())
                .contains("is no time of the schedule");
        assertThat(operator.call("POST", "/schedules/Kiosk.yearly/run?at=2999-01-01T00:00:00Z", "")
                        .toString())
                .contains("will run by itself");
    }
}
