package kontor.node.access;

import static kontor.node.access.Office.fresh;
import static kontor.node.cli.CommandLines.command;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.node.access.Caller.Answer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Callers whom an identity provider vouches for: people, and programs with tokens. */
@UsesOffice
@Tag("slow")
class SignInTest {
    private static final Map<String, Object> WRITER = Map.of("roles", List.of("writer"));

    private final Office office;
    private final IdentityProvider provider;
    private final Caller stranger;

    SignInTest(Office office) {
        this.office = office;
        this.provider = office.provider();
        this.stranger = office.root().with("");
    }

    private Answer start() {
        return stranger.post("/auth/start", "{'redirect':'" + office.url() + "/'}");
    }

    private Answer finish(String code, Answer start) {
        return stranger.post(
                "/auth/finish",
                "{'code':'%s','verifier':'%s','redirect':'%s'}"
                        .formatted(code, start.at("/verifier"), start.at("/redirect")));
    }

    private String code(String user, Answer start) {
        return provider.login(user, URI.create(start.at("/url")).getRawQuery());
    }

    private Answer signIn(String user) {
        var start = start();
        return finish(code(user, start), start);
    }

    private String byOfSignup(Caller caller) {
        var name = fresh("c");
        caller.post("/events", Office.signup(name), "Prefer", "wait=60");
        // Two messages later in the chain.
        var history = "/db/Database/" + name + "@example.com/history";
        Caller.await(() -> office.root().get(history).status() == 200);
        return office.root().get(history).at("/items/0/by");
    }

    @Test
    void historiesNameThePersonTheTokenAndTheKey() {
        provider.user("lin", WRITER);
        assertThat(byOfSignup(stranger.with(signIn("lin").at("/key")))).isEqualTo("lin@example.com");
        var jwt = provider.jwt("root", Map.of("access", Map.of("roles", "other write:Customer.signup")));
        assertThat(byOfSignup(stranger.with(jwt))).isEqualTo("jwt:root");
        assertThat(byOfSignup(office.add("web-shop", "write:Customer.*"))).isEqualTo("web-shop");
    }

    @Test
    void aTokenWithoutTheClaimOrPastItsTimeIsNoCredential() {
        for (var claims : List.<Map<String, Object>>of(WRITER, Map.of("access", WRITER, "exp", 1_000_000_000L))) {
            assertThat(stranger.with(provider.jwt("customer", claims))
                            .get("/db")
                            .status())
                    .isEqualTo(401);
        }
    }

    @Test
    void rolesComeFromGroupsVerifiedAddressesAndUserInfo() {
        provider.user("sam", Map.of("groups", List.of("support", "admin")));
        provider.user("grace", Map.of());
        provider.terseUser("terse", Map.of("email", "terse@example.com", "roles", List.of("monitor")));
        assertThat(List.of("sam", "grace", "terse"))
                .map(user -> stranger.with(signIn(user).at("/key"))
                        .get("/auth/me")
                        .json()
                        .path("roles")
                        .toString())
                .containsExactly("[\"clerk\"]", "[\"acme\"]", "[\"monitor\"]");
    }

    @Test
    void aPersonWithoutARoleGetsNoSession() {
        provider.user("visitor", Map.of("roles", List.of("offline_access")));
        provider.terseUser("unverified", Map.of("email", "grace@example.com"));
        assertThat(List.of("visitor", "unverified"))
                .map(user -> signIn(user).at("/code"))
                .containsOnly("KON-1662");
    }

    @Test
    void anIdTokenThatIsNotForThisSignInIsRefused() {
        Map.<String, Object>of(
                        "nonce", "another",
                        "aud", "another",
                        "azp", "another",
                        "iss", "https://login.example",
                        "exp", 1_000_000_000L,
                        "email_verified", false)
                .forEach((claim, value) -> {
                    var claims = new HashMap<>(WRITER);
                    claims.put(claim, value);
                    provider.user("odd", claims);
                    assertThat(signIn("odd").at("/code")).as(claim).isEqualTo("KON-1661");
                });
        provider.user("odd", WRITER, IdentityProvider.newKey());
        assertThat(signIn("odd").at("/code")).isEqualTo("KON-1661");
    }

    @Test
    void aCodeCountsOnceAndOnlyInTheBrowserThatAskedForIt() {
        provider.user("max", WRITER);
        assertThat(finish(code("max", start()), start()).at("/detail")).contains("invalid_grant");
        var start = start();
        var code = code("max", start);
        assertThat(finish(code, start).status()).isEqualTo(200);
        assertThat(finish(code, start).status()).isEqualTo(401);
    }

    @Test
    void aCallerCannotSendTheCodeElsewhere() {
        var answer = stranger.post("/auth/start", "{'redirect':'https://localhost.example/'}");
        assertThat(answer.at("/detail")).contains("http.oidc.redirect-url");
    }

    @Test
    void aSessionIsListedAndEndsBySignOutOrRevocation() {
        provider.user("eve", WRITER);
        var one = stranger.with(signIn("eve").at("/key"));
        var two = stranger.with(signIn("eve").at("/key"));
        assertThat(office.root().get("/keys").text())
                .contains("eve@example.com")
                .doesNotContain(one.key());
        one.post("/auth/sign-out", "");
        assertThat(List.of(one.get("/db").status(), two.get("/db").status())).containsExactly(401, 200);
        assertThat(command(office.root(), "keys", "revoke", "eve@example.com").text())
                .isEqualTo("eve@example.com is signed out");
        assertThat(two.get("/db").status()).isEqualTo(401);
    }
}
