package kontor.node.tenants;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import kontor.node.access.IdentityProvider;
import kontor.node.change.Sources;
import kontor.node.policy.Ticketing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The customers of one provider stay apart from the callers of any other, also from those of a later configuration. */
@Tag("slow")
class ChangingIssuersTest {
    private static final Sources SOURCES = Ticketing.with("""
            final Policy agents = Policy.forRole("agent").reads($.Booking).whose($.Booking.buyer, "sub");
            final Policy hosts = Policy.forRole("host").reads($.Booking).whose($.Booking.organiser, "sub");""");

    @TempDir
    Path folder;

    private static String issuer(IdentityProvider provider, String more) {
        return "kontor.http.issuers.shop { issuer = \"%1$s\", audience = kontor, url = \"%1$s/keys\", role = buyer, %2$s }\n"
                .formatted(provider.url(), more);
    }

    private static List<String> bookings(Ticketing site, IdentityProvider provider, String... roles) {
        return bookingsOf("42", site, provider, roles);
    }

    private static List<String> bookingsOf(String sub, Ticketing site, IdentityProvider provider, String... roles) {
        return site.root()
                .with(provider.jwt(sub, Map.of("roles", List.of(roles))))
                .get("/db/Booking")
                .each("id");
    }

    @Test
    void aSubCountsOnlyAtTheProviderWhoseCustomersWroteIt() throws IOException {
        try (var first = new IdentityProvider();
                var other = new IdentityProvider()) {
            var staff =
                    "kontor.http.jwt { issuer = \"%1$s\", audience = kontor, url = \"%1$s/keys\", roles-claim = roles }"
                            .formatted(other.url());
            try (var site = new Ticketing(folder, SOURCES, issuer(first, "") + staff)) {
                site.create("Booking", "{'id':'bought','buyer':'42','organiser':'jazz','show':'s','seats':1}");
                site.create("Booking", "{'id':'hosted','buyer':'7','organiser':'42','show':'s','seats':1}");

                assertThat(bookings(site, first)).containsExactly("bought");
                assertThat(bookings(site, other, "buyer")).isEmpty();
                assertThat(bookings(site, other, "agent")).isEmpty();
                assertThat(bookings(site, other, "host")).containsExactly("hosted");
                // Changes of the keys must keep the record of the issuer.
                site.buyer("ada");
            }

            assertThatThrownBy(() -> new Ticketing(folder, SOURCES, issuer(other, "role = buyers")).close())
                    .hasFieldOrPropertyWithValue("code", "KON-1203")
                    .hasMessageContaining("same-accounts-as = \"" + first.url());
            assertThat(doctor()).contains("KON-1203", "buyers, which no policy declares");

            try (var site =
                    new Ticketing(folder, SOURCES, issuer(other, "same-accounts-as = \"" + first.url() + "\""))) {
                assertThat(bookings(site, other)).containsExactly("bought");
            }
        }
    }

    @Test
    void anEmployeeWhoSignsInWithTheSubOfACustomerSeesNoneOfTheirRows() throws IOException {
        try (var shop = new IdentityProvider();
                var office = new IdentityProvider()) {
            var settings = issuer(shop, "") + """
                    kontor.http.oidc { issuer = "%s", client-id = %s }
                    kontor.http.roles { agent { policy = true, groups = [agents] }, host { policy = true, groups = [hosts] } }
                    """.formatted(office.url(), IdentityProvider.CLIENT);
            var secret = Map.of("KONTOR_OIDC_CLIENT_SECRET", IdentityProvider.SECRET);
            try (var site = new Ticketing(folder, SOURCES, settings, secret)) {
                site.create("Booking", "{'id':'bought','buyer':'42','organiser':'jazz','show':'s','seats':1}");
                site.create("Booking", "{'id':'hosted','buyer':'7','organiser':'42','show':'s','seats':1}");

                office.user("42", Map.of("groups", List.of("agents")));
                var ofAgent = site.signIn(office, "42").get("/db/Booking");
                office.user("42", Map.of("groups", List.of("hosts")));
                var ofHost = site.signIn(office, "42").get("/db/Booking");

                assertThat(ofAgent.status()).isEqualTo(200);
                assertThat(ofAgent.each("id")).isEmpty();
                assertThat(ofHost.each("id")).containsExactly("hosted");
            }
        }
    }

    @Test
    void aLaterIssuerGetsNoPrefixWithWhichTheSubOfAnEarlierCustomerMayBegin() throws IOException {
        try (var first = new IdentityProvider();
                var later = new IdentityProvider()) {
            try (var site = new Ticketing(folder, SOURCES, issuer(first, ""))) {
                site.create("Booking", "{'id':'early','buyer':'apple:42','organiser':'jazz','show':'s','seats':1}");
                site.create("Booking", "{'id':'late','buyer':'_apple:42','organiser':'jazz','show':'s','seats':1}");

                assertThat(bookingsOf("apple:42", site, first)).containsExactly("early");
                assertThat(bookingsOf("_apple:42", site, first)).isEmpty();
            }
            UnaryOperator<String> both = prefix -> issuer(first, "")
                    + issuer(later, "sub-prefix = \"" + prefix + "\"").replace("issuers.shop", "issuers.apple");

            assertThatThrownBy(() -> new Ticketing(folder, SOURCES, both.apply("apple:")).close())
                    .hasFieldOrPropertyWithValue("code", "KON-1203")
                    .hasMessageContaining("use the reserved prefix \"_apple:\"");

            try (var site = new Ticketing(folder, SOURCES, both.apply("_apple:"))) {
                assertThat(bookings(site, later)).containsExactly("late");
                assertThat(bookingsOf("apple:42", site, first)).containsExactly("early");
            }
        }
    }

    private String doctor() {
        return kontor(
                        "doctor",
                        "--conf",
                        folder.resolve("kontor.conf").toString(),
                        "--data",
                        folder.resolve("data").toString(),
                        "--business",
                        SOURCES.jar(folder).toString())
                .out();
    }
}
