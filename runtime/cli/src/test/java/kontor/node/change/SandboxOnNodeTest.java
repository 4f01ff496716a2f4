package kontor.node.change;

import static kontor.node.change.Operator.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.node.Businesses;
import kontor.node.KontorNode;
import kontor.node.access.Caller;
import kontor.node.config.NodeConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SandboxOnNodeTest {
    @Test
    void aPaymentPageSurvivesARestartAndItsDisputeReachesTheNode(@TempDir Path folder) throws Exception {
        var config =
                NodeConfig.load(null, Map.of()).withData(folder.resolve("data")).withPort(0);
        var jar = Sources.of("desk", "Desk")
                .type("desk.Claim", "@Noun public record Claim(String id) {}")
                .type("desk.Desk", """
                        public final class Desk implements Business {
                            final Rule note = on($.Payment.disputed, dispute -> db.create($.Claim, new Claim(dispute.intent())));
                        }""")
                .jar(folder);
        String page;
        try (var node = KontorNode.start(config, Businesses.load(List.of(jar)))) {
            var caller = new Caller(node.url(), "");
            caller.post(
                    "/events",
                    "{'type':'CheckoutLink.request','data':{'id':'o','purpose':'order','customer':'stranger','amount':5}}");
            var link = await(() -> caller.get("/db/CheckoutLink/o").at("/state/url"), url -> url.contains("/pay/"));
            var visit = await(
                    () -> new Caller(link, "").exchange("GET", "", "", BodyHandlers.ofString()),
                    answer -> answer.statusCode() == 303);
            page = URI.create(visit.headers().firstValue("Location").orElseThrow())
                    .getPath();
        }

        try (var node = KontorNode.start(config, Businesses.load(List.of(jar)))) {
            var caller = new Caller(node.url(), "");
            assertThat(caller.post(page, "action=dispute").status()).isEqualTo(303);
            await(() -> caller.get("/db/Claim").text(), claims -> claims.contains("pi_sandbox_"));
        }
    }
}
