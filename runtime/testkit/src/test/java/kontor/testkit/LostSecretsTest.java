package kontor.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.sdk.Do.*;
import static kontor.sdk.Do.refuse;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.Secret;
import kontor.sdk.builtin.API;
import kontor.sdk.spi.Run;
import kontor.testkit.words.$;
import kontor.testkit.words.Bell;
import kontor.testkit.words.Mark;
import kontor.testkit.words.Tally;
import kontor.testkit.words.Trip;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A run fails when it needs a secret that it has lost, and only then. */
class LostSecretsTest {
    private static final String LOST = "KON-2590";

    record Login(
            String name,
            @Secret @Nullable String password,
            @Secret long pin,
            List<String> scopes) {}

    record Team(String name, List<Login> members) {}

    /** A bean whose secrets are marked in both possible places. */
    public static final class Card {
        @Secret
        private String code = "pw";

        private String number = "pw";

        public String getCode() {
            return code;
        }

        public void setCode(String code) {
            this.code = code;
        }

        @Secret
        public String getNumber() {
            return number;
        }

        public void setNumber(String number) {
            this.number = number;
        }
    }

    private static Login fresh() {
        return new Login("ada", "pw", 7, List.of("read"));
    }

    private static Login login() {
        return step("login", Login.class, _ -> fresh());
    }

    private static <T> T overnight(T value) {
        sleep(days(1));
        return value;
    }

    private static void note(@Nullable Object value) {
        db.create($.Mark, new Mark(newId(), "noted", String.valueOf(value)));
    }

    private static void use(@Nullable Object value) {
        note(step("use", String.class, _ -> String.valueOf(value)));
    }

    private static void useLogin(Login login) {
        note(step("use", String.class, _ -> login.password()));
    }

    private static String basic(Login login) {
        return Base64.getEncoder().encodeToString(("ada:" + login.password()).getBytes(UTF_8));
    }

    enum Needing {
        BODY,
        VARIABLE,
        ENCODED,
        NUMBER,
        PRINTED,
        DEREFERENCED,
        COMPARED,
        PATTERN,
        MAP,
        BUILDER,
        NESTED,
        ARRAY,
        FIELD,
        GETTER,
        OLDER,
        DECIDED_EARLIER,
        CAUGHT,
        REFUSED,
        INNER_MAP,
        COLLECTED,
        STREAMED,
        BRANCH,
        BRANCH_ITEM,
        BRANCH_RESULT,
        BRANCH_RETURN,
        ROW,
        COMMAND,
        API_KEY,
        SQL,
        CONNECTOR
    }

    enum Harmless {
        BEFORE,
        ENCODED,
        IN_REQUEST,
        OTHER_COMPONENTS,
        AGAIN,
        AGAIN_IF_NULL,
        REPLACED_IN_MAP,
        RENEWED_IN_LOOP,
        BRANCHES,
        COMMAND
    }

    private static void needs(Needing form) {
        switch (form) {
            case BODY -> useLogin(overnight(login()));
            case VARIABLE -> use(overnight(login().password()));
            case ENCODED -> use(overnight(basic(login())));
            case NUMBER -> note(overnight(login()).pin() * 2);
            case PRINTED -> use("as " + overnight(login()));
            case DEREFERENCED ->
                use(Objects.requireNonNull(overnight(login()).password()).length());
            case COMPARED -> {
                if (overnight(login()).pin() == 7) {
                    note("right");
                }
            }
            case PATTERN -> {
                if (overnight(login()) instanceof Login(var _, var password, var _, var _)) {
                    use(password);
                }
            }
            case MAP -> {
                var headers = new HashMap<String, String>();
                headers.put("authorization", "Bearer " + login().password());
                use(overnight(headers));
            }
            case BUILDER -> {
                var text = new StringBuilder();
                text.append("Bearer ").append(login().password());
                use(overnight(text));
            }
            case NESTED ->
                overnight(step("team", Team.class, _ -> new Team("t", List.of(fresh()))))
                        .members()
                        .forEach(LostSecretsTest::useLogin);
            case ARRAY -> useLogin(overnight(step("all", Login[].class, _ -> new Login[] {fresh()}))[0]);
            case FIELD ->
                use(overnight(step("card", Card.class, _ -> new Card())).getCode());
            case GETTER ->
                use(overnight(step("card", Card.class, _ -> new Card())).getNumber());
            default -> needsAmongSeveral(form);
        }
    }

    private static void needsAmongSeveral(Needing form) {
        switch (form) {
            case OLDER -> {
                var older = overnight(login());
                login();
                useLogin(older);
            }
            case COLLECTED -> {
                var logins = new ArrayList<Login>();
                for (int i = 0; i < 2; i++) {
                    sleep(days(1));
                    logins.add(login());
                }
                useLogin(logins.getFirst());
            }
            case STREAMED ->
                use(overnight(Stream.of(1, 2).map(_ -> login()).toList()).stream()
                        .map(Login::password)
                        .toList());
            case BRANCH -> {
                var login = login();
                all(List.of(1), atOnce(1), _ -> useLogin(login));
            }
            case BRANCH_ITEM -> all(List.of(login()), atOnce(1), LostSecretsTest::useLogin);
            case BRANCH_RESULT -> useLogin(first(List.of(1), Login.class, _ -> login()));
            case BRANCH_RETURN -> {
                var login = login();
                note(all(List.of(1), String.class, _ -> basic(login)));
            }
            case ROW -> {
                var login = login();
                db.create($.Bell, new Bell("b", 1, true));
                each($.Bell, _ -> useLogin(login));
            }
            case COMMAND -> use(send($.Trip.book, booking("now")).gate());
            case SQL -> useLogin(overnight(api.sql("users").transaction("login", Login.class, _ -> fresh())));
            case API_KEY ->
                use(send($.API.generateKey, new API.GenerateKey("a")).key());
            default -> needsIndirectly(form);
        }
    }

    private static void needsIndirectly(Needing form) {
        switch (form) {
            case DECIDED_EARLIER -> {
                long fee = "pw".equals(login().password()) ? 0 : 5;
                note(overnight(fee));
            }
            case CAUGHT -> {
                var login = login();
                var mode = "known";
                try {
                    Objects.requireNonNull(login.password());
                } catch (RuntimeException e) {
                    mode = "anonymous";
                }
                note(overnight(mode));
            }
            case REFUSED -> {
                if (login().password() == null) {
                    throw refuse("no password");
                }
                note(overnight("done"));
            }
            case INNER_MAP -> {
                var headers = new HashMap<String, String>();
                var request = List.of(headers);
                headers.put("authorization", "Bearer " + login().password());
                use(overnight(request));
            }
            default -> useLogin(overnight(Run.current().call("partner", "login", "ada", Login.class)));
        }
    }

    private static void spares(Harmless form) {
        var login = login();
        switch (form) {
            case BEFORE -> useLogin(login);
            case ENCODED -> use(basic(login));
            case IN_REQUEST -> note(login.password());
            case OTHER_COMPONENTS ->
                note(Stream.of(overnight(login)).map(Login::scopes).toList());
            case AGAIN -> {
                sleep(days(1));
                useLogin(login());
            }
            case AGAIN_IF_NULL -> {
                var current = overnight(login);
                if (current.password() == null) {
                    current = login();
                }
                useLogin(current);
            }
            case REPLACED_IN_MAP -> replaceInMap();
            case RENEWED_IN_LOOP -> {
                var current = login;
                for (int i = 0; i < 3; i++) {
                    useLogin(current);
                    sleep(days(1));
                    current = login();
                }
            }
            case BRANCHES ->
                note(all(List.of(new Team("t", List.of(login))), Login.class, _ -> {
                            var own = login();
                            useLogin(own);
                            return own;
                        })
                        .getFirst()
                        .name());

            case COMMAND -> use(send($.Trip.book, booking("later")).id());
        }
        sleep(days(1));
        use(step("bye", String.class, _ -> "bye " + login.name()));
    }

    private static void replaceInMap() {
        var headers = new HashMap<String, String>();
        for (int i = 0; i < 3; i++) {
            headers.put("authorization", login().password());
            use(headers.get("authorization"));
            sleep(days(1));
        }
    }

    private static Trip.Book booking(String when) {
        return new Trip.Book(when, "ada", money("1"));
    }

    static final class Desk implements Business {
        final Rule needs = on($.Tally.hit, hit -> needs(Needing.valueOf(hit.other())));
        final Rule spares = on($.Tally.echoed, hit -> spares(Harmless.valueOf(hit.other())));

        final Rule retries = on($.Tally.attempted, _ -> {
            var login = login();
            step("set", String.class, _ -> {
                throw new IOException("503 for " + login.password());
            });
        });

        final Rule regrets = on($.Tally.regretted, hit -> {
                    var login = login();
                    if (hit.other().equals("guard") && login.password() == null) {
                        return;
                    }
                    if (hit.other().equals("password")) {
                        undo(() -> useLogin(login));
                    } else {
                        undo(() -> use(login.name()));
                    }
                    throw new IllegalStateException("regretted");
                })
                .retry(Retry.never());

        final Rule books = on($.Trip.book, wanted -> {
            var login = login();
            db.upsert($.Tally, login.name(), $.Tally.hits.plus(1));
            if (wanted.id().equals("later")) {
                sleep(seconds(1));
            }
            return new Trip.Booked(wanted.id(), login.password());
        });
    }

    private static Rehearsal desk(kontor.sdk.words.Event<Tally.Hit> verb, String form) {
        return rehearse(Desk.class)
                .answering("partner", "login", _ -> fresh())
                .answering("sql", "login", _ -> fresh())
                .when(verb, new Tally.Hit("t", form, 0))
                .after(days(9));
    }

    @ParameterizedTest
    @EnumSource
    void aRunThatNeedsALostSecretFailsBeforeTheEffect(Needing form) {
        desk($.Tally.hit, form.name()).thenFails(LOST).thenNothingCreates($.Mark);
    }

    @ParameterizedTest
    @EnumSource
    void aRunThatDoesNotNeedItCompletes(Harmless form) {
        desk($.Tally.echoed, form.name())
                .thenNothingFails()
                .then(world -> assertThat(world.list($.Mark))
                        .map(Mark::about)
                        .contains("bye ada")
                        .doesNotContain("null"));
    }

    @Test
    void aRetryNamesTheStepAndTheComponent() {
        desk($.Tally.attempted, "").thenFails(LOST + " step 1 (set) needs the @Secret component Login.password");
    }

    @Test
    void aCompensationHasOnlyTheOtherComponents() {
        desk($.Tally.regretted, "name").thenCreates($.Mark, mark -> mark.about().equals("ada"));
        desk($.Tally.regretted, "password")
                .thenNothingCreates($.Mark)
                .then(world -> assertThat(world.runs().toString()).contains("Login.password"));
    }

    @Test
    void aCompensationThatTheReplayCannotReachIsReported() {
        desk($.Tally.regretted, "guard").thenFails("KON-5107");
    }

    @Test
    void aNewTokenIsReturnedThroughCrashesButNotAfterASleep() {
        rehearse(Desk.class)
                .when($.Trip.book, booking("now"))
                .afterCrashAtEveryStep()
                .thenNothingFails();
        rehearse(Desk.class).when($.Trip.book, booking("later")).after(days(1)).thenFails(LOST);
    }
}
