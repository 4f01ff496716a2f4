package kontor.node.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PayloadTest {
    private static final String JSON = "{\"name\":\"Müller\"}";

    @TempDir
    private Path folder;

    private static InputStream in(byte[] bytes) {
        return new ByteArrayInputStream(bytes);
    }

    @Test
    void jsonIsReadAsEditorsAndPowerShellSaveIt() throws IOException {
        for (var charset : new Charset[] {StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16}) {
            var bytes = ("\uFEFF" + JSON + "\r\n").getBytes(charset);
            var file = Files.write(folder.resolve("data.json"), bytes);
            assertThat(Payload.read("@" + file, in(new byte[0])).path("name").asText())
                    .isEqualTo("Müller");
            assertThat(Payload.read("-", in(bytes)).path("name").asText()).isEqualTo("Müller");
        }
    }

    @Test
    void anotherEncodingIsNamed() {
        assertThatThrownBy(() -> Payload.read("-", in(JSON.getBytes(Charset.forName("windows-1252")))))
                .hasMessageContaining("stdin is not UTF-8 but probably Windows-1252");
        assertThatThrownBy(() -> Payload.read("-", in("\n".getBytes(StandardCharsets.UTF_8))))
                .hasMessageContaining("stdin is empty");
    }
}
