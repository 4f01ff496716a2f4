package kontor.connectors;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Objects;
import java.util.function.Supplier;
import kontor.kernel.model.Json;
import kontor.kernel.port.Connector;
import kontor.sdk.pages.Template;
import org.jetbrains.annotations.ApiStatus;

/**
 * Renders the templates of pages and texts.
 *
 * @param address returns the URL at which customers reach the node
 */
@ApiStatus.Internal
public record TemplatesConnector(Renderer templates, Supplier<String> address) implements Connector {
    @Override
    public String name() {
        return Template.CONNECTOR;
    }

    @Override
    public boolean reads(String operation) {
        return true;
    }

    @Override
    public JsonNode call(String operation, JsonNode request, String idempotencyKey) {
        return switch (operation) {
            case "render" -> {
                var template = Objects.requireNonNull(Json.as(request, Template.class));
                yield Json.of(templates.text(template.file(), template.data()));
            }
            case "address" -> Json.of(address.get());
            default -> throw Connector.unknownOperation(name(), operation, "render, address");
        };
    }
}
