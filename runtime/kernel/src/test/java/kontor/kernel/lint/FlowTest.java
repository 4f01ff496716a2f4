package kontor.kernel.lint;

import static kontor.sdk.Do.ai;
import static kontor.sdk.Do.api;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.next;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.step;
import static kontor.sdk.Do.user;
import static kontor.sdk.Do.where;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import kontor.sdk.EarlyAnswer;
import kontor.sdk.Lambdas.Answer;
import kontor.sdk.Lambdas.Task;
import kontor.sdk.Retry;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.API;
import kontor.sdk.builtin.API.GenerateKey;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Email.Mail;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A rule's sends, writes, waits and calls are read from its code. */
class FlowTest {
    private static List<String> of(Task rule) {
        var code = new RuleCode(FlowTest::bytes);
        return code.read(rule).does(new Wires(List.of($.class))).stream()
                .map(one -> one.kind() + " " + one.target())
                .toList();
    }

    private static byte @Nullable [] bytes(String name) {
        try (var in = FlowTest.class.getClassLoader().getResourceAsStream(name + ".class")) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void sendsAndWrites() {
        assertThat(of(() -> {
                    var held = db.list($.Delivery, where($.Delivery.state.is(Delivery.State.HELD)));
                    db.update(
                            $.Delivery, db.get($.Invoice, held.getFirst().id()).account(), $.Delivery.error.clear());
                    send($.Email.send, Mail.to("ada@example.com", "welcome").with("until", in(days(3))));
                    var key = send(
                            $.API.generateKey, new GenerateKey(held.getFirst().to()));
                    db.delete($.ApiKey, key.id());
                }))
                .containsExactly(
                        "writes Delivery.updated",
                        "sends Email.send",
                        "sends API.generateKey",
                        "writes ApiKey.deleted");
    }

    @Test
    void aConditionalWriteIsAWriteOfItsOwnNoun() {
        assertThat(of(() -> db.tryUpdate(
                        $.Task,
                        "t",
                        where($.Task.reason.is(db.get($.Invoice, "i").account())),
                        $.Task.reason.clear())))
                .containsExactly("writes Task.updated");
    }

    @Test
    void soIsAModification() {
        assertThat(of(() -> db.modify($.Task, "t", task -> task))).containsExactly("writes Task.updated");
    }

    @Test
    void aTransactionWritesWhatItChangesAndNotWhatItRequiresOrReturns() {
        assertThat(of(() -> {
                    var committed = db.atomically(tx -> {
                        tx.require($.Invoice, "i", where($.Invoice.account.is("ada")));
                        tx.update($.Delivery, "d", $.Delivery.error.clear());
                        tx.require($.Payment, "p");
                        List.of("a", "b").forEach(key -> tx.delete($.ApiKey, key));
                    });
                    db.update(
                            $.Task,
                            "t",
                            $.Task.reason.to(committed.get($.Invoice, "i").account()));
                }))
                .containsExactlyInAnyOrder("writes Delivery.updated", "writes ApiKey.deleted", "writes Task.updated");
    }

    @Test
    void nestedSends() {
        assertThat(of(() -> send(
                        $.API.generateKey,
                        new GenerateKey(
                                send($.API.generateKey, new GenerateKey("a")).id()))))
                .containsExactly("sends API.generateKey");
    }

    @Test
    void waits() {
        assertThat(of(() -> next($.Task.completed, $.Task.id.is("t-1")))).containsExactly("waits Task.completed");
    }

    @Test
    void calls() {
        assertThat(of(() -> {
                    ai.generate("say hello");
                    api.fetch("https://example.com/");
                    api.slack.send("sales", "hello");
                    api.stripe.createConnectedAccount("ada@example.com", "express");
                }))
                .containsExactly(
                        "calls ai.generate", "calls fetch", "calls slack.send", "calls stripe.createConnectedAccount");
    }

    @Test
    void theToolsOfAnAgentAreSendsAndItsRowsAreNoWrites() {
        assertThat(of(() -> {
                    var note = ai.agent("Collect.")
                            .tools($.Payment.charge, $.Refund.process)
                            .reading($.Invoice, $.Invoice.account.is("ada"))
                            .approving($.Refund.process, "books@example.com");
                    db.update($.Task, "t", $.Task.reason.to(note.ask("?")));
                }))
                .containsExactlyInAnyOrder(
                        "sends Payment.charge",
                        "sends Refund.process",
                        "waits Task.completed",
                        "calls ai.agent",
                        "writes Task.updated");
    }

    @Test
    void stepsOfOwnCodeAreShownByTheirNamesUnlessThoseAreComputed() {
        assertThat(of(() -> {
                    var phone = step("phone", String.class, key -> key);
                    step("crm", days(1), Retry.times(3), key -> new StringBuilder(phone).append("other"));
                    step("call " + phone, key -> {});
                }))
                .containsExactly("calls step.phone", "calls step.crm", "calls step");
    }

    @Test
    void methodsOfItsOwnPackageAreFollowed() {
        assertThat(of(() -> List.of("a", "b").forEach(FlowTest::write))).containsExactly("sends Email.send");
    }

    private static void write(String address) {
        send($.Email.send, Mail.text(address, "Hello", "Hello"));
    }

    private static boolean needsAccount(Answer<API.Called, API.Response> rule) {
        return new RuleCode(FlowTest::bytes)
                .read(rule)
                .does(new Wires(List.of($.class)))
                .contains(Flow.ACCOUNT);
    }

    @Test
    void aRuleThatBeginsWithAuthenticateNeedsAnAccount() {
        assertThat(needsAccount(call -> API.Response.ok(user.authenticate(call))))
                .isTrue();
        assertThat(needsAccount(call -> {
                    var account = user.authenticate(call);
                    send($.API.generateKey, new GenerateKey(account));
                    return API.Response.ok(account);
                }))
                .isTrue();
    }

    @Test
    void aRuleThatMayAnswerStrangersNeedsNone() {
        assertThat(needsAccount(call -> API.Response.ok("hello"))).isFalse();
        assertThat(needsAccount(call -> "/status".equals(call.path())
                        ? API.Response.ok("up")
                        : API.Response.ok(user.authenticate(call))))
                .isFalse();
        assertThat(needsAccount(call -> {
                    send($.API.generateKey, new GenerateKey("counted before it is refused"));
                    return API.Response.ok(user.authenticate(call));
                }))
                .isFalse();
        assertThat(needsAccount(call -> {
                    try {
                        return API.Response.ok(user.authenticate(call));
                    } catch (EarlyAnswer e) {
                        return API.Response.ok("hello, stranger");
                    }
                }))
                .isFalse();
    }
}
