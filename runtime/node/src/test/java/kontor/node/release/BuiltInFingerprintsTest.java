package kontor.node.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.run.DryRun;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunRelease;
import kontor.node.Businesses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * No release retains the built-in rules, so an upgrade that changes one of them blocks its interrupted runs (KON-5103). Even a rename
 * does. If the change is needed, update the fingerprint here. Add the old one to {@code Resumption.SAME_STEPS} if the rule takes the same steps
 * as before; else empty that set of the rule's, and say in the changelog what an operator must do.
 */
class BuiltInFingerprintsTest {
    @Test
    void noBuiltInRuleChangesUnnoticed() {
        assertThat(Businesses.load(List.of()).code().model().rules())
                .filteredOn(rule -> rule.name().startsWith("BuiltIn."))
                .map(rule -> rule.name() + " " + rule.fingerprint())
                .containsExactlyInAnyOrderElementsOf("""
                            BuiltIn.Billing.charge 39e69bdb1c34940b930e5f3f730afd2d
                            BuiltIn.Billing.credit 99614880a32c4a2614e0dd9a811f862c
                            BuiltIn.Billing.invoice 06530fbdc46955d2ffe9581c4b323a12
                            BuiltIn.Billing.issue 2d385462722d7d147691e8bf0c821c76
                            BuiltIn.Billing.payment a6bb394d3997fca7b9994f39a34e987f
                            BuiltIn.Billing.pendingPayment 3fa56a07f69975d9fdb68d088c357935
                            BuiltIn.Billing.pendingRefund 0a9c89ee17f38b84ce1356332b334bf9
                            BuiltIn.Billing.refund 0ccea2d5b8cc6ec5736f9f0c0e030604
                            BuiltIn.Checkout.advance c37718f3012f391bf09fcedc622449ae
                            BuiltIn.Checkout.cancel 2f88ef64735212ec24a41dc63c3fbfb7
                            BuiltIn.Checkout.request 771c51ecf9738b2542909a2f927cdf6b
                            BuiltIn.Checkout.webhook 884d58d7541e2a1ab9d83cd457229468
                            BuiltIn.Deliveries.deliver a1d8a01b9fbeffdc072c6821a308fe3c
                            BuiltIn.Deliveries.release 3f6990f4f7f45ee33d75f1742f7694d8
                            BuiltIn.Keys.generateKey a97797dac1275ffd39dd7c471e3e8e51
                            BuiltIn.Mail.send e4f90ed44d0828f293f641070180829b
                            BuiltIn.Notes.event 0797da3823b885ecff50229a1d6737ef
                            BuiltIn.Notes.usage d468da8df48e26583e6ff704b45a6c0a
                            BuiltIn.Reconciliation.check 4ce24c3d78ae4130bb94900aeee39c57
                            BuiltIn.Reconciliation.checkouts a888ea798dba00a867e0ccd419acd93e
                            BuiltIn.Reconciliation.disputes 636e372da23218e49dd41bcbd0e67de1
                            BuiltIn.Reconciliation.webhook a2afdb98e481d9c9db2408656cc308ab
                            BuiltIn.Slack.post aa29e0a9eb884f234406621bf4186fbb
                            BuiltIn.Tasks.complete 3f5fc3871b6a806da8b5a9ac2976bb0e
                            BuiltIn.Tasks.reassign 0ada3772bbbc2e4eeb817fee83c250ef
                            BuiltIn.Tasks.remove ecbad305c007e0e9b11823bf6f8af47b
                            BuiltIn.Tasks.reschedule c5f86143f519335459360b48596aab16
                            BuiltIn.Webhooks.deliver 14ac2c659ca674e911d4b70c5f424204
                            BuiltIn.Webhooks.forward 1
                            BuiltIn.Webhooks.manage 690609b9c78751aa7f0f77a3ef92c514
                            BuiltIn.Webhooks.replay baee4a441402074e755824e6fedacfea
                            """.lines().toList());
    }

    @ParameterizedTest
    @CsvSource({
        "charge, f96a1f1fb596368bad21f96495c39fe6, false",
        "payment, 7b8acfccb248541eca1119076df959b2, false",
        "refund, c75bd2b4967b7906ea7076931d4a3940, false",
        "invoice, e9bb54592245a3c61a9d0802c5cc0209, false",
        "charge, 36532b4e90e5ca6b6cb4d8f61995679e, false",
        "payment, 43f2c204d1b9b842cc0bfa85e564e21a, false",
        "refund, cf186dc015a415ea275d042925ae6a50, false",
        "charge, ae20907b2b2aab5ae0618f7224765586, false",
        "invoice, 644362e474bbfd8078df48d50921627c, false",
        "refund, f2385c5200d975eb5c7c80885e58b5b9, false",
        "charge, 00000000000000000000000000000000, true"
    })
    void anUpgradeBlocksAnInterruptedPaymentOnlyIfItsStepsMayDiffer(String rule, String fingerprint, boolean blocked) {
        var model = Businesses.load(List.of()).code().model();
        var message = Message.of("m", Message.EVENTS, "Old.type", "s", Instant.EPOCH, Json.object(), "");
        var run = RunRecord.accepted(
                "r", 0, "BuiltIn.Billing." + rule, message, null, fingerprint, Instant.EPOCH, RunRelease.UNKNOWN);

        var obstacle = DryRun.obstacle(model, new OpenRun(run, message, List.of()), Thread::startVirtualThread);

        // A run that gets past its fingerprint stops at its message, of which this rule does not hear.
        assertThat(obstacle.join().orElseThrow()).contains(blocked ? "it was at work" : "no longer listens");
    }
}
