package kontor.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.examples.saas.AcmeAnalytics;
import kontor.node.TestNode;
import kontor.node.access.Caller.Answer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only what an identity provider vouches for grants a role, or the name of an address. */
@Tag("slow")
class VouchedNamesTest {
    private static final String ADA = "ada@example.com";
    private static final String OID = "0b1c2d3e-aaaa-bbbb-cccc-0123456789ab";
    private static final List<String> READER = List.of("reader");

    private final IdentityProvider provider = new IdentityProvider();
    private final Path folder;
    private @Nullable TestNode node;
    private Caller stranger = new Caller("", "");

    VouchedNamesTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
    }

    private void start(String oidc) throws IOException {
        if (node != null) {
            node.close();
        }
        var conf = Files.writeString(folder.resolve("kontor.conf"), """
                kontor.shards = 2
                kontor.http.oidc { %s }
                kontor.http.roles.owners { administer = ["*"], people = ["%s", "ada", "S-17", "%s"] }
                """.formatted(oidc, ADA, OID));
        var environment = Map.of(
                "KONTOR_CONF",
                conf.toString(),
                "KONTOR_OIDC_ISSUER",
                provider.url(),
                "KONTOR_OIDC_CLIENT_ID",
                IdentityProvider.CLIENT,
                "KONTOR_OIDC_CLIENT_SECRET",
                IdentityProvider.SECRET);
        node = TestNode.start(folder.resolve("data"), environment, AcmeAnalytics.class);
        stranger = new Caller(node.url(), "");
    }

    @AfterEach
    void stop() {
        if (node != null) {
            node.close();
        }
        provider.close();
    }

    private Answer signIn(String subject, Map<String, Object> idToken, Map<String, Object> userInfo) {
        provider.splitUser(subject, idToken, userInfo);
        var start = stranger.post("/auth/start", "{'redirect':'" + stranger.url() + "/'}");
        return stranger.post(
                "/auth/finish",
                "{'code':'%s','verifier':'%s','redirect':'%s'}"
                        .formatted(
                                provider.login(
                                        subject, URI.create(start.at("/url")).getRawQuery()),
                                start.at("/verifier"),
                                start.at("/redirect")));
    }

    /** Returns the name and the roles of a person, or the code of the refusal. */
    private String who(String subject, Map<String, Object> idToken, Map<String, Object> userInfo) {
        var answer = signIn(subject, idToken, userInfo);
        if (answer.status() != 200) {
            return answer.at("/code");
        }
        var me = stranger.with(answer.at("/key")).get("/auth/me");
        return me.at("/name") + " " + me.at("/roles/0") + me.at("/roles/1");
    }

    private String who(String subject, Map<String, Object> idToken) {
        return who(subject, idToken, Map.of());
    }

    private static Map<String, Object> called(String userName, String address, Object verified) {
        return Map.of("preferred_username", userName, "email", address, "email_verified", verified, "roles", READER);
    }

    @Test
    void aUserNameGrantsNothingUntilItIsTrustedAndSessionsEndWithTheTrust() throws IOException {
        start("name-claim = preferred_username");
        assertThat(who("m", called(ADA, "m@example.com", false))).isEqualTo("sub:m reader");
        assertThat(who("m", called(ADA, ADA, "false"))).isEqualTo("sub:m reader");
        assertThat(who("m", called(ADA, "m@example.com", true))).isEqualTo("m@example.com reader");
        assertThat(who("m", called("ada", "m@example.com", true))).isEqualTo("user:ada reader");
        assertThat(who("m", called("\u0430da", "m@example.com", false))).isEqualTo("sub:m reader");
        assertThat(who("a", called("lovelace", ADA, true))).isEqualTo("user:lovelace readerowners");
        assertThat(signIn("m", Map.of("preferred_username", "ada"), Map.of()).at("/detail"))
                .contains("trust-name-claim");

        start("name-claim = preferred_username, trust-name-claim = true");
        assertThat(who("a", called(ADA, "a@example.com", false))).isEqualTo(ADA + " readerowners");
        var session = signIn("a", Map.of("preferred_username", ADA), Map.of()).at("/key");
        assertThat(stranger.with(session).get("/keys").status()).isEqualTo(200);

        start("name-claim = preferred_username");
        assertThat(stranger.with(session).get("/keys").status()).isEqualTo(401);
    }

    @Test
    void anAddressCountsWithItsOwnVerificationAndAnIdAsItIs() throws IOException {
        start("");
        assertThat(who("a", Map.of("email", "Ada@Example.com", "email_verified", "true")))
                .isEqualTo("Ada@Example.com owners");
        assertThat(who("m", Map.of("email", "\u0430da@example.com", "email_verified", true)))
                .isEqualTo("KON-1662");
        assertThat(who("m", called("m", "ada\u200b@example.com", true))).isEqualTo("sub:m reader");
        assertThat(List.<Object>of("False", "no", 0))
                .map(verified -> who("m", called("m", ADA, verified)))
                .containsOnly("KON-1661");
        assertThat(who("m", Map.of("email", ADA, "roles", READER))).isEqualTo("sub:m reader");

        var verified = Map.<String, Object>of("email", ADA, "email_verified", true);
        assertThat(who("a", Map.of("email", ADA, "groups", List.of("staff")), verified))
                .isEqualTo(ADA + " owners");
        assertThat(who("m", Map.of("email_verified", true), Map.of("email", ADA)))
                .isEqualTo("KON-1662");
        assertThat(who("m", Map.of("email", ADA), Map.of("email", "m@example.com", "email_verified", true)))
                .isEqualTo("KON-1662");

        var other = Map.<String, Object>of("email", "m@example.com");
        assertThat(List.of("S-17", "s-17", ADA))
                .map(subject -> who(subject, other))
                .containsExactly("sub:S-17 owners", "KON-1662", "KON-1662");
        assertThat(who("e", Map.of("email", ADA, "oid", OID))).isEqualTo("oid:" + OID + " owners");
        assertThat(signIn("e", Map.of("email", ADA, "_claim_names", Map.of("groups", "src1")), Map.of())
                        .at("/detail"))
                .contains("email_verified", "left the groups out", "the claim 'roles'", "sub is e");
    }
}
