package kontor.testkit;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Email.Mail;
import kontor.testkit.words.$;
import kontor.testkit.words.Guest;
import kontor.testkit.words.Guest.Stay;
import org.junit.jupiter.api.Test;

final class ForgetRehearsalTest {
    /** A hotel that writes twice to each guest. */
    public static final class Hotel implements Business {
        final Rule stays = on($.Guest.stays, stay -> {
            var guest = db.update($.Guest, stay.guest(), $.Guest.nights.plus(1));
            send($.Email.send, Mail.text("desk@example.com", "Arrival", guest.name()));
            sleep(days(1));
            send($.Email.send, Mail.text("desk@example.com", "Survey", guest.name()));
        });

        final Rule leaves = on($.Guest.leaves, stay -> db.forget($.Guest, stay.guest()));

        final Rule returns = on($.Guest.returns, stay -> db.update($.Guest, stay.guest(), $.Guest.name.to("Ada")));
    }

    @Test
    void aRehearsalForgetsAsANodeDoes() {
        rehearse(Hotel.class)
                .given($.Guest, new Guest("a", "Ada", 0))
                .given($.Guest, new Guest("b", "Bob", 0))
                .when($.Guest.stays, new Stay("a"))
                .when($.Guest.stays, new Stay("b"))
                .when($.Guest.leaves, new Stay("a"))
                .when($.Guest.returns, new Stay("a"))
                .after(days(2))
                .afterCrashAtEveryStep()
                .then(world -> {
                    assertThat(world.entity($.Guest, "a").name()).isNull();
                    assertThat(world.entity($.Guest, "a").nights()).isEqualTo(1);
                    assertThat(world.deliveries())
                            .extracting(Delivery::body)
                            .containsExactlyInAnyOrder("[forgotten]", "Bob", "Bob");
                    assertThat(world.runs())
                            .filteredOn(run -> run.error() != null)
                            .extracting(run -> run.error().code())
                            .containsExactlyInAnyOrder("KON-3601", "KON-3607");
                });
    }
}
