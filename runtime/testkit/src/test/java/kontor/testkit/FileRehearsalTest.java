package kontor.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.sdk.Do.days;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;
import static kontor.sdk.Do.step;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.StoredFile;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Email.Mail;
import kontor.sdk.builtin.Webhook;
import org.junit.jupiter.api.Test;

final class FileRehearsalTest {
    /** Mails a copy of the file that a webhook names. */
    public static final class Copier implements Business {
        final Rule copy = on($.Webhook.received, seen -> {
            var original = StoredFile.withId(seen.id());
            var upper = step(
                    "convert",
                    StoredFile.class,
                    _ -> StoredFile.create(
                            "upper.txt",
                            "text/plain",
                            original.text().toUpperCase(Locale.ROOT).getBytes(UTF_8)));
            sleep(days(1));
            var copy = StoredFile.create("Copy of " + original.name(), upper.type(), upper.bytes());
            send(
                    $.Email.send,
                    Mail.text("ada@example.com", "Copy", copy.link(Duration.ofDays(1)))
                            .attach(copy));
        });
    }

    @Test
    void aStoryHasFilesThatAreTheSameAfterACrashAtEveryStep() {
        var rehearsal = rehearse(Copier.class);
        var letter = rehearsal.file("letter.txt", "text/plain", "dear ada".getBytes(UTF_8));

        rehearsal
                .when($.Webhook.received, Webhook.Received.of("scanner", letter.id(), null, null))
                .afterCrashAtEveryStep()
                .after(days(2))
                .then(world -> {
                    var attached = Objects.requireNonNull(
                                    world.list($.Delivery).getFirst().attachments())
                            .getFirst();
                    assertThat(world.about(attached).name()).isEqualTo("Copy of letter.txt");
                    assertThat(world.bytes(attached)).asString(UTF_8).isEqualTo("DEAR ADA");
                });
    }

    /** Prints a document that differs each time, as a PDF does. */
    public static final class Printer implements Business {
        private static final AtomicInteger PRINTS = new AtomicInteger();

        final Rule print = on($.Webhook.received, _ -> {
            var file = step(
                    "print",
                    StoredFile.class,
                    _ -> StoredFile.create(
                            "a.txt", "text/plain", ("print " + PRINTS.incrementAndGet()).getBytes(UTF_8)));
            send($.Email.send, Mail.text("ada@example.com", "Print", "Attached").attach(file));
        });
    }

    @Test
    void aFileThatDiffersEachTimeItIsMadeIsNoDifferenceAfterACrash() {
        rehearse(Printer.class)
                .when($.Webhook.received, Webhook.Received.of("scanner", "1", null, null))
                .afterCrashAtEveryStep()
                .thenSends($.Email.send, mail -> mail.attachments().size() == 1);

        assertThat(Printer.PRINTS).hasValueGreaterThan(1);
    }
}
