package kontor.harness.micro;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import kontor.bench.CounterBusiness;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.model.NounModel;
import kontor.sdk.words.Index;

/** The business and the message of {@code track}. */
final class Fixtures {
    static final Instant NOW = Instant.parse("2026-11-01T10:00:00Z");
    static final Model MODEL = ModelBuilder.build(
            ServiceLoader.load(Index.class).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList(),
            List.of(CounterBusiness.class),
            _ -> "1");

    private Fixtures() {}

    static NounModel noun(String name) {
        return Objects.requireNonNull(MODEL.noun(name));
    }

    static Admission.Inbound inbound(String id, String counter) {
        var data = Json.object().put("id", counter).put("n", 1);
        return new Admission.Inbound(id, Message.EVENTS, "Counter.track", null, NOW, data, "/data", null, null);
    }
}
