package kontor.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kontor.examples.saas.AcmeAnalytics;
import kontor.node.TestNode;
import kontor.node.access.Caller.Answer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People sign in through a certified provider, also with the claims of Entra ID, Okta and Keycloak. */
@Tag("slow")
class CertifiedProviderTest {
    private static CertifiedProvider provider;

    private final Path folder;
    private @Nullable TestNode node;
    private Caller stranger = new Caller("", "");

    CertifiedProviderTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @BeforeAll
    static void serve(@TempDir Path folder) throws Exception {
        provider = new CertifiedProvider(folder);
    }

    @AfterAll
    static void end() {
        provider.close();
    }

    @AfterEach
    void stop() {
        if (node != null) {
            node.close();
        }
    }

    private void start(String issuer, String oidc) throws IOException {
        start(issuer, oidc, CertifiedProvider.SECRET);
    }

    private void start(String issuer, String oidc, String secret) throws IOException {
        stop();
        var conf = Files.writeString(
                folder.resolve("kontor.conf"), """
                kontor.shards = 2
                kontor.http.oidc { issuer = "%s", client-id = console, redirect-url = "%s" }
                kontor.http.oidc { %s }
                kontor.http.roles.owners { administer = ["*"], people = ["ada@example.com", "oid-3"] }
                kontor.http.roles.clerks { read = ["*"], groups = ["support"] }
                """.formatted(provider.url() + issuer, CertifiedProvider.CONSOLE, oidc));
        var environment = secret.isEmpty()
                ? Map.of("KONTOR_CONF", conf.toString())
                : Map.of("KONTOR_CONF", conf.toString(), "KONTOR_OIDC_CLIENT_SECRET", secret);
        node = TestNode.start(folder.resolve("data"), environment, AcmeAnalytics.class);
        stranger = new Caller(node.url(), "");
    }

    private Answer begin() {
        return stranger.post("/auth/start", "{'redirect':'" + CertifiedProvider.CONSOLE + "'}");
    }

    /** Returns the name and the role of the person, or the refusal. */
    private String finish(String code, Answer begun) {
        var answer = stranger.post(
                "/auth/finish",
                "{'code':'%s','verifier':'%s','redirect':'%s'}"
                        .formatted(code, begun.at("/verifier"), begun.at("/redirect")));
        if (answer.status() != 200) {
            return answer.at("/code") + " " + answer.at("/detail");
        }
        var me = stranger.with(answer.at("/key")).get("/auth/me");
        return me.at("/name") + " " + me.at("/roles/0") + me.at("/roles/1");
    }

    private String signIn(String person) throws Exception {
        var begun = begin();
        return finish(provider.login(person, begun.at("/url"), begun.at("/state")), begun);
    }

    @Test
    void aCodeIsRedeemedOnceAndOnlyWithItsVerifier() throws Exception {
        start("/standard", "");
        assertThat(signIn("sam")).isEqualTo("sam@example.com reader");
        var begun = begin();
        var code = provider.login("ada", begun.at("/url"), begun.at("/state"));
        assertThat(finish(code, begin())).contains("KON-1661", "invalid_grant");
        assertThat(finish(code, begun)).isEqualTo("ada@example.com owners");
        assertThat(finish(code, begun)).contains("KON-1661", "invalid_grant");
    }

    @Test
    void aPublicClientNeedsNoSecretAndAWrongOneIsNamed() throws Exception {
        start("/standard", "client-id = public", "");
        assertThat(signIn("ada")).isEqualTo("ada@example.com owners");
        start("/standard", "", "an-expired-secret");
        assertThat(signIn("ada")).contains("KON-1661", "invalid_client (client authentication failed)", "secret");
    }

    @Test
    void entraIdAdmitsByAppRoleIdOrVerifiedDomain() throws Exception {
        start("/tenant/v2.0", "");
        assertThat(signIn("assigned")).isEqualTo("oid:oid-1 reader");
        assertThat(signIn("mailless")).isEqualTo("oid:oid-2 reader");
        assertThat(signIn("listed")).isEqualTo("oid:oid-3 owners");
        assertThat(signIn("adaOfTheDomain")).isEqualTo("ada@example.com owners");
        assertThat(signIn("ada")).contains("KON-1662", "address is verified", "xms_edov", "oid is oid-4");
        assertThat(signIn("adaOfAnotherDomain")).contains("KON-1662", "address is verified");
        assertThat(signIn("member")).contains("KON-1662", "no role has one of the groups 7f1c-group-id");
        assertThat(signIn("busy")).contains("KON-1662", "left the groups out");
    }

    @Test
    void anotherNameOfTheIssuerIsRefusedWithTheRightOne() throws Exception {
        start("/example.com/v2.0", "");
        assertThat(begin().at("/detail")).contains(provider.url() + "/tenant/v2.0", "http.oidc.issuer must be");
    }

    @Test
    void oktaIsAskedForAllThatItsIdTokenLacks() throws Exception {
        start("/oauth2/default", "");
        assertThat(signIn("ada")).isEqualTo("ada@example.com owners");
        assertThat(signIn("sam")).contains("KON-1662", "the claim 'groups'", "http.oidc.scopes");
        assertThat(signIn("throttled")).contains("KON-1662", "user info", "429");
        start("/oauth2/default", "scopes = [openid, email, profile, groups]");
        assertThat(signIn("sam")).isEqualTo("sam@example.com clerks");
        assertThat(signIn("adaInGroups")).isEqualTo("ada@example.com owners");
    }

    @Test
    void keycloaksRealmRolesCountWithoutAnotherMapper() throws Exception {
        start("/realms/staff", "roles-claim = realm_access.roles");
        assertThat(signIn("sam")).isEqualTo("sam@example.com reader");
        assertThat(signIn("mailless")).isEqualTo("sub:mailless reader");
        assertThat(signIn("unverified")).contains("KON-1661", "has not verified the address");
        assertThat(signIn("visitor")).contains("KON-1662", "no role here is named offline_access");
        for (var person : new String[] {"otherKey", "otherPerson", "otherClient"}) {
            assertThat(signIn(person)).contains("KON-1662", "the claim 'realm_access.roles'");
        }
        start("/realms/staff", "");
        assertThat(signIn("ada")).isEqualTo("ada@example.com owners");
        assertThat(signIn("sam")).contains("KON-1662", "the claim 'roles'", "http.oidc.roles-claim");
    }
}
