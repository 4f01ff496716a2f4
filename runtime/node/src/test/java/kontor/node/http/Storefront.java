package kontor.node.http;

import static kontor.sdk.Do.on;
import static kontor.sdk.Do.user;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import kontor.node.TestNode;
import kontor.sdk.Business;
import kontor.sdk.Question;
import kontor.sdk.Rule;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.API;

/** A business whose customers have no accounts: it answers any call, and asks them about offers. */
public final class Storefront implements Business {
    public static final String TITLE = "Accept the offer for <b>your</b> \"kitchen\"?";

    final Rule api = on(
                    $.API.called, call -> API.Response.ok(call.method() + " " + call.path() + " by " + call.account()))
            .parallel();

    final Rule offer = on($.Analytics.track.accepted(), asked -> {
        var question = Question.choice("offer", TITLE, "accepted", "declined")
                .to(asked.event())
                .showing("price", "CHF 12’480.00")
                .showing("work", "Fitting of <script>cupboards</script> and a worktop in oak");
        user.decide("urgent".equals(asked.account()) ? question.within(Duration.ofSeconds(1)) : question);
    });

    /** Starts a node in a folder, with these keys of {@code http}. */
    public static TestNode start(Path folder, String http, Map<String, String> environment) throws IOException {
        var all = new HashMap<>(environment);
        all.put(
                "KONTOR_CONF",
                Files.writeString(folder.resolve("kontor.conf"), "kontor.http {\n" + http + "\n}")
                        .toString());
        return TestNode.start(folder.resolve("data"), all, Storefront.class);
    }

    /** Returns the message that asks the person at an address; the kind {@code urgent} expires at once. */
    public static String asking(String address, String kind) {
        return "{\"type\":\"Analytics.track\",\"data\":{\"event\":\"%s\",\"account\":\"%s\"}}".formatted(address, kind);
    }
}
