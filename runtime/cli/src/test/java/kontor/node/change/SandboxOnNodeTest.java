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
    void aPaymentPageSurvivesARestartAndItsDisputeReachesTheNode(@TempDir Path data) throws Exception {
        var config = NodeConfig.load(null, Map.of()).withData(data).withPort(0);
        String page;
        try (var node = KontorNode.start(config, Businesses.load(List.of()))) {
            var caller = new Caller(node.url(), "");
            caller.post("/events", "{'type':'CheckoutLink.request','data':{'id':'o','purpose':'order','customer':'stranger','amount':5}}");
            var link = await(() -> caller.get("/db/CheckoutLink/o").at("/state/url"), url -> url.contains("/pay/"));
            var visit = await(() -> new Caller(link, "").exchange("GET", "", "", BodyHandlers.ofString()), answer -> answer.statusCode() == 303);
            page = URI.create(visit.headers().firstValue("Location").orElseThrow()).getPath();
        }

        try (var node = KontorNode.start(config, Businesses.load(List.of()))) {
            var caller = new Caller(node.url(), "");
            assertThat(caller.post(page, "action=dispute").status()).isEqualTo(303);
            await(() -> caller.get("/events?type=Webhook.received").text(), events -> events.contains("charge.dispute.created"));
        }
    }
}
