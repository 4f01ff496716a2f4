package kontor.testkit;

import static kontor.sdk.Do.db;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.where;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.policy.Policies;
import kontor.sdk.Business;
import kontor.sdk.Policy;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Order;
import kontor.testkit.words.Order.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PolicyRehearsalTest {
    private static final Caller ANN = Caller.inRole("buyer").claiming("sub", "ann");
    private static final ScopedValue<Policy> TRIED = ScopedValue.newInstance();

    public static final class Counter implements Business {
        final Policy buyers = Policy.forRole("buyer")
                .reads($.Order)
                .whose($.Order.buyer, "sub")
                .only($.Order.amount, $.Order.state)
                .writes($.Order, where($.Order.state.is(State.OPEN)))
                .whose($.Order.buyer, "sub")
                .only($.Order.note, $.Order.state)
                .sends($.Order.placed)
                .fixing("buyer", "sub");

        final Rule place = on(
                $.Order.placed,
                order -> db.create($.Order, new Order(order.id(), order.buyer(), order.amount(), State.OPEN, null)));

        static final class Office {
            final Policy clerks = Policy.forRole("clerk").writes($.Order).whose($.Order.buyer, "buyers");
        }
    }

    public static final class Trial implements Business {
        final Policy tried = TRIED.get();
    }

    private static Rehearsal story() {
        return rehearse(Counter.class)
                .given($.Order, new Order("paid", "ann", 5, State.PAID, "internal"))
                .given($.Order, new Order("bobs", "bob", 7, State.OPEN, null))
                .whenAs(ANN, $.Order.placed, new Order.Placed("open", "ann", 3));
    }

    @Test
    void aCallerReadsItsOwnRowsWithTheFieldsOfTheirGrants() {
        story().afterCrashAtEveryStep().then(world -> {
            assertThat(world.as(ANN).ids($.Order)).containsExactly("open", "paid");
            assertThat(world.as(ANN).fields($.Order, "paid")).containsExactly("id", "amount", "state");
            assertThat(world.as(ANN).fields($.Order, "open")).containsExactly("id", "amount", "state", "note");
            assertThat(world.as(ANN).fields($.Order, "bobs")).isEmpty();
            assertThat(world.as(Caller.anyone()).ids($.Order)).isEmpty();
            assertThat(world.as(Caller.inRole("buyer")).ids($.Order)).isEmpty();
        });
    }

    @Test
    void aWriteMustMeetItsConditionBeforeAndAfter() {
        story().then(world -> {
            var ann = world.as(ANN);
            assertThat(ann.mayUpdate($.Order, "open", $.Order.note.to("soon"))).isTrue();
            assertThat(ann.mayUpdate($.Order, "open", $.Order.state.to(State.PAID)))
                    .isFalse();
            assertThat(ann.mayUpdate($.Order, "paid", $.Order.state.to(State.OPEN)))
                    .isFalse();
            assertThat(ann.mayUpdate($.Order, "open", $.Order.amount.minus(1L))).isFalse();
            assertThat(ann.mayUpdate($.Order, "open", $.Order.buyer.to("bob"))).isFalse();
            assertThat(ann.mayUpdate($.Order, "bobs", $.Order.note.to("mine"))).isFalse();
            assertThat(ann.mayDelete($.Order, "open")).isFalse();

            var clerk = world.as(Caller.inRole("clerk").claiming("buyers", "ann", "cy"));
            assertThat(clerk.mayUpdate($.Order, "open", $.Order.buyer.to("cy"))).isTrue();
            assertThat(clerk.mayCreate($.Order, new Order("new", "cy", 1, State.OPEN, null)))
                    .isTrue();
            assertThat(clerk.mayCreate($.Order, new Order("new", "bob", 1, State.OPEN, null)))
                    .isFalse();
            assertThat(List.of(clerk.mayDelete($.Order, "paid"), clerk.mayDelete($.Order, "bobs")))
                    .containsExactly(true, false);
        });
    }

    @Test
    void aDeniedMessageFailsTheStoryAndCanBeAskedAbout() {
        var forBob = new Order.Placed("next", "bob", 1);

        story().then(world -> {
            assertThat(world.as(ANN).maySend($.Order.placed, new Order.Placed("next", "ann", 1)))
                    .isTrue();
            assertThat(world.as(ANN).maySend($.Order.placed, forBob)).isFalse();
            assertThat(world.as(ANN).maySend($.Order.placed, new Order.Placed("bobs", "ann", 1)))
                    .isFalse();
            assertThat(world.as(ANN).maySend($.Order.repeated, forBob)).isFalse();
        });
        assertThatThrownBy(() -> story().whenAs(ANN, $.Order.placed, forBob).thenNothingFails())
                .hasMessageContaining("KON-1656");
        assertThatThrownBy(() -> story().then(world -> world.as(Caller.inRole("byer"))))
                .hasMessageContaining("no policy declares the role 'byer'");
    }

    static Stream<Arguments> mistakes() {
        var buyer = Policy.forRole("buyer");
        return Stream.of(
                Arguments.of(
                        buyer.sends($.Order.placed).fixing("byer", "sub"),
                        "names the field 'byer', which Order.placed does not have"),
                Arguments.of(buyer.reads($.Order).whose("buyer.id", "sub"), "names the field 'buyer.id'"),
                Arguments.of(buyer.reads($.Order).whose($.Order.amount, "sub"), "claims are texts"),
                Arguments.of(buyer.sends($.Order.placed).fixing("amount", "sub"), "claims are texts"),
                Arguments.of(buyer.reads($.Order).whose($.Order.buyer, ""), "expected a name such as sub"),
                Arguments.of(buyer.sends($.Order.placed).about($.Order), "its own role reads none"),
                Arguments.of(buyer.sends($.Order.created), "which callers cannot send"),
                Arguments.of(Policy.forRole(null).reads($.Order), "expected a name of up to 64 letters"),
                Arguments.of(Policy.forRole("Admin").reads($.Order), "is built in"),
                Arguments.of(Policy.forAnyone().writes($.Order), "lets anyone write Order"),
                Arguments.of(
                        Policy.forAnyone().reads($.Order).whose($.Order.buyer, "sub"),
                        "which such callers do not have"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aPolicyThatDoesNotFitIsRefusedWhenItIsLoaded(Policy policy, String problem) {
        assertThatThrownBy(() -> ScopedValue.where(TRIED, policy).run(() -> rehearse(Trial.class)))
                .hasFieldOrPropertyWithValue("code", "KON-1135")
                .hasMessageContainingAll("the policy Trial.tried", problem);
    }

    private static List<String> warnings(Policy policy) {
        return ScopedValue.where(TRIED, policy)
                .call(() -> new Policies(RehearsalModel.model(List.of(Trial.class))).warnings());
    }

    private static String signature(Policy policy) {
        var model = ScopedValue.where(TRIED, policy).call(() -> RehearsalModel.model(List.of(Trial.class)));
        return Caller.inRole("clerk").grantsIn(model).scope(model.noun("Order")).signature();
    }

    @Test
    void aReaderSharesNoLiveQueryWithAWriterOfTheSameRowsBecauseOnlyTheWriterSeesTheirDeletion() {
        var open = where($.Order.state.is(State.OPEN));
        var reader = Policy.forRole("clerk").reads($.Order, open);

        assertThat(signature(reader))
                .isEqualTo(signature(reader))
                .isNotEqualTo(signature(Policy.forRole("clerk").writes($.Order, open)));
    }

    @Test
    void aClaimedFieldWithoutAnIndexIsReported() {
        assertThat(warnings(Policy.forRole("buyer").reads($.Order).whose($.Order.buyer, "sub")))
                .isEmpty();
        assertThat(warnings(Policy.forRole("buyer").reads($.Order).whose($.Order.note, "sub")))
                .singleElement()
                .asString()
                .startsWith("KON-1136")
                .contains("'note'", "@Indexed");
    }
}
