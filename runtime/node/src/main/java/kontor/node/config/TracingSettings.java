package kontor.node.config;

import java.util.Map;

/**
 * The settings for exporting traces.
 *
 * @param properties OpenTelemetry's properties; empty if tracing is off
 */
public record TracingSettings(Map<String, String> properties) {
    public TracingSettings {
        properties = Map.copyOf(properties);
    }

    /** Returns whether traces are exported. */
    public boolean isOn() {
        return !properties.isEmpty();
    }

    /** Lists only the property names, because some values are secrets. */
    @Override
    public String toString() {
        return "TracingSettings[" + String.join(", ", properties.keySet()) + "]";
    }
}
