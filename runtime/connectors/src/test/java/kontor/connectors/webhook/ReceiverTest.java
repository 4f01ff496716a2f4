package kontor.connectors.webhook;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import kontor.connectors.webhook.HmacFormat.Place;
import kontor.kernel.model.Json;
import kontor.kernel.webhook.IncomingWebhook.Verified;
import kontor.sdk.KontorException;
import kontor.seeds.Seeded;
import kontor.seeds.SeededTest;
import kontor.seeds.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("when-connectors-changes")
class ReceiverTest {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String OTHER_SECRET = "whsec_" + "b3RoZXIgc2VjcmV0";

    /** GitHub's own secret, body and signature, from "Validating webhook deliveries". */
    private static final Example GITHUB = new Example(
            Scheme.GITHUB,
            "It's a Secret to Everybody",
            1_700_000_000,
            "Hello, World!",
            Map.of(
                    "X-Hub-Signature-256", "sha256=757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17",
                    "X-GitHub-Delivery", "72d3162e-cc78-11e3-81ab-4c9367dc0958",
                    "X-GitHub-Event", "ping"));

    /** Slack's own example, from "Verifying requests from Slack". */
    private static final Example SLACK = new Example(
            Scheme.SLACK,
            "8f742231b10e8888abcd99yyyzzz85a5",
            1_531_420_618,
            "token=xyzz0WbapA4vBCDEFasx0q6G&team_id=T1DC2JH3J&team_domain=testteamnow&channel_id=G8PSS9T3V"
                    + "&channel_name=foobar&user_id=U2CERLKJA&user_name=roadrunner&command=%2Fwebhook-collect&text="
                    + "&response_url=https%3A%2F%2Fhooks.slack.com%2Fcommands%2FT1DC2JH3J%2F397700885554"
                    + "%2F96rGlfmibIGlgcZRskXaIFfN&trigger_id=398738663015.47445629121.803a0bc887a14d10d2c447fce8b6703c",
            Map.of(
                    "X-Slack-Signature", "v0=a2114d57b48eac39b9ad189dd8316235a7b4a8d21a10bd27519666489c69b503",
                    "X-Slack-Request-Timestamp", "1531420618",
                    "Content-Type", FORM));

    /** The example with which the libraries of Standard Webhooks are tested. */
    private static final Example STANDARD = new Example(
            Scheme.STANDARD,
            "whsec_" + "MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw",
            1_614_265_330,
            "{\"test\": 2432232314}",
            Map.of(
                    "webhook-id", "msg_p5jXN8AQM9LWM0D4loKWxJek",
                    "webhook-timestamp", "1614265330",
                    "webhook-signature", "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="));

    /** Not Stripe's own: signed by its documented method, with Python's hmac. */
    private static final Example STRIPE = new Example(
            Scheme.STRIPE,
            "whsec_test_secret",
            1_686_089_970,
            """
            {
              "id": "evt_1NG8Du2eZvKYlo2CUI79vXWy",
              "object": "event",
              "type": "setup_intent.created"
            }
            """,
            Map.of(
                    "Stripe-Signature",
                    "t=1686089970,v1=64aee84ca9cdecd4f8a777be5998520cb8471c65fc25b360c6f591f1a41c30ab,v0=00"));

    /** Not Shopify's own: signed by its documented method, with Python's hmac. */
    private static final Example SHOPIFY = new Example(
            Scheme.SHOPIFY,
            "shpss_test_secret",
            1_700_000_000,
            "{\"id\":820982911946154508,\"email\":\"jon@example.com\",\"total_price\":\"403.00\"}",
            Map.of(
                    "X-Shopify-Hmac-Sha256", "4Xm/EQjpsrybMNSNnYtbzvhc5sN2NqHZlXDv0xRrCK0=",
                    "X-Shopify-Webhook-Id", "b54557e4-bdd9-4b37-8a5f-bf7d70bcd043",
                    "X-Shopify-Topic", "orders/create"));

    record Example(Scheme scheme, String secret, long second, String body, Map<String, String> headers) {
        Example with(String header, String value) {
            var changed = new HashMap<>(headers);
            changed.put(header, value);
            return new Example(scheme, secret, second, body, changed);
        }

        Verified verified() {
            return verified(body.getBytes(UTF_8), 0, secret);
        }

        Verified verified(byte[] bytes, long secondsLater, String... secrets) {
            return verify(scheme, HmacFormat.of(scheme), headers, bytes, second + secondsLater, secrets);
        }

        @Override
        public String toString() {
            return scheme.name();
        }
    }

    private static Verified verify(
            Scheme scheme,
            HmacFormat format,
            Map<String, String> headers,
            byte[] body,
            long second,
            String... secrets) {
        var anyCase = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        anyCase.putAll(headers);
        var settings = new ReceiverSettings(scheme, format, () -> List.of(secrets), Duration.ofMinutes(5), true, false);
        return new Receiver(settings).verify(anyCase::get, body, Instant.ofEpochSecond(second));
    }

    private static byte[] hmac(String algorithm, byte[] key, String before, byte[] body) {
        try {
            var mac = Mac.getInstance(algorithm);
            mac.init(new SecretKeySpec(key, algorithm));
            mac.update(before.getBytes(UTF_8));
            return mac.doFinal(body);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String hex(String secret, String before, byte[] body) {
        return HexFormat.of().formatHex(hmac("HmacSHA256", secret.getBytes(UTF_8), before, body));
    }

    private static Verified fromSlack(String type, String body) {
        var bytes = body.getBytes(UTF_8);
        return SLACK.with("X-Slack-Signature", "v0=" + hex(SLACK.secret, "v0:1531420618:", bytes))
                .with("Content-Type", type)
                .verified(bytes, 0, SLACK.secret);
    }

    static Stream<Example> examples() {
        return Stream.of(GITHUB, SLACK, STANDARD, STRIPE, SHOPIFY);
    }

    static Stream<Example> examplesWithATime() {
        return Stream.of(SLACK, STANDARD, STRIPE);
    }

    @Test
    void eachExampleIsVerifiedAndHasItsIdAndType() {
        assertThat(examples().map(Example::verified).map(one -> one.id() + " " + one.type()))
                .satisfiesExactly(
                        one -> assertThat(one).isEqualTo("72d3162e-cc78-11e3-81ab-4c9367dc0958 ping"),
                        one -> assertThat(one).matches("[0-9a-f]{32} /webhook-collect"),
                        one -> assertThat(one).isEqualTo("msg_p5jXN8AQM9LWM0D4loKWxJek null"),
                        one -> assertThat(one).isEqualTo("evt_1NG8Du2eZvKYlo2CUI79vXWy setup_intent.created"),
                        one -> assertThat(one).isEqualTo("b54557e4-bdd9-4b37-8a5f-bf7d70bcd043 orders/create"));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void anyAlteredByteIsRefused(Example example) {
        for (int i = 0; i < example.body.length(); i++) {
            var bytes = example.body.getBytes(UTF_8);
            bytes[i] ^= (byte) (i % 2 == 0 ? 0x01 : 0x80);
            assertThatThrownBy(() -> example.verified(bytes, 0, example.secret))
                    .hasFieldOrPropertyWithValue("code", "KON-1601");
        }
    }

    @ParameterizedTest
    @MethodSource("examples")
    void anyOfSeveralSecretsCountsAndNoOther(Example example) {
        var bytes = example.body.getBytes(UTF_8);
        assertThat(example.verified(bytes, 0, OTHER_SECRET, example.secret)).isEqualTo(example.verified());
        assertThatThrownBy(() -> example.verified(bytes, 0, OTHER_SECRET))
                .hasFieldOrPropertyWithValue("code", "KON-1601");
    }

    @ParameterizedTest
    @MethodSource("examplesWithATime")
    void aRequestOutsideTheWindowIsRefusedOnBothSides(Example example) {
        var bytes = example.body.getBytes(UTF_8);
        assertThat(example.verified(bytes, 300, example.secret)).isEqualTo(example.verified());
        for (long seconds : new long[] {301, -301}) {
            assertThatThrownBy(() -> example.verified(bytes, seconds, example.secret))
                    .hasFieldOrPropertyWithValue("code", "KON-1602");
        }
    }

    @ParameterizedTest
    @MethodSource("examplesWithATime")
    void aRenewedTimeBreaksTheSignature(Example example) {
        var header = HmacFormat.of(example.scheme).timestampHeader();
        var renewed = example.with(
                header, example.headers.get(header).replace("" + example.second, "" + (example.second + 1)));
        assertThatThrownBy(renewed::verified).hasFieldOrPropertyWithValue("code", "KON-1601");
    }

    @ParameterizedTest
    @MethodSource("examples")
    @Seeded
    void randomHeadersAreRefusedAndNothingElseIsThrown(Example example) {
        Seeds.of(1).forEach(seed -> {
            var random = new Random(seed);
            var format = HmacFormat.of(example.scheme);
            var pieces = List.of(
                    "t",
                    "t=",
                    "v1",
                    "v1=",
                    "v1,",
                    "v0=",
                    "sha256=",
                    ",",
                    " ",
                    "=",
                    "ä",
                    "-1",
                    "9".repeat(22),
                    "" + example.second,
                    "a".repeat(64),
                    "t=" + example.second + ",");
            for (int i = 0; i < 300; i++) {
                var value = new StringBuilder();
                random.ints(random.nextInt(6), 0, pieces.size()).forEach(piece -> value.append(pieces.get(piece)));
                var changed = example.with(format.header(), value.toString());
                assertThatThrownBy(changed::verified, "seed %d: %s", seed, value)
                        .isInstanceOf(KontorException.class)
                        .hasFieldOrPropertyWithValue("code", "KON-1601");
            }
        });
    }

    @Test
    void aProviderThatRotatesSendsSeveralSignatures() {
        var stripe = STRIPE.headers.get("Stripe-Signature").replace(",v1=", ",v1=" + "0".repeat(64) + ",v1=");
        assertThat(STRIPE.with("Stripe-Signature", stripe).verified()).isEqualTo(STRIPE.verified());
        var standard = "v1a,AAAA v1,AAAA " + STANDARD.headers.get("webhook-signature");
        assertThat(STANDARD.with("webhook-signature", standard).verified()).isEqualTo(STANDARD.verified());
    }

    @Test
    void standardWebhooksSignTheirIdAndComeUnderSvixsHeadersToo() {
        assertThatThrownBy(STANDARD.with("webhook-id", "msg_other")::verified)
                .hasFieldOrPropertyWithValue("code", "KON-1601");
        var svix = new HashMap<String, String>();
        STANDARD.headers.forEach((name, value) -> svix.put(name.replace("webhook", "svix"), value));
        assertThat(new Example(Scheme.STANDARD, STANDARD.secret, STANDARD.second, STANDARD.body, svix).verified())
                .isEqualTo(STANDARD.verified());
    }

    @Test
    void anUnsignedIdComesWithAHashOfWhatIsSigned() {
        var replayed = GITHUB.with("X-GitHub-Delivery", "other").with("X-GitHub-Event", "push");
        assertThat(replayed.verified().contentHash())
                .isNotNull()
                .isEqualTo(GITHUB.verified().contentHash());
        assertThat(SHOPIFY.with("X-Shopify-Webhook-Id", "other").verified().contentHash())
                .isEqualTo(SHOPIFY.verified().contentHash())
                .isNotEqualTo(SHOPIFY.with("X-Shopify-Topic", "orders/paid")
                        .verified()
                        .contentHash());
        assertThat(examplesWithATime().map(example -> example.verified().contentHash()))
                .containsOnlyNulls();
    }

    @Test
    void aBodyThatIsNotUtf8IsVerifiedByItsBytes() {
        var latin = "{\"id\":\"evt_1\",\"name\":\"Müller\"}".getBytes(ISO_8859_1);
        var stripe = STRIPE.with("Stripe-Signature", "t=1686089970,v1=" + hex(STRIPE.secret, "1686089970.", latin));
        assertThat(stripe.verified(latin, 0, STRIPE.secret).body().isNull()).isTrue();
        var named = stripe.with("Content-Type", "application/json; charset=ISO-8859-1");
        assertThat(named.verified(latin, 0, STRIPE.secret).body().path("name").asText())
                .isEqualTo("Müller");
        // Read as UTF-8, both names would be the same text.
        var other = "{\"id\":\"evt_1\",\"name\":\"Möller\"}".getBytes(ISO_8859_1);
        assertThatThrownBy(() -> stripe.verified(other, 0, STRIPE.secret))
                .hasFieldOrPropertyWithValue("code", "KON-1601");
        var mac = hmac("HmacSHA256", StandardSecrets.key(STANDARD.secret), "m.1614265330.", latin);
        var standard = STANDARD.with("webhook-id", "m")
                .with("webhook-signature", "v1," + Base64.getEncoder().encodeToString(mac));
        assertThat(standard.verified(latin, 0, STANDARD.secret).id()).isEqualTo("m");
    }

    @Test
    void slacksFormsEventsAndChallengeAreRead() {
        assertThat(SLACK.verified().body().path("response_url").asText()).startsWith("https://hooks.slack.com/");
        assertThat(fromSlack(FORM, "payload=%7B%22type%22%3A%22block_actions%22%7D")
                        .type())
                .isEqualTo("block_actions");
        assertThat(fromSlack(FORM, "a=1&a=2&b=gr%C3%BC%C3%9F+dich").body())
                .isEqualTo(Json.parse("{\"a\":[\"1\",\"2\"],\"b\":\"grüß dich\"}"));
        var event = fromSlack(
                "application/json",
                "{\"type\":\"event_callback\",\"event_id\":\"Ev1\",\"event\":{\"type\":\"message\"}}");
        assertThat(event.id() + " " + event.type() + " " + event.challenge()).isEqualTo("Ev1 message null");
        assertThat(fromSlack("application/json", "{\"type\":\"url_verification\",\"challenge\":\"3eZ\"}")
                        .challenge())
                .isEqualTo("3eZ");
    }

    @SeededTest(1)
    void aSignedBodyIsNeverRefusedForItsContent(long seed) {
        var random = new Random(seed);
        var pieces =
                List.of("{", "}", "[", "\"a\":", "1e999999999", "%", "%C3", "&", "=", "payload=", "\"\\ud83d\"", " ");
        var types = List.of(FORM, "application/json", "text/plain; charset=nonsense", "");
        for (int i = 0; i < 500; i++) {
            var body = new StringBuilder();
            random.ints(random.nextInt(8), 0, pieces.size()).forEach(piece -> body.append(pieces.get(piece)));
            assertThat(fromSlack(types.get(i % types.size()), body.toString()).id())
                    .as("seed %d: %s", seed, body)
                    .isNotEmpty();
        }
    }

    @Test
    void anyOtherHmacIsDescribedByItsFormat() {
        var format = new HmacFormat(
                "X-Sig",
                "HMAC ",
                "HmacSHA512",
                "X-Time",
                "{timestamp}|{body}",
                Place.inBody("/event/id"),
                List.of(Place.inHeader("X-Kind")));
        var body = "{\"event\":{\"id\":17}}".getBytes(UTF_8);
        for (var time : List.of("1700000000", "1700000000123", "2023-11-14T23:13:20+01:00")) {
            var mac = Base64.getEncoder().encodeToString(hmac("HmacSHA512", "s".getBytes(UTF_8), time + "|", body));
            var headers = Map.of("X-Sig", "HMAC " + mac, "X-Time", time, "X-Kind", "paid");
            var verified = verify(Scheme.HMAC, format, headers, body, 1_700_000_000, "s");
            assertThat(verified.id() + " " + verified.type()).isEqualTo("17 paid");
            assertThatThrownBy(() -> verify(Scheme.HMAC, format, headers, body, 1_700_000_302, "s"))
                    .hasFieldOrPropertyWithValue("code", "KON-1602");
        }
    }
}
