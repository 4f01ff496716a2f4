package kontor.connectors;

import java.util.Map;

/** Renders mails from templates. */
public interface Renderer {
    /** See {@link Templates#render}. */
    Templates.Rendered render(String template, Map<String, ?> data);
}
