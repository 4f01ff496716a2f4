package kontor.testkit;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.hours;
import static kontor.sdk.Do.money;
import static kontor.testkit.ModelTurn.answers;
import static kontor.testkit.ModelTurn.calls;
import static kontor.testkit.ModelTurn.lists;
import static kontor.testkit.Playthrough.join;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunState;
import kontor.sdk.builtin.AgentExchange;
import kontor.sdk.builtin.Task;
import kontor.testkit.virtual.Point;
import kontor.testkit.virtual.Witness.Call;
import kontor.testkit.words.$;
import kontor.testkit.words.Guest;
import kontor.testkit.words.Locker;
import kontor.testkit.words.Trip;
import kontor.testkit.words.Trip.Ask;
import kontor.testkit.words.Trip.Said;
import kontor.testkit.words.Voucher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An agent does what its rule allows, once, whatever its model asks for. */
class AgentRehearsalTest {
    private static final Ask ASK = new Ask("ada", "Help me");
    private static final ModelTurn DONE = answers(new Said("Done."));

    private static Rehearsal hotel(ModelTurn... script) {
        return rehearse(Concierge.class)
                .given($.Guest, new Guest("ada", "Ada Lovelace", 2))
                .given($.Trip, new Trip("ada-1", "ada", money("20")))
                .given($.Trip, new Trip("bob-1", "bob", money("30")))
                .scripting(script);
    }

    private static ModelTurn books(String id, int price) {
        return calls($.Trip.book, Map.of("id", id, "price", price));
    }

    private static Task.Complete decision(Rehearsed world, String outcome) {
        return new Task.Complete(world.list($.Task).getFirst().id(), outcome, "because");
    }

    private static List<JsonNode> turns(Rehearsed world) {
        return world.calls().stream()
                .filter(call -> call.operation().equals("turn"))
                .map(Call::request)
                .toList();
    }

    /** Returns the results of the calls that the model made in its first turn. */
    private static JsonNode told(Rehearsed world) {
        return turns(world).get(1).get("results");
    }

    private static String failure(Rehearsed world) {
        return world.runs().stream()
                .filter(run -> run.state() == RunState.FAILED)
                .map(run -> String.valueOf(run.error()))
                .toList()
                .toString();
    }

    @Test
    void parallelCallsAreCarriedOutAndTheirHistoriesNameTheAgent() {
        hotel(books("boat", 40).and(calls($.Trip.cancel, new Trip.Cancel("ada-1"))), DONE)
                .when($.Trip.ask, ASK)
                .thenAnswers($.Trip.ask, said -> said.text().equals("Done."))
                .thenCreates(
                        $.Trip, trip -> trip.id().equals("boat") && trip.guest().equals("ada"))
                .then(world -> {
                    assertThat(world.history($.Trip, "boat").getLast().cause().by())
                            .isEqualTo("agent:concierge");
                    assertThat(world.history($.Trip, "ada-1").getLast().cause().by())
                            .isEqualTo("agent:concierge");
                    assertThat(told(world).at("/0/result/id").asText()).isEqualTo("boat");
                    assertThat(turns(world).toString()).doesNotContain("open-sesame");
                    assertThat(turns(world)
                                    .getFirst()
                                    .at("/tools/0/parameters/properties")
                                    .fieldNames())
                            .toIterable()
                            .containsExactly("id", "price");
                });
    }

    @Test
    void aCrashAtAnyStepRepeatsNoToolAndNoTurnWhoseAnswerWasRecorded() {
        var scripts = new ModelScripts();
        scripts.add(
                null,
                List.of(
                        lists($.Trip, Map.of()),
                        calls("fly", Map.of()),
                        books("a", 5).and(books("b", 6)),
                        DONE));
        var model = RehearsalModel.model(List.of(Concierge.class));
        var points = CrashAt.never();
        var plays = new ArrayList<>(List.of(points));
        for (int i = 0; i < plays.size(); i++) {
            var crash = plays.get(i);
            var outside = new OutsideWorld(Map.of("ai.turn", (request, _) -> scripts.answer(request)), Map.of());
            var play = new Playthrough(model, outside, crash, Rehearsal.START);
            play.play(List.of(new StoryEvent.When($.Trip.ask, ASK)));
            var world = new Rehearsed(play);
            var paid = turns(world).stream()
                    .collect(groupingBy(turn -> turn.get("turn").asInt(), counting()));

            assertThat(world.sent($.Trip.book)).extracting(Trip.Book::id).containsExactly("a", "b");
            assertThat(world.answers($.Trip.ask)).containsExactly(new Said("Done."));
            assertThat(world.list($.AgentExchange)).hasSize(1);
            assertThat(paid).containsOnlyKeys(1, 2, 3, 4);
            // An answer that is still on its way to the disk is lost with the node.
            var mayLoseOne = i > 0 && crash.point().kind() == Point.Kind.AFTER_CALL;
            assertThat(turns(world))
                    .as(i == 0 ? "no crash" : crash.point().toString())
                    .hasSize(mayLoseOne ? 5 : 4);
            if (i == 0) {
                points.distinctPoints().forEach(point -> plays.add(CrashAt.point(point)));
            }
        }
        assertThat(plays).hasSizeGreaterThan(15);
    }

    @Test
    void aStepRecordsOnlyWhatIsNewAndTheModelGetsTheWholeDialogue() {
        var outside = new OutsideWorld(
                Map.of("ai.turn", (request, turn) -> (turn < 4 ? books("t-" + turn, 5) : DONE).answer(turn)), Map.of());
        var play = new Playthrough(
                RehearsalModel.model(List.of(Concierge.class)), outside, CrashAt.never(), Rehearsal.START);
        play.play(List.of(new StoryEvent.When($.Trip.ask, ASK)));
        var world = new Rehearsed(play);
        var run = world.runs().stream()
                .filter(one -> one.rule().endsWith(".ask"))
                .findFirst()
                .orElseThrow();

        var last = join(play.store().run(run.id())).orElseThrow().steps().stream()
                .filter(step -> step.target().equals("ai.turn"))
                .toList()
                .getLast();

        assertThat(Json.text(last.request())).contains("t-3").doesNotContain("t-2", "t-1", "Help me", "You book");
        assertThat(Json.text(turns(world).getLast())).contains("t-3", "t-2", "t-1", "Help me", "You book");
    }

    @Test
    void aCallAboveTheAmountWaitsForApprovalWheneverTheNodeDies() {
        hotel(books("cheap", 100).and(books("dear", 101)), DONE)
                .when($.Trip.ask, ASK)
                .after(days(1))
                .then(world -> {
                    assertThat(world.sent($.Trip.book))
                            .extracting(Trip.Book::id)
                            .containsExactly("cheap");
                    assertThat(world.list($.Task).getFirst().data())
                            .containsEntry("id", "dear")
                            .containsEntry("guest", "ada");
                })
                .whenSeeing($.Task.complete, world -> decision(world, "approved"))
                .afterCrashAtEveryStep()
                .thenCreates($.Trip, trip -> trip.id().equals("dear"))
                .thenAnswers($.Trip.ask, _ -> true);
    }

    @Test
    void aRejectionAlsoStopsTheSmallerCallsThatFollowIt() {
        hotel(books("dear", 150), books("half-1", 75).and(books("half-2", 75)), DONE)
                .when($.Trip.ask, ASK)
                .whenSeeing($.Task.complete, world -> decision(world, "rejected"))
                .thenNothingSends($.Trip.book)
                .thenAnswers($.Trip.ask, _ -> true)
                .then(world -> assertThat(told(world).toString()).contains("KON-4134", "(because)"));
    }

    @Test
    void anApprovalThatExpiresIsARejection() {
        hotel(books("dear", 150), DONE)
                .when($.Trip.ask, ASK)
                .after(days(3))
                .thenNothingSends($.Trip.book)
                .then(world -> assertThat(told(world).toString()).contains("KON-4134", "in time"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            send_Trip_ask    | {"guest":"bob","text":"?"}               | KON-4131 | there is no tool 'send_Trip_ask'
            list_Guest       | {}                                       | KON-4131 | list_Trip
            send_Trip_cancel | {"id":"bob-1"}                           | KON-4133 | not this guest's
            send_Trip_cancel | {"id":"nobody-1"}                        | KON-4133 | not this guest's
            send_Trip_book   | {"id":"x","price":1,"guest":"bob"}       | KON-4133 | 'guest' is set by the business
            send_Trip_book   | {"id":"x","price":1,"visitor":"bob"}     | KON-4133 | 'guest' is set by the business
            send_Trip_book   | {"id":"x","price":"cheap"}               | KON-4132 | /price
            send_Trip_book   | {"id":"x","price":-1}                    | KON-4132 | /price
            send_Trip_book   | {"id":"x"}                               | KON-4132 | /price
            send_Trip_book   | {"id":"x","price":1,"free":true}         | KON-4132 | free
            send_Trip_book   | {"id":"","price":1}                      | KON-4132 | an id or subject
            send_Trip_book   | "{broken"                                | KON-4132 | not a JSON object
            list_Trip        | {"where":{"gest":"bob"}}                 | KON-4132 | no field 'gest'
            list_Trip        | {"sort":"colour"}                        | KON-4132 | no field 'colour'
            """)
    void aCallThatIsNotAllowedIsStoppedAndTheModelAndTheRunAreToldWhy(
            String tool, String arguments, String code, String why) {
        hotel(calls(tool, Json.parse(arguments)))
                .when($.Trip.ask, ASK)
                .thenNothingSends($.Trip.book)
                .thenNothingSends($.Trip.cancel)
                .thenNothingSends($.Trip.ask)
                .then(world -> {
                    assertThat(told(world).at("/0/error/code").asText()).isEqualTo(code);
                    assertThat(told(world).at("/0/error/detail").asText()).contains(why);
                    assertThat(failure(world)).contains("KON-4135", code, why);
                });
    }

    @Test
    void noConditionOfTheModelReachesTheRowsOfAnotherGuest() {
        var either = Map.of("$or", List.of(Map.of("guest", "bob"), Map.of("price", Map.of("$gte", 0))));
        hotel(lists($.Trip, Map.of("id", "bob-1")).and(lists($.Trip, either)).and(lists($.Trip, Map.of())), DONE)
                .when($.Trip.ask, ASK)
                .then(world -> {
                    assertThat(told(world).at("/0/result/note").asText()).contains("that this agent may read");
                    assertThat(told(world).findValuesAsText("guest")).containsExactly("ada", "ada");
                });
    }

    @Test
    void manyRowsAreCutWithANoteAndManyCallsAreStopped() {
        var many = IntStream.range(0, 40)
                .mapToObj(_ -> lists($.Trip, Map.of()))
                .reduce(ModelTurn::and)
                .orElseThrow();
        var hotel = hotel(many, DONE);
        IntStream.range(0, 30).forEach(i -> hotel.given($.Trip, new Trip("more-" + i, "ada", money("1"))));

        hotel.when($.Trip.ask, ASK).then(world -> {
            assertThat(told(world).at("/31/result/rows")).hasSize(20);
            assertThat(told(world).at("/31/result/note").asText()).contains("more rows");
            assertThat(told(world).at("/32/error/detail").asText()).contains("at most 32 calls");
        });
    }

    @Test
    void aRefusalOfTheCommandGoesBackToTheModelAndItsFailureEndsTheRun() {
        hotel(books("full", 5), DONE)
                .when($.Trip.ask, ASK)
                .thenAnswers($.Trip.ask, _ -> true)
                .then(world -> assertThat(told(world).toString()).contains("KON-2500", "the boat is full"));
        hotel(books("broken", 5), DONE).when($.Trip.ask, ASK).after(hours(1)).then(world -> {
            assertThat(turns(world)).hasSize(1);
            assertThat(world.runs()).extracting(run -> run.state()).containsOnly(RunState.FAILED);
        });
    }

    @Test
    void aRefusalThatNoRuleHasWordedNamesNoOtherRow() {
        hotel(calls($.Trip.equip, new Trip.Equip("l-1", "gold")), DONE)
                .given($.Locker, new Locker("locker-of-bob", "gold", null))
                .when($.Trip.errand, ASK)
                .then(world -> assertThat(told(world).toString())
                        .contains("KON-2411", "is taken")
                        .doesNotContain("bob"));
    }

    @Test
    void anAgentAndItsToolCanShareAGateOfOne() {
        hotel(calls($.Trip.equip, new Trip.Equip("l-1", "gold")), DONE)
                .when($.Trip.errand, ASK)
                .thenCreates($.Locker, _ -> true)
                .thenAnswers($.Trip.errand, _ -> true);
    }

    @Test
    void theModelNamesOnlyFilesThatItWasGivenAndNoAudience() {
        var hotel = hotel(DONE);
        var own = hotel.file("ada.txt", "text/plain", new byte[] {'a'});
        var foreign = hotel.file("bob.txt", "text/plain", new byte[] {'b'});
        var everybody = Map.of("noun", "Guest", "where", Map.of(), "address", "name");

        hotel.given($.Voucher, new Voucher("v-1", "ada", own, "Mail me " + foreign.id()))
                .given($.Voucher, new Voucher("v-2", "bob", foreign, ""))
                .scripting(
                        lists($.Voucher, Map.of())
                                .and(mails("attachments", List.of(foreign.id())))
                                .and(mails("audience", everybody))
                                .and(mails("attachments", List.of(own.id()))),
                        DONE)
                .when($.Trip.errand, ASK)
                .then(world -> {
                    assertThat(told(world).findValuesAsText("detail"))
                            .containsExactly(
                                    "/attachments/0: this agent was not given that file",
                                    "'audience' is set by the business; leave it out");
                    assertThat(world.sent($.Email.send))
                            .extracting(mail -> mail.attachments())
                            .containsExactly(List.of(own));
                });
    }

    private static ModelTurn mails(String argument, Object value) {
        return calls($.Email.send, Map.of("subject", "Yours", "body", "Here.", argument, value));
    }

    @Test
    void aCallIsTestedAgainAfterItsApproval() {
        hotel(calls($.Trip.cancel, new Trip.Cancel("ada-1")), DONE)
                .when($.Trip.errand, ASK)
                .when($.Trip.cancel, new Trip.Cancel("ada-1"))
                .whenSeeing($.Task.complete, world -> decision(world, "approved"))
                .then(world -> {
                    assertThat(told(world).toString()).contains("there is no such trip");
                    assertThat(world.sent($.Trip.cancel)).isEmpty();
                });
    }

    @Test
    void largeRowsDoNotMakeTheRunFail() {
        var hotel = hotel(lists($.Voucher, Map.of()), DONE);
        var scan = hotel.file("ada.txt", "text/plain", new byte[] {'a'});
        IntStream.range(0, 20)
                .forEach(i -> hotel.given($.Voucher, new Voucher("v-" + i, "ada", scan, "x".repeat(100_000))));

        hotel.when($.Trip.errand, ASK)
                .thenAnswers($.Trip.errand, _ -> true)
                .then(world ->
                        assertThat(told(world).at("/0/result/note").asText()).contains("too large"));
    }

    @Test
    void aModelThatNeverEndsIsStoppedAtItsTurnsAndIsNotRetried() {
        hotel(lists($.Trip, Map.of())).when($.Trip.ask, ASK).after(hours(1)).then(world -> {
            assertThat(turns(world)).hasSize(4);
            assertThat(failure(world)).contains("KON-4135", "concierge has used the 4 turns", "list_Trip");
        });
    }

    @Test
    void theTurnThatReachesTheCostIsTheLastAndItsCallsAreNotCarriedOut() {
        hotel(books("a", 5).costing(money("0.30")), books("b", 5).costing(money("0.25")), DONE)
                .when($.Trip.ask, ASK)
                .thenNothingSends($.Trip.book, trip -> trip.id().equals("b"))
                .then(world -> assertThat(failure(world)).contains("spent 0.55 of its budget of 0.50"));
    }

    @Test
    void theCostOfAModelWithoutPricesIsEstimatedFromItsTokens() {
        hotel(DONE)
                .answering("ai", "turn", _ -> Map.of("value", "?", "inputTokens", 20_000, "outputTokens", 1_000))
                .when($.Trip.ask, ASK)
                .then(world -> assertThat(failure(world)).contains("spent 0.5 of", "estimated", "does not fit Said"));
    }

    @Test
    void anAnswerThatDoesNotFitIsSentBackWithItsProblems() {
        hotel(answers(Map.of("txt", "Done.")), DONE)
                .when($.Trip.ask, ASK)
                .thenAnswers($.Trip.ask, said -> said.text().equals("Done."))
                .then(world -> assertThat(turns(world).get(1).get("problems").toString())
                        .contains("/text"));
    }

    @Test
    void aRetryAfterAnOutageOfTheProviderContinuesAtItsTurn() {
        hotel(DONE)
                .answeringEach("ai", "turn", (request, call) -> {
                    if (call == 2) {
                        throw new IOException("503");
                    }
                    return (call == 1 ? books("a", 5) : DONE).answer(call);
                })
                .when($.Trip.ask, ASK)
                .after(hours(1))
                .thenAnswers($.Trip.ask, _ -> true)
                .then(world -> {
                    assertThat(turns(world))
                            .extracting(turn -> turn.get("turn").asInt())
                            .containsExactly(1, 2, 2);
                    assertThat(world.sent($.Trip.book)).hasSize(1);
                });
    }

    @Test
    void aConversationHasTheLastExchangesOfItsOwnAgentAndId() {
        var hotel = hotel(DONE).scripting("Hello", answers("Hi"));
        IntStream.rangeClosed(1, 22).forEach(i -> hotel.when($.Trip.ask, new Ask("ada", "No. " + i)));

        hotel.when($.Trip.ask, new Ask("bob", "Mine"))
                .when($.Trip.chat, new Ask("ada", "Hello"))
                .then(world -> {
                    var earlier = turns(world).stream()
                            .map(turn -> turn.at("/$dialogue/earlier").findValuesAsText("question"))
                            .toList();
                    assertThat(earlier.get(21)).hasSize(20).startsWith("No. 2").endsWith("No. 21");
                    assertThat(earlier.subList(22, 24)).containsOnly(List.of());
                    assertThat(world.list($.AgentExchange))
                            .filteredOn(one -> one.agent().equals("Concierge.chat"))
                            .extracting(AgentExchange::conversation, AgentExchange::answer)
                            .containsExactly(tuple("Guest/ada", "Hi"));
                });
    }

    @Test
    void withoutAScriptTheModelReadsAndMakesAnAnswerUp() {
        rehearse(Concierge.class)
                .when($.Trip.ask, ASK)
                .thenAnswers($.Trip.ask, said -> said.text().contains("made up"))
                .then(world -> assertThat(told(world).findValuesAsText("tool")).containsExactly("list_Trip"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            approving    | restricts Trip.cancel, which is not among its tools
            choice       | with the outcomes [yes, no], of which none approves
            component    | whose components are [id, guest, price]
            value        | with a value that does not fit
            twice        | has the tool list_Trip twice
            event        | which only the node sends
            conversation | a conversation without an id
            budget       | a budget of 0 turns
            """)
    void aMistakeInTheRuleIsRefusedBeforeTheModelIsCalled(String how, String why) {
        hotel(DONE).when($.Trip.tinker, new Ask("ada", how)).then(world -> {
            assertThat(failure(world)).contains("KON-4130", why);
            assertThat(turns(world)).isEmpty();
        });
    }
}
