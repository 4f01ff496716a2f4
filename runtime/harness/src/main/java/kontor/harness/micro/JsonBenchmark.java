package kontor.harness.micro;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import kontor.bench.words.Counter;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** The conversions that one {@code track} goes through. */
@State(Scope.Thread)
public class JsonBenchmark {
    private final byte[] request =
            "{\"type\":\"Counter.track\",\"data\":{\"id\":\"k17\",\"n\":1}}".getBytes(StandardCharsets.UTF_8);
    private final JsonNode tree = Json.parse(request);
    private final Counter counter = new Counter("k17", 4711);
    private final Message message = Admission.admit(Fixtures.MODEL, Fixtures.inbound("m1", "k17"));
    private final byte[] stored = Wire.write(message, Message.class);

    /** The body of a request becomes a tree. */
    @Benchmark
    public JsonNode parse() {
        return Json.parse(request);
    }

    /** A tree becomes bytes. */
    @Benchmark
    public byte[] write() {
        return Json.bytes(tree);
    }

    /** A payload becomes the record that a rule gets. */
    @Benchmark
    public Counter.@Nullable Track toRecord() {
        return Json.as(message.data(), Counter.Track.class);
    }

    /** A record becomes a tree. */
    @Benchmark
    public JsonNode fromRecord() {
        return Json.of(counter);
    }

    /** A message becomes the bytes that go to another node. */
    @Benchmark
    public byte[] writeMessage() {
        return Wire.write(message, Message.class);
    }

    /** Those bytes become a message. */
    @Benchmark
    public Message readMessage() {
        return Wire.read(stored, Message.class);
    }
}
