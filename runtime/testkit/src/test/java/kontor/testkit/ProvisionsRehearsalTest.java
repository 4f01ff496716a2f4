package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas.Task;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Mark;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Settings, secrets and resources as a rule meets them. */
class ProvisionsRehearsalTest {
    private static final String TOKEN = "tok_9f8e7d6c5b4a3210";
    private static final List<String> HAPPENED = new CopyOnWriteArrayList<>();

    private static Task script = () -> {};

    static final class Scripted implements Business {
        final Rule play = on($.Tally.hit, hit -> script.run()).retry(Retry.times(2));
    }

    record Client(String name) implements AutoCloseable {
        Client {
            HAPPENED.add("opened " + name);
        }

        void call() {
            assertThat(HAPPENED).doesNotContain("closed " + name);
        }

        @Override
        public void close() {
            HAPPENED.add("closed " + name);
        }
    }

    /** Is initialised by the first body that uses it. */
    static final class Clients {
        static final Supplier<Client> LATE = resource(() -> new Client("late"));

        private Clients() {}
    }

    @BeforeEach
    void forget() {
        HAPPENED.clear();
    }

    private static Rehearsal playing(Task rule) {
        script = rule;
        return rehearse(Scripted.class)
                .withSetting("vat", "0.19")
                .withSetting("crm.url", "https://crm.example.com")
                .withSecret("token", TOKEN)
                .when($.Tally.hit, new Tally.Hit("t", "", 0))
                .after(days(2));
    }

    private static String error(Rehearsal rehearsal) {
        var errors = new ArrayList<String>();
        rehearsal.then(world -> {
            var error = Objects.requireNonNull(world.runs("play").getFirst().error());
            errors.add(error.code() + " " + error.detail());
        });
        return errors.getFirst();
    }

    private static void mark(Object what) {
        db.create($.Mark, new Mark(newId(), what.toString(), ""));
    }

    @Test
    void aRuleReadsASettingThroughACrashAtEveryStep() {
        playing(() -> {
                    var vat = setting("vat", BigDecimal.class);
                    sleep(days(1));
                    mark(vat.movePointRight(2) + " " + step("url", String.class, _ -> setting("crm.url")));
                })
                .afterCrashAtEveryStep()
                .thenCreates($.Mark, mark -> mark.what().equals("19 https://crm.example.com"));
    }

    @Test
    void noCatchSeesAnUnknownSettingBecauseAReplayMayFindIt() {
        var rehearsal = playing(() -> {
            try {
                setting("vta");
            } catch (KontorException e) {
                mark("caught");
            }
        });

        assertThat(error(rehearsal)).startsWith("KON-1240 there is no setting 'vta'");
        rehearsal.thenNothingCreates($.Mark);
    }

    @Test
    void aSettingOfAnotherTypeIsNamed() {
        assertThat(error(playing(() -> setting("vat", int.class))))
                .startsWith("KON-1241 the setting 'vat' cannot be read as int: expected integer, got \"0.19\"");
    }

    @Test
    void aBodyGetsItsSecret() {
        playing(() -> mark(step("same", boolean.class, _ -> secret("token").equals(TOKEN))))
                .thenCreates($.Mark, mark -> mark.what().equals("true"));
    }

    @Test
    void aSecretOutsideABodyIsRefused() {
        assertThat(error(playing(() -> mark(secret("token")))))
                .startsWith("KON-2520 secret(\"token\") was used outside the body of a step");
    }

    @Test
    void anUnknownSecretIsNamed() {
        assertThat(error(playing(() -> step("crm", _ -> secret("tokn")))))
                .startsWith("KON-1240")
                .contains("there is no secret 'tokn'; did you mean token?");
    }

    static Stream<Task> leaks() {
        return Stream.of(
                () -> step("crm", _ -> {
                    throw new IOException("401 for https://crm.example.com/?key=" + secret("token"));
                }),
                () -> step("crm", _ -> {
                    throw refuse("the CRM refuses " + secret("token"));
                }),
                () -> step("crm", _ -> {
                    throw new IOException("x".repeat(1_970) + " " + secret("token"));
                }),
                () -> step("crm", Map.class, _ -> Map.of("headers", List.of("Bearer " + secret("token")))),
                () -> {
                    var smuggled = new StringBuilder();
                    step("crm", _ -> smuggled.append(secret("token")));
                    throw new IOException(smuggled.toString());
                });
    }

    @ParameterizedTest
    @MethodSource("leaks")
    void noPartOfASecretIsRecorded(Task leak) {
        var rehearsal = playing(leak);

        assertThat(error(rehearsal) + rehearsal.transcript()).doesNotContain(TOKEN.substring(0, 7));
    }

    @Test
    void aResultThatHoldsASecretFailsItsRunWithoutAnotherAttempt() {
        var rehearsal = playing(() -> step("crm", String.class, _ -> {
            HAPPENED.add("called");
            return secret("token");
        }));

        assertThat(error(rehearsal)).startsWith("KON-2521 the result of step 'crm' contains the secret 'token'");
        assertThat(HAPPENED).containsExactly("called");
    }

    @Test
    void resourcesAreOpenedOnceAndClosedInReverse() {
        var pool = resource(() -> new Client(setting("crm.url")));
        var client = resource(() -> new Client("on " + pool.get().name().length()));

        playing(() -> {
                    step("one", _ -> client.get().call());
                    sleep(days(1));
                    step("two", _ -> client.get().call());
                    step("three", _ -> Clients.LATE.get().call());
                })
                .thenNothingFails();

        assertThat(HAPPENED)
                .containsExactly(
                        "opened https://crm.example.com",
                        "opened on 23",
                        "opened late",
                        "closed late",
                        "closed on 23",
                        "closed https://crm.example.com");
    }

    @Test
    void aResourceThatCouldNotBeOpenedIsOpenedByTheRetry() {
        var client = resource(() -> {
            if (HAPPENED.isEmpty()) {
                HAPPENED.add("away");
                throw new IOException("the CRM is away");
            }
            return new Client("crm");
        });

        playing(() -> step("crm", _ -> client.get().call())).thenNothingFails();

        assertThat(HAPPENED).containsExactly("away", "opened crm", "closed crm");
    }

    @Test
    void aResourceIsNeitherUsedOutsideABodyNorDeclaredInARule() {
        var client = resource(() -> new Client("crm"));

        assertThat(error(playing(() -> client.get().call()))).startsWith("KON-2520 a resource was used outside");
        assertThat(error(playing(() -> resource(() -> new Client("each time")))))
                .startsWith("KON-2522");
        assertThat(HAPPENED).isEmpty();
    }
}
