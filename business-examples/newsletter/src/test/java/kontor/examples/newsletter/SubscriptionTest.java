package kontor.examples.newsletter;

import static kontor.examples.vocabulary.Person.Subscribed.FREE;
import static kontor.examples.vocabulary.Person.Subscribed.PAID;
import static kontor.sdk.Do.*;
import static kontor.testkit.TestPaymentMethod.*;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import kontor.examples.patterns.Dunning;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Article;
import kontor.examples.vocabulary.Person;
import kontor.examples.vocabulary.Readership;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Email;
import kontor.sdk.builtin.Task;
import kontor.sdk.pages.PageRequest;
import kontor.sdk.pages.Pages;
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
    static final Map<String, String> SUBSCRIBES =
            Map.of("action", "choose", "plan", "paid", "interval", "month", "dueNow", "5", "price", "5");

    private static final Email.Unsubscribed LEAVES = new Email.Unsubscribed(ADA, "newsletter");

    private static Rehearsal start() {
        return Rehearsal.rehearse(NewsletterBusiness.class, Dunning.class);
    }

    private static Rehearsal paying(TestPaymentMethod method) {
        var invited = start().givenPaymentMethod(ACCOUNT, TestPaymentMethod.NONE)
                .when($.Person.subscribes, new Person.Subscribes(ADA, PAID));
        return visits(invited, ACCOUNT, SUBSCRIBES).whenPays("method:newsletter:" + ACCOUNT, method);
    }

    static Rehearsal visits(Rehearsal story, String account, Map<String, String> form) {
        return story.whenSeeing(
                Pages.verb("newsletter"),
                world -> new PageRequest(
                        Objects.requireNonNull(
                                world.entity(kontor.subscriptions.$.SubscriptionAccount, "newsletter:" + account)
                                        .token()),
                        true,
                        form,
                        null));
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
        var overdue = paying(CARD)
                .givenPaymentMethod(ACCOUNT, EXPIRED_CARD)
                .after(days(70))
                .then(gets(FREE, 1))
                .thenCreates(
                        $.Delivery, mail -> mail.to().equals(ADA) && "subscription-unpaid".equals(mail.template()));
        var debt = ACCOUNT + ":newsletter-2026-12-02-2";
        visits(overdue, ACCOUNT, Map.of("action", "pay", "invoice", debt))
                .whenPays(debt, CARD)
                .then(gets(PAID, 3))
                .after(days(25))
                .then(gets(PAID, 4))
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

    @Test
    void aReaderOfAnEarlierReleaseIsBilledWhenHerPaidMonthEnds() {
        start().given($.Person, new Person(ADA, null, null, PAID))
                .given(
                        $.Readership,
                        new Readership(ACCOUNT, ADA, Readership.Status.ACTIVE, LocalDate.parse("2026-11-20"), false))
                .after(days(17))
                .then(gets(PAID, 0))
                .after(days(32))
                .then(gets(PAID, 2))
                .thenNothingFails();
    }

    @Test
    void oneWhoHadCancelledKeepsHerPaidMonthAndPaysNothing() {
        start().given($.Person, new Person(ADA, null, null, PAID))
                .given(
                        $.Readership,
                        new Readership(ACCOUNT, ADA, Readership.Status.CANCELLED, LocalDate.parse("2026-11-20"), false))
                .after(days(17))
                .then(gets(PAID, 0))
                .after(days(32))
                .then(gets(FREE, 0));
    }
}
