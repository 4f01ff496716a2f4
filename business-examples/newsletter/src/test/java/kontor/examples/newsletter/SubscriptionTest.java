package kontor.examples.newsletter;

import static kontor.examples.vocabulary.Person.Subscribed.FREE;
import static kontor.examples.vocabulary.Person.Subscribed.PAID;
import static kontor.sdk.Do.*;
import static kontor.testkit.TestPaymentMethod.*;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import kontor.examples.patterns.Dunning;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Article;
import kontor.examples.vocabulary.Person;
import kontor.examples.vocabulary.Readership;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Email;
import kontor.sdk.builtin.Task;
import kontor.testkit.Rehearsal;
import kontor.testkit.Rehearsed;
import kontor.testkit.TestPaymentMethod;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** From a stranger to a paying reader, and back. */
@Tag("slow")
class SubscriptionTest {
    private static final String ADA = "ada@example.com";
    private static final String ACCOUNT = Readers.account(ADA);
    private static final Email.Unsubscribed LEAVES = new Email.Unsubscribed(ADA, "newsletter");

    private static Rehearsal start() {
        return Rehearsal.rehearse(NewsletterBusiness.class, Dunning.class);
    }

    private static Rehearsal paying(TestPaymentMethod method) {
        return start().when($.Person.subscribes, new Person.Subscribes(ADA, PAID))
                .whenPays(ACCOUNT, method);
    }

    private static Consumer<Rehearsed> gets(Person.@Nullable Subscribed edition, int monthsPaid) {
        return world -> {
            assertThat(world.entity($.Person, ADA).subscription()).isEqualTo(edition);
            assertThat(world.charges()).hasSize(monthsPaid);
        };
    }

    @Test
    void aFreeReaderConfirmsTheAddressAndGetsMailsUntilSheUnsubscribes() {
        start().when($.Person.subscribes, new Person.Subscribes(" Ada@example.com", FREE))
                .then(gets(null, 0))
                .whenSeeing(
                        $.Task.complete,
                        world -> new Task.Complete(world.list($.Task).getFirst().id(), "yes", null))
                .when($.Email.unsubscribed, new Email.Unsubscribed(ADA, "promotions"))
                .when($.Article.approved, new Article("a-1", "One", "Text", null))
                .when($.Email.unsubscribed, LEAVES)
                .when($.Article.approved, new Article("a-2", "Two", "Text", null))
                .then(world -> assertThat(world.deliveries())
                        .filteredOn(mail -> mail.unsubscribe() != null)
                        .extracting(Delivery::subject)
                        .containsExactly("One"));
    }

    @Test
    void aPayingReaderIsChargedEachMonthAndKeepsTheLastOneAfterCancelling() {
        paying(CARD)
                .after(days(35))
                .when($.Readership.cancel, new Readership.Cancel("Ada@example.com"))
                .after(days(20))
                .then(gets(PAID, 2))
                .after(days(10))
                .then(gets(FREE, 2))
                .thenNothingFails();
    }

    @Test
    void anOverdueReaderFallsBackToFreeAndRecoversByPaying() {
        paying(CARD)
                .givenPaymentMethod(ACCOUNT, EXPIRED_CARD)
                .after(days(70))
                .then(gets(FREE, 1))
                .thenCreates($.Delivery, mail -> mail.to().equals(ADA) && "invoice-unpaid".equals(mail.template()))
                .whenPays(ACCOUNT + ":2026-12-02", CARD)
                .after(days(25))
                .then(gets(PAID, 2))
                .after(days(10))
                .then(gets(PAID, 3))
                .thenNothingFails();
    }

    @ParameterizedTest
    @EnumSource(names = {"CARD", "SECURE_CARD", "FAILING_DEBIT"})
    void nobodyIsChargedAfterUnsubscribing(TestPaymentMethod method) {
        paying(method)
                .when($.Email.unsubscribed, LEAVES)
                .givenPaymentMethod(ACCOUNT, CARD)
                .after(days(40))
                .then(gets(null, method == CARD ? 1 : 0))
                .thenNothingFails();
    }

    @Test
    void aReaderWhoWasEnteredAsPaidIsNotBilledEvenIfSomebodyAsksInHerName() {
        start().given($.Person, new Person(ADA, null, null, PAID))
                .when($.Person.subscribes, new Person.Subscribes(ADA, PAID))
                .after(days(40))
                .then(gets(PAID, 0));
    }
}
