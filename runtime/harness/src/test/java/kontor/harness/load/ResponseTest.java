package kontor.harness.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Random;
import kontor.seeds.SeededTest;
import org.junit.jupiter.api.Test;

class ResponseTest {
    private final Response response = new Response();

    @SeededTest(1)
    void aResponseIsCompleteWithItsLastByteHoweverItIsCut(long seed) throws IOException {
        var random = new Random(seed);
        for (int i = 0; i < 500; i++) {
            int status = random.nextInt(200, 600);
            var body = "0\r\n\r\nx".repeat(random.nextInt(700));
            boolean closes = random.nextBoolean();
            var head = "HTTP/1.1 " + status + " Any\r\nX-Content-Length: 1\r\nconnection: "
                    + (closes ? "Close" : "keep-alive") + "\r\n";
            var rest = random.nextBoolean()
                    ? "Content-Length:" + " ".repeat(random.nextInt(3)) + body.length() + "\r\n\r\n" + body
                    : "TRANSFER-ENCODING: chunked\r\n\r\n" + chunks(body, random);
            var bytes = (head + rest).getBytes(UTF_8);

            response.clear();
            for (int at = 0; at < bytes.length; ) {
                int piece = Math.min(bytes.length - at, 1 + random.nextInt(random.nextBoolean() ? 4 : 3_000));
                boolean complete = response.add(ByteBuffer.wrap(bytes, at, piece));
                at += piece;
                assertThat(complete).as("seed %d", seed).isEqualTo(at == bytes.length);
            }

            assertThat(response.status()).as("seed %d", seed).isEqualTo(status);
            assertThat(response.body()).as("seed %d", seed).isEqualTo(body);
            assertThat(response.closes()).as("seed %d", seed).isEqualTo(closes);
        }
    }

    private static String chunks(String body, Random random) {
        var chunks = new StringBuilder();
        for (int at = 0, length; at < body.length(); at += length) {
            length = 1 + random.nextInt(body.length() - at);
            chunks.append(Integer.toHexString(length) + "\r\n" + body.substring(at, at + length) + "\r\n");
        }
        return chunks + "0\r\n\r\n";
    }

    @Test
    void aResponseWithoutALengthHasNoBody() throws IOException {
        assertThat(add("HTTP/1.1 204 No Content\r\n\r\n")).isTrue();
        assertThat(response.body()).isEmpty();
    }

    @Test
    void anotherProtocolIsRefused() {
        assertThatThrownBy(() -> add("220 mail.example ESMTP\r\n")).hasMessageContaining("not HTTP");
    }

    @Test
    void aLengthThatOverflowsIsRefused() {
        assertThatThrownBy(() -> add("HTTP/1.1 200 OK\r\nContent-Length: 4294967297\r\n\r\nx"))
                .hasMessageContaining("no usable number");
    }

    private boolean add(String text) throws IOException {
        return response.add(ByteBuffer.wrap(text.getBytes(UTF_8)));
    }
}
