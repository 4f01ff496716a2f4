package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.Multipart;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import kontor.kernel.model.Json;
import kontor.node.access.Caller;
import kontor.node.libraries.WorkshopExample;
import kontor.testkit.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The workshop's invoice reaches a mail server once, byte for byte, though the node is killed while it prints and while it sends. */
class WorkshopKillNineIT {
    private static final String FINISHED = """
            {"type":"Repair.finished","id":"done","data":{"repair":"r-1","labour":1200,"parts":39.90,"name":"Kundin AG","address":["Musterweg 2","8001 Zürich"]}}""";

    private final int smtpPort = FreePorts.one();
    private final GreenMail smtp = new GreenMail(new ServerSetup(smtpPort, "127.0.0.1", ServerSetup.PROTOCOL_SMTP));

    @AfterEach
    void stop() {
        smtp.stop();
    }

    @Test
    void theInvoiceArrivesOnce(@TempDir Path folder) throws Exception {
        var settings = Map.of(
                "KONTOR_SMTP_HOST",
                "127.0.0.1",
                "KONTOR_SMTP_PORT",
                Integer.toString(smtpPort),
                "KONTOR_SMTP_SECURITY",
                "none");
        try (var node = NodeProcess.start(folder, List.of(WorkshopExample.jar(folder)), settings)) {
            takeRepair(node);
            assertThat(node.post("/events", FINISHED).statusCode()).isEqualTo(202);
            node.kill();
            node.restart();
            // The mail server is down, so no attempt can have an unknown outcome.
            Caller.await(() ->
                    read(node, "/db/Delivery").at("/items/0/state/attempts").asInt() > 0);
            node.kill();
            smtp.start();
            node.restart();
            node.post("/events", FINISHED);
            node.post("/events", "{\"type\":\"Delivery.release\",\"data\":{}}");
            Caller.await(() -> read(node, "/db/Delivery")
                    .at("/items/0/state/state")
                    .asText()
                    .equals("sent"));

            assertThat(read(node, "/db/Invoice").get("items")).hasSize(1);
            assertThat(read(node, "/db/Delivery").get("items")).hasSize(1);
            theMailHas(read(
                    node,
                    "/files/"
                            + read(node, "/db/Repair/r-1").at("/state/invoice").asText() + "/about"));
        }
    }

    private static void takeRepair(NodeProcess node) throws IOException {
        var photo = node.send(HttpRequest.newBuilder(node.url().resolve("/files?name=note.txt"))
                .header("Content-Type", "text/plain")
                .POST(BodyPublishers.ofString("It squeaks."))
                .build());
        var made =
                node.post("/db/Repair", """
                {"id":"r-1","email":"ada@example.com","photo":%s}""".formatted(Json.parse(photo.body()).get("id")));
        assertThat(made.statusCode()).as(made.body()).isEqualTo(201);
    }

    private void theMailHas(JsonNode stored) throws Exception {
        assertThat(smtp.getReceivedMessages()).hasSize(1);
        var parts = (Multipart) smtp.getReceivedMessages()[0].getContent();
        var attachment = parts.getBodyPart(1);
        var bytes = attachment.getInputStream().readAllBytes();
        Files.write(Path.of("target", "workshop-invoice.pdf"), bytes);

        assertThat(parts.getBodyPart(0).getContent().toString())
                .containsPattern("CHF.1’340\\.35, davon CHF.100\\.43 MWST");
        assertThat(attachment.getFileName()).matches("RE-\\d{4}-1\\.pdf");
        assertThat(new String(bytes, StandardCharsets.ISO_8859_1))
                .startsWith("%PDF-")
                .endsWith("%%EOF\n");
        assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)))
                .isEqualTo(stored.get("sha256").asText());
    }

    private static JsonNode read(NodeProcess node, String path) {
        try {
            return Json.parse(node.get(path).body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
