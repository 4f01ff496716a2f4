package kontor.testkit;

import static kontor.sdk.Do.on;
import static kontor.sdk.Do.where;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kontor.kernel.policy.Opening;
import kontor.kernel.policy.Policies;
import kontor.sdk.Business;
import kontor.sdk.KontorEdition;
import kontor.sdk.Policy;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Task;
import kontor.testkit.words.$;
import kontor.testkit.words.Mark;
import kontor.testkit.words.Order;
import kontor.testkit.words.Order.State;
import kontor.testkit.words.Slot;
import kontor.testkit.words.Trip;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PolicyChoicesTest {
    private static final ScopedValue<Policy> TRIED = ScopedValue.newInstance();
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final Caller ANN =
            Caller.inRole("buyer").claiming("sub", "ann").claiming("email", "Ann@example.com");
    private static final Policy BUYER = Policy.forRole("buyer");
    private static final Policy.Rows<Order> OWN = BUYER.reads($.Order).whose($.Order.buyer, "sub");
    private static final Policy ALSO_OPEN =
            OWN.reads($.Order, where($.Order.state.is(State.OPEN))).withoutHistory();

    public static final class Trial implements Business {
        final Policy tried = TRIED.get();
        final Rule ask = on($.Trip.ask, _ -> new Trip.Said("yes"));
    }

    @KontorEdition(2)
    public static final class NewTrial implements Business {
        final Policy tried = TRIED.get();
    }

    private static void after(Duration time, Policy policy, Consumer<CallerView> look) {
        after(Trial.class, time, policy, look);
    }

    private static void inEditionTwo(Policy policy, Consumer<CallerView> look) {
        after(NewTrial.class, Duration.ofSeconds(1), policy, look);
    }

    private static void after(
            Class<? extends Business> business, Duration time, Policy policy, Consumer<CallerView> look) {
        ScopedValue.where(TRIED, policy)
                .run(() -> Rehearsal.rehearse(business)
                        .at(START)
                        .given($.Order, new Order("anns", "ann", 5, State.PAID, "aNN@Example.com"))
                        .given($.Order, new Order("bobs", "bob", 7, State.OPEN, "joann@example.com"))
                        .given($.Trip, new Trip("ann", "bob", BigDecimal.ONE))
                        .given($.Mark, new Mark("m", "ann", ""))
                        .given(
                                $.Task,
                                new Task(
                                        "t",
                                        "k",
                                        "T",
                                        null,
                                        "ann",
                                        Task.State.COMPLETED,
                                        null,
                                        null,
                                        null,
                                        null,
                                        START.plusSeconds(60)))
                        .after(time)
                        .then(world -> look.accept(world.as(ANN))));
    }

    private static void under(Policy policy, Consumer<CallerView> look) {
        after(Duration.ofSeconds(1), policy, look);
    }

    private static Policies loaded(Policy policy) {
        return ScopedValue.where(TRIED, policy).call(() -> new Policies(RehearsalModel.model(List.of(Trial.class))));
    }

    static Stream<Arguments> subjects() {
        var sends = ALSO_OPEN.sends($.Order.placed);
        return Stream.of(
                arguments(sends.aboutOwn($.Order), "anns", false),
                arguments(sends.aboutReadable($.Order), "anns bobs", false),
                arguments(sends.aboutNewId(), "new", false),
                arguments(sends.aboutNewId().sends($.Order.placed).aboutOwn($.Order), "anns new", false),
                arguments(sends.about($.Order), "anns bobs", true),
                arguments(sends, "anns bobs new", true),
                arguments(
                        OWN.writes($.Order).withHistory().sends($.Order.placed).aboutOwn($.Order), "anns", false),
                arguments(OWN.creates($.Order).sends($.Order.placed).about($.Order), "anns", false),
                arguments(OWN.sends($.Order.placed), "anns new", false),
                arguments(OWN.sends($.Order.placed).aboutAnyId(), "anns bobs new", false),
                arguments(BUYER.sends($.Order.placed), "anns bobs new", true));
    }

    @ParameterizedTest
    @MethodSource("subjects")
    void aMessageReachesAForeignRowOnlyByChoiceOrWithAWarning(Policy policy, String ids, boolean warns) {
        under(
                policy,
                ann -> assertThat(Stream.of("anns", "bobs", "new")
                                .filter(id -> ann.maySend($.Order.placed, new Order.Placed(id, "ann", 1))))
                        .containsExactly(ids.split(" ", -1)));
        assertThat(loaded(policy).warnings())
                .hasSize(warns ? 1 : 0)
                .allMatch(warning -> warning.startsWith("KON-1161 the policy Trial.tried sends Order.placed"));
    }

    private static Stream<String> sendable(CallerView ann) {
        return Stream.of("anns", "bobs", "new")
                .filter(id -> ann.maySend($.Order.placed, new Order.Placed(id, "ann", 1)));
    }

    @Test
    void inEditionTwoAMessageIsAboutTheCallersOwnRowUnlessItsAuthorSaysOtherwise() {
        var sends = ALSO_OPEN.sends($.Order.placed);

        inEditionTwo(sends, ann -> assertThat(sendable(ann)).containsExactly("anns", "new"));
        inEditionTwo(sends.about($.Order), ann -> assertThat(sendable(ann)).containsExactly("anns"));
        inEditionTwo(
                sends.aboutReadable($.Order), ann -> assertThat(sendable(ann)).containsExactly("anns", "bobs"));
        assertThatThrownBy(() -> inEditionTwo(BUYER.sends($.Order.placed), _ -> {}))
                .hasFieldOrPropertyWithValue("code", "KON-1135")
                .hasMessageContaining("aboutAnyId()");
    }

    @Test
    void inEditionTwoHistoriesFactsAndTheEndOfAnAccessAreProtected() {
        inEditionTwo(
                BUYER.reads($.Order),
                ann -> assertThat(ann.mayReadHistory($.Order, "bobs")).isFalse());
        inEditionTwo(
                BUYER.reads($.Order).withHistory(),
                ann -> assertThat(ann.mayReadHistory($.Order, "bobs")).isTrue());
        inEditionTwo(BUYER.writes($.Mark).whose($.Mark.what, "sub"), ann -> {
            assertThat(ann.ids($.Mark)).containsExactly("m");
            assertThat(ann.mayCreate($.Mark, new Mark("new", "ann", ""))).isTrue();
            assertThat(ann.mayUpdate($.Mark, "m", $.Mark.about.to("x"))).isFalse();
        });
        inEditionTwo(BUYER.writes($.Task).until($.Task.due), ann -> {
            assertThat(ann.mayUpdate($.Task, "t", $.Task.title.to("x"))).isTrue();
            assertThat(ann.mayUpdate($.Task, "t", $.Task.due.to(START.plusSeconds(3_600))))
                    .isFalse();
        });
    }

    @KontorEdition(2)
    public static final class NewClock implements Business {
        final Policy direct = BUYER.reads($.Task, where($.Task.due.above(Instant.now())));
    }

    @Test
    void inEditionTwoAPolicyThatReadsTheClockIsRefused() {
        assertThatThrownBy(() -> RehearsalModel.code(List.of(NewClock.class)))
                .hasMessageContaining("NewClock.direct reads the clock");
    }

    @Test
    void aSubjectOfAnyNameIsGuardedUnlessAClaimSetsIt() {
        var sends = BUYER.reads($.Trip).whose($.Trip.guest, "sub").sends($.Trip.ask);
        var aboutBobsTrip = new Trip.Ask("ann", "");

        under(sends, ann -> assertThat(ann.maySend($.Trip.ask, aboutBobsTrip)).isFalse());
        under(
                sends.fixing("guest", "sub"),
                ann -> assertThat(ann.maySend($.Trip.ask, aboutBobsTrip)).isTrue());
        assertThat(loaded(sends.fixing("guest", "sub")).warnings())
                .anyMatch(warning -> warning.contains("unguarded: 'text'"));
    }

    @Test
    void historyAndChangesToFactsAreReportedUntilTheAuthorChooses() {
        var open = Policy.forAnyone().reads($.Order);
        var facts = BUYER.writes($.Mark).whose($.Mark.what, "sub");

        assertThat(List.of(
                        open,
                        facts,
                        BUYER.writes($.Task).until($.Task.due).withoutHistory(),
                        OWN.withoutHistory().writes($.Order).whose($.Order.buyer, "sub")))
                .allSatisfy(policy -> assertThat(loaded(policy).warnings())
                        .singleElement()
                        .asString()
                        .startsWith("KON-1161"));
        assertThat(List.of(open.withHistory(), open.withoutHistory(), facts.withChanges()))
                .allSatisfy(policy -> assertThat(loaded(policy).warnings()).isEmpty());
        under(
                ALSO_OPEN,
                ann -> assertThat(ann.ids($.Order))
                        .hasSize(2)
                        .filteredOn(id -> ann.mayReadHistory($.Order, id))
                        .containsExactly("anns"));
    }

    @Test
    void whoMayOnlyCreateNeitherReadsNorChangesNorDeletes() {
        under(BUYER.creates($.Mark).whose($.Mark.what, "sub").creates($.Slot).whose($.Slot.id, "sub"), ann -> {
            assertThat(ann.mayCreate($.Mark, new Mark("new", "ann", ""))).isTrue();
            assertThat(ann.mayCreate($.Slot, new Slot("", 1))).isTrue();
            assertThat(ann.mayCreate($.Mark, new Mark("new", "bob", ""))).isFalse();
            assertThat(ann.ids($.Mark)).isEmpty();
            assertThat(ann.mayUpdate($.Mark, "m", $.Mark.about.to("x"))).isFalse();
            assertThat(ann.mayDelete($.Mark, "m")).isFalse();
        });
    }

    @Test
    void untilEndsAtTheInstantAtWhichSinceBegins() {
        for (int seconds : List.of(59, 60)) {
            after(
                    Duration.ofSeconds(seconds),
                    BUYER.reads($.Task).writes($.Task).until($.Task.due),
                    ann -> assertThat(ann.mayDelete($.Task, "t")).isEqualTo(seconds == 59));
            after(
                    Duration.ofSeconds(seconds),
                    BUYER.reads($.Task).since($.Task.due),
                    ann -> assertThat(ann.ids($.Task)).hasSize(seconds - 59));
        }
    }

    @Test
    void anAddressMatchesInAnyCaseInReadsWritesAndMessages() {
        under(
                BUYER.writes($.Order)
                        .whose($.Order.note, "email")
                        .sends($.Order.placed)
                        .fixing("buyer", "email"),
                ann -> {
                    assertThat(ann.ids($.Order)).containsExactly("anns");
                    assertThat(ann.mayUpdate($.Order, "anns", $.Order.note.to("ANN@example.com")))
                            .isTrue();
                    assertThat(ann.mayUpdate($.Order, "anns", $.Order.note.to("joann@example.com")))
                            .isFalse();
                    assertThat(ann.maySend($.Order.placed, new Order.Placed("anns", "ann@example.com", 1)))
                            .isTrue();
                });
        under(
                BUYER.reads($.Order)
                        .whoseExactly($.Order.note, "email")
                        .creates($.Slot)
                        .whose($.Slot.id, "email"),
                ann -> {
                    assertThat(ann.ids($.Order)).isEmpty();
                    assertThat(ann.mayCreate($.Slot, new Slot("ann@example.com", 1)))
                            .isFalse();
                });
    }

    public static final class Clocks implements Business {
        static final long STARTED = System.currentTimeMillis();

        final Policy direct = BUYER.reads($.Task, where($.Task.due.above(Instant.now())));
        final Policy fixed = BUYER.reads($.Task, where($.Task.due.above(Instant.EPOCH)));
        final Policy byField = BUYER.reads($.Order, where($.Order.amount.above(STARTED)));
        final Policy byMethod = recent();

        private static Policy recent() {
            return BUYER.reads($.Task, where($.Task.due.above(Instant.now().minusSeconds(60))));
        }
    }

    @Test
    void aPolicyThatReadsTheClockIsReported() {
        assertThat(RehearsalModel.code(List.of(Clocks.class)).warnings())
                .filteredOn(warning -> warning.startsWith("KON-1162"))
                .map(warning -> warning.replaceAll(".*Clocks\\.(\\w+) .*", "$1"))
                .containsExactly("byField", "byMethod", "direct");
    }

    static Stream<Arguments> narrowings() {
        var sends = OWN.sends($.Order.placed);
        return Stream.of(
                arguments(OWN, OWN.withoutHistory()),
                arguments(BUYER.writes($.Mark), BUYER.creates($.Mark)),
                arguments(
                        BUYER.reads($.Task),
                        BUYER.reads($.Task).until($.Task.due).withoutHistory()),
                arguments(sends.about($.Order), sends.aboutOwn($.Order)),
                arguments(sends, sends.aboutNewId()));
    }

    private static Stream<Opening> opens(Policy before, Policy after) {
        return loaded(after).openings().stream()
                .flatMap(opening -> opening.beyond(loaded(before).openings()).stream());
    }

    @ParameterizedTest
    @MethodSource("narrowings")
    void aReleaseOpensSomethingByRemovingARestrictionAndNothingByAddingIt(Policy wide, Policy narrow) {
        assertThat(opens(narrow, wide)).hasSize(1);
        assertThat(opens(wide, narrow)).isEmpty();
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                arguments(BUYER.reads($.Order).sends($.Order.placed).aboutOwn($.Order), "does not say which rows"),
                arguments(
                        OWN.reads($.Order)
                                .whose($.Order.note, "sub")
                                .sends($.Order.placed)
                                .aboutOwn($.Order),
                        "different whose"),
                arguments(OWN.sends($.Order.placed).aboutOwn($.Order).about($.Order), "in two ways"),
                arguments(OWN.until($.Order.amount), "expected an Instant"),
                arguments(OWN.withHistory().withoutHistory(), "choose it once"),
                arguments(OWN.withChanges(), "put it after writes"),
                arguments(BUYER.creates($.Order).only($.Order.note), "a new row has all fields"),
                arguments(Policy.forAnyone().creates($.Order), "lets anyone write"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aChoiceThatDoesNotFitIsRefused(Policy policy, String problem) {
        assertThatThrownBy(() -> loaded(policy))
                .hasFieldOrPropertyWithValue("code", "KON-1135")
                .hasMessageContaining(problem);
    }
}
