package kontor.examples.apifirst;

import static kontor.examples.vocabulary.Account.Status.ACTIVE;
import static kontor.examples.vocabulary.Plan.FREE;
import static kontor.examples.vocabulary.Plan.PRO;
import static kontor.examples.vocabulary.Plan.STARTER;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.on;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.examples.vocabulary.Customer;
import kontor.examples.vocabulary.Plan;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Usage;
import kontor.testkit.Rehearsal;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The charges for an account's calls. */
class BillingTest {
    private static Account account(String id, @Nullable Plan plan) {
        return Account.of(id, id, null, plan, ACTIVE, null);
    }

    private static Rehearsal used(Rehearsal story, String account, int calls, String time) {
        for (int i = 0; i < calls; i++) {
            story.given(
                    $.Usage, new Usage(account + " " + time + " " + i, account, "/v1/echo", Instant.parse(time), 1));
        }
        return story;
    }

    @Test
    void everyAccountOfAnEarlierReleaseThatCalledGetsOneInvoiceForTheMonthThatHasEnded() {
        var story = rehearse(APIBusiness.class)
                .at(Instant.parse("2026-11-30T12:00:00Z"))
                .given($.Account, account("ada@example.com", FREE))
                .given($.Account, account("bob@example.com", PRO))
                .given($.Account, account("eve@example.com", STARTER));
        // The first and the last moment of November count for November; earlier and later ones do not.
        used(story, "ada@example.com", 1, "2026-11-01T00:00:00Z");
        used(story, "ada@example.com", 1, "2026-11-30T23:59:59.999Z");
        used(story, "ada@example.com", 1, "2026-10-31T23:59:59.999Z");
        used(story, "ada@example.com", 1, "2026-12-01T00:00:00Z");
        used(story, "bob@example.com", 3, "2026-11-15T00:00:00Z");

        story.afterCrashAtEveryStep()
                .after(days(1))
                .thenNothingFails()
                .then(world -> assertThat(world.list($.Invoice))
                        .extracting(invoice -> invoice.id() + " " + invoice.amount() + " for "
                                + invoice.items().getFirst().units())
                        .containsExactly(
                                "ada@example.com:2026-11-api 0.00 for 2", "bob@example.com:2026-11-api 0.00 for 3"));
    }

    @Test
    void usageResetsEachMonth() {
        var story = rehearse(APIBusiness.class)
                .at(Instant.parse("2026-10-31T12:00:00Z"))
                .given($.Account, account("ada@example.com", FREE));
        used(story, "ada@example.com", 1_501, "2026-10-10T00:00:00Z");
        used(story, "ada@example.com", 1_251, "2026-11-10T00:00:00Z");

        story.until(Instant.parse("2026-12-01T00:01:00Z"))
                .thenNothingFails()
                .then(world -> assertThat(world.list($.Invoice))
                        .extracting(Invoice::id, invoice -> invoice.amount().toPlainString())
                        .containsExactly(
                                org.assertj.core.groups.Tuple.tuple("ada@example.com:2026-10-api", "1.00"),
                                org.assertj.core.groups.Tuple.tuple("ada@example.com:api-2026-12-01-1", "0.50")));
    }

    @Test
    void eachCallCostsWhatThePlanOfItsTimeSaysAndTheLastDaysPlanFreesNoEarlierOnes() {
        var story = rehearse(APIBusiness.class, Staff.class)
                .at(Instant.parse("2026-11-01T00:00:01Z"))
                .when($.Customer.signup, new Customer("FREE", "ada@example.com", null, null));
        used(story, "ada@example.com", 3_000, "2026-11-10T00:00:00Z")
                .until(Instant.parse("2026-11-30T23:59:00Z"))
                .when($.Customer.signup, new Customer("PRO", "ada@example.com", null, null))
                .after(days(1))
                .thenNothingFails()
                .then(world -> assertThat(world.charges())
                        .extracting(charge -> charge.kept().toPlainString())
                        .containsExactly("4.00"));
    }

    static final class Staff implements Business {
        final Rule set = on(
                $.Customer.signup,
                customer -> db.upsert($.Account, account(customer.email(), Plan.valueOf(customer.id()))));
    }
}
