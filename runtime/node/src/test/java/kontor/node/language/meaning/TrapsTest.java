package kontor.node.language.meaning;

import static kontor.sdk.Do.about;
import static kontor.sdk.Do.continueAs;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.scope;
import static kontor.sdk.Do.seconds;
import static kontor.sdk.Do.select;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.sleepUntil;
import static kontor.sdk.Do.undo;
import static kontor.sdk.Do.unless;
import static kontor.sdk.Do.upon;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import kontor.kernel.model.Json;
import kontor.node.TestNode;
import kontor.node.change.Operator;
import kontor.node.language.words.$;
import kontor.node.language.words.Recital;
import kontor.sdk.Business;
import kontor.sdk.Refusal;
import kontor.sdk.Rule;
import kontor.sdk.words.Event;
import kontor.testkit.Rehearsal;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Seven programs that are easy to get wrong give the same right result in a rehearsal and on a node. The subject names the program. */
@Tag("slow")
class TrapsTest {
    @AutoClose
    private static final TestNode NODE = TestNode.start(null, Map.of(), Programs.class);

    static final class Programs implements Business {
        final Rule refusal = on($.Recital.begun, it -> {
                    try {
                        scope(unless($.Recital.halted, about(it.id())), () -> {
                            throw refuse("sold out");
                        });
                    } catch (Refusal refused) {
                        note(it.id(), refused.getMessage());
                    }
                })
                .when(it -> it.id().equals("refusal"));

        final Rule reason = on(
                        $.Recital.begun,
                        it -> note(
                                it.id(),
                                select(
                                        upon($.Recital.cued, about(it.id()), _ -> "approved"),
                                        upon($.Recital.prompted, about(it.id()), no -> "rejected " + no.number()))))
                .when(it -> it.id().equals("reason"));

        final Rule handover = on($.Recital.begun, it -> {
                    next($.Recital.halted, about(it.id()));
                    continueAs($.Recital.resumed, new Recital.Resumed(it.id(), it, Instant.EPOCH, 0));
                })
                .when(it -> it.id().equals("handover"));

        final Rule successor = on($.Recital.resumed, it -> {
            note(it.id(), "read " + next($.Recital.cued, about(it.id())).number());
            continueAs($.Recital.resumed, it);
        });

        final Rule orders = on($.Recital.cued, order -> {
                    var unpaid = new ArrayDeque<>(List.of(order.number()));
                    while (!unpaid.isEmpty()) {
                        select(
                                upon($.Recital.cued, about(order.id()), further -> unpaid.add(further.number())),
                                upon(
                                        $.Recital.prompted,
                                        about(order.id()),
                                        payment ->
                                                note(order.id(), unpaid.remove() + " paid with " + payment.number())));
                    }
                })
                .joiningOpenRun()
                .when(it -> it.id().equals("orders"));

        final Rule start = on($.Recital.cued, it -> {
                    sleep(Duration.ofMillis(300));
                    note(it.id(), "up");
                })
                .exclusiveWith("machine")
                .when(it -> it.id().equals("machine"));

        final Rule stop = on($.Recital.halted, it -> note(it.id(), "down"))
                .exclusiveWith("machine")
                .when(it -> it.id().equals("machine"));

        final Rule auction = on($.Recital.begun, it -> {
                    var deadline = in(Duration.ofMillis(100));
                    sleepUntil(deadline.plusMillis(100));
                    note(it.id(), "closed");
                    next($.Recital.halted, about(it.id()));
                    note(it.id(), next($.Recital.cued, about(it.id()), deadline).isPresent() ? "sold" : "unsold");
                })
                .when(it -> it.id().equals("auction"));

        final Rule shipment = on($.Recital.begun, it -> {
                    undo(() -> note(it.id(), "released"));
                    send($.Recital.rest, new Recital.Rest(it.id(), 9));
                })
                .cancelOn($.Recital.halted)
                .when(it -> it.id().equals("shipment"));

        final Rule ship = on($.Recital.rest, it -> {
            note(it.id(), "packed");
            undo(() -> note(it.id(), "unpacked"));
            sleep(days(it.days()));
            note(it.id(), "shipped");
            return new Recital.Rested(it.days());
        });

        private static boolean note(String id, @Nullable String line) {
            db.upsert($.Recital, id, $.Recital.lines.append(String.valueOf(line)));
            return true;
        }
    }

    /** A story that is told to a rehearsal and to the node at once. */
    private static final class Both {
        private final Rehearsal rehearsal = Rehearsal.rehearse(Programs.class);
        private final String id;

        Both(String id) {
            this.id = id;
        }

        private <P> Both send(Event<P> verb, P payload) {
            rehearsal.when(verb, payload);
            new Operator(NODE.url()).send(verb.name(), Json.text(Json.of(payload)));
            return this;
        }

        Both begin() {
            return send($.Recital.begun, new Recital.Begun(id, 0, false, true));
        }

        Both cue(int number) {
            return send($.Recital.cued, new Recital.Cue(id, number));
        }

        Both prompt(int number) {
            return send($.Recital.prompted, new Recital.Cue(id, number));
        }

        Both halt() {
            return send($.Recital.halted, new Recital.Halted(id));
        }

        Both notes(String... lines) {
            rehearsal
                    .after(seconds(1))
                    .then(world ->
                            assertThat(world.entity($.Recital, id).lines()).containsExactly(lines));
            assertThat(Operator.await(
                            () -> VirtualRecital.linesOf(NODE.store(), id), noted -> noted.size() >= lines.length))
                    .containsExactly(lines);
            return this;
        }
    }

    @Test
    void workThatRefusesEndsItsScope() {
        new Both("refusal").begin().notes("sold out");
    }

    @Test
    void aRejectionKeepsItsReason() {
        new Both("reason").begin().prompt(7).cue(1).notes("rejected 7");
    }

    @Test
    void aContinuationGetsTheUnreadEventsAndThoseInBetween() {
        new Both("handover").begin().cue(1).cue(2).halt().cue(3).notes("read 1", "read 2", "read 3");
    }

    @Test
    void onePaymentPaysOneOfTwoOrders() {
        new Both("orders")
                .cue(1)
                .cue(2)
                .prompt(8)
                .notes("1 paid with 8")
                .prompt(9)
                .cue(3)
                .prompt(10)
                .notes("1 paid with 8", "2 paid with 9", "3 paid with 10");
    }

    @Test
    void aShutdownDoesNotOvertakeASlowStart() {
        new Both("machine").cue(1).halt().notes("up", "down");
    }

    @Test
    void aLateBidDoesNotCountAlthoughTheWaitBeginsAfterIt() {
        new Both("auction").begin().notes("closed").cue(1).halt().notes("closed", "unsold");
    }

    @Test
    void aCancellationStopsTheCommandBeforeItShips() {
        new Both("shipment").begin().notes("packed").halt().notes("packed", "unpacked", "released");
    }
}
