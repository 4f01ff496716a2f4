package kontor.examples.patterns;

import static java.util.Objects.requireNonNull;
import static kontor.examples.patterns.Stories.ADA;
import static kontor.examples.patterns.Stories.BOB;
import static kontor.examples.patterns.Stories.account;
import static kontor.examples.patterns.Stories.mailed;
import static kontor.examples.patterns.Stories.mails;
import static kontor.examples.patterns.Stories.referral;
import static kontor.examples.patterns.Stories.rehearse;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.refuse;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.examples.vocabulary.Invitation;
import kontor.examples.vocabulary.Plan;
import kontor.examples.vocabulary.User;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Event;
import kontor.testkit.Rehearsal;
import kontor.testkit.Rehearsed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("when-patterns-changes")
class ViralLoopTest {
    private static Account accountOf(Rehearsed world, String user) {
        return world.entity($.Account, user + "@example.com");
    }

    @Test
    void bothSidesOfAReferralGetCreditsAndUnknownOnesAnAccountWhateverCrashes() {
        rehearse(ViralLoop.class)
                .given($.User, new User("ada", "ada@example.com", null, 2L))
                .given($.Account, account("ada@example.com", Plan.STARTER))
                .when($.User.referred.by($.User), referral("ada", "bob"))
                .afterCrashAtEveryStep()
                .thenNothingFails()
                .then(world -> {
                    assertThat(accountOf(world, "ada").credits()).isEqualTo(10);
                    assertThat(accountOf(world, "ada").plan()).isEqualTo(Plan.STARTER);
                    assertThat(accountOf(world, "bob"))
                            .isEqualTo(new Account(
                                    "bob@example.com",
                                    null,
                                    null,
                                    Plan.FREE,
                                    null,
                                    Account.Status.ACTIVE,
                                    null,
                                    null,
                                    null,
                                    null,
                                    5L,
                                    null));
                    assertThat(world.entity($.User, "ada").referralCount()).isEqualTo(3);
                    assertThat(world.entity($.User, "bob").referralCount()).isZero();
                    assertThat(world.list($.Event)).extracting(Event::type).containsExactly("referral");
                });
    }

    @Test
    void onlyTheFirstReferralOfAUserCounts() {
        rehearse(ViralLoop.class)
                .whenAll($.User.referred.by($.User), List.of(referral("ada", "bob"), referral("ada", "bob")))
                .when($.User.referred.by($.User), referral("eve", "bob"))
                .afterCrashAtEveryStep()
                .thenNothingFails()
                .then(world -> {
                    assertThat(accountOf(world, "ada").credits()).isEqualTo(10);
                    assertThat(accountOf(world, "bob").credits()).isEqualTo(5);
                    assertThat(world.entity($.User, "ada").referralCount()).isEqualTo(1);
                    assertThat(world.find($.Account, "eve@example.com")).isEmpty();
                    assertThat(world.list($.Invitation)).containsExactly(new Invitation("bob", "ada"));
                    assertThat(world.list($.Event)).hasSize(1);
                });
    }

    /** Reads both accounts of a referral at one instant, again and again while they are credited. */
    public static final class Auditor implements Business {
        final Rule audit = on($.Account.credits.rises(), _ -> {
            var accounts = db.atomically(tx -> {
                tx.require($.Account, ADA);
                tx.require($.Account, BOB);
            });
            long referrer = requireNonNull(accounts.get($.Account, ADA).credits());
            long referred = requireNonNull(accounts.get($.Account, BOB).credits());
            if (referrer != 2 * referred) {
                throw refuse("the credits are " + referrer + " and " + referred);
            }
        });
    }

    @Test
    void nobodySeesOneCreditOfAReferralWithoutTheOther() {
        var colleagues = IntStream.range(0, 8)
                .mapToObj(i -> new User.Referral(Stories.side("ada"), new User.Side("colleague-" + i, BOB)))
                .toList();
        rehearse(ViralLoop.class, Auditor.class)
                .given($.Account, account(ADA, Plan.FREE))
                .given($.Account, account(BOB, Plan.FREE))
                .whenAll($.User.referred.by($.User), colleagues)
                .thenNothingFails()
                .then(world -> {
                    assertThat(world.runs("Auditor.audit")).hasSize(16);
                    assertThat(accountOf(world, "bob").credits()).isEqualTo(40);
                });
    }

    @Test
    void aReferralWithinOneAccountGivesItBothCredits() {
        rehearse(ViralLoop.class)
                .when($.User.referred.by($.User), new User.Referral(Stories.side("ada"), new User.Side("bob", ADA)))
                .thenNothingFails()
                .then(world -> assertThat(accountOf(world, "ada").credits()).isEqualTo(15));
    }

    @Test
    void aReferredUserMayReferOthersButNotThemselves() {
        rehearse(ViralLoop.class)
                .when($.User.referred.by($.User), referral("ada", "ada"))
                .when($.User.referred.by($.User), referral("ada", "bob"))
                .when($.User.referred.by($.User), referral("bob", "eve"))
                .thenNothingFails()
                .then(world -> {
                    assertThat(accountOf(world, "ada").credits()).isEqualTo(10);
                    assertThat(accountOf(world, "bob").credits()).isEqualTo(15);
                    assertThat(accountOf(world, "eve").credits()).isEqualTo(5);
                });
    }

    @Test
    void anAccountIsCreatedEvenIfAnotherHasItsAddress() {
        rehearse(ViralLoop.class)
                .given($.Account, Account.of("a-1", "bob@example.com", null, Plan.PRO, Account.Status.ACTIVE, null))
                .when($.User.referred.by($.User), referral("ada", "bob"))
                .thenNothingFails()
                .then(world -> {
                    assertThat(accountOf(world, "bob").credits()).isEqualTo(5);
                    assertThat(world.entity($.Account, "a-1").credits()).isZero();
                });
    }

    private static Rehearsal tenReferrals(Plan before) {
        var loop = rehearse(ViralLoop.class)
                .given($.Account, account("ada@example.com", before))
                .given($.User, new User("ada", "ada@example.com", "ada@home.example", 0L));
        for (int i = 1; i <= 9; i++) {
            loop.when($.User.referred.by($.User), referral("ada", "guest-" + i));
        }
        // The ninth again does not make ten.
        return loop.when($.User.referred.by($.User), referral("ada", "guest-9"));
    }

    @Test
    void theTenthReferralIsRewardedOnce() {
        tenReferrals(Plan.FREE)
                .then(world -> assertThat(mails(world, "referral-milestone")).isEmpty())
                .when($.User.referred.by($.User), referral("ada", "guest-10"))
                .when($.User.referred.by($.User), referral("ada", "guest-11"))
                .thenNothingFails()
                .thenUpdates(
                        $.Account,
                        account -> account.plan() == Plan.PRO && "referral-reward".equals(account.planReason()))
                .then(world -> {
                    assertThat(accountOf(world, "ada").credits()).isEqualTo(110);
                    assertThat(world.entity($.User, "ada").referralCount()).isEqualTo(11);
                    assertThat(mailed(world, "referral-milestone")).containsExactly("ada@home.example");
                    assertThat(mails(world, "referral-milestone").getFirst().subject())
                            .isEqualTo("10 people came because of you: the plan pro is yours");
                });
    }

    @Test
    void theRewardIsGivenOnceWhateverCrashes() {
        rehearse(ViralLoop.class)
                .given($.Account, account("ada@example.com", Plan.FREE))
                .given($.User, new User("ada", "ada@example.com", null, 9L))
                .when($.User.referred.by($.User), referral("ada", "bob"))
                .afterCrashAtEveryStep()
                .then(world -> {
                    assertThat(accountOf(world, "ada").plan()).isEqualTo(Plan.PRO);
                    assertThat(mailed(world, "referral-milestone")).containsExactly("ada@example.com");
                });
    }

    /** Sells the largest plan at the moment of the reward. */
    public static final class Sales implements Business {
        final Rule upgrade = on($.User.referralCount.reaches(10), user -> {
            db.update($.Account, requireNonNull(user.account()), $.Account.plan.to(Plan.ENTERPRISE));
        });
    }

    @Test
    void aRewardDoesNotReplaceAPlanThatIsBoughtAtTheSameMoment() {
        var referrers = IntStream.range(0, 8).mapToObj(i -> "user-" + i).toList();
        var loop = rehearse(ViralLoop.class, Sales.class);
        referrers.forEach(id -> loop.given($.User, new User(id, id + "@example.com", null, 9L)));
        loop.whenAll(
                        $.User.referred.by($.User),
                        referrers.stream()
                                .map(id -> referral(id, "guest-of-" + id))
                                .toList())
                .thenNothingFails()
                .then(world -> assertThat(referrers)
                        .extracting(id -> accountOf(world, id).plan())
                        .containsOnly(Plan.ENTERPRISE));
    }

    @Test
    void aRewardTakesNothingAway() {
        tenReferrals(Plan.ENTERPRISE)
                .when($.User.referred.by($.User), referral("ada", "guest-10"))
                .then(world -> {
                    assertThat(accountOf(world, "ada").plan()).isEqualTo(Plan.ENTERPRISE);
                    assertThat(mailed(world, "referral-milestone")).hasSize(1);
                });
    }
}
