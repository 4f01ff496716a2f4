package kontor.connectors;

import java.util.Map;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Renders mails from templates. */
public interface Renderer {
    /** See {@link Templates#render}. */
    Templates.Rendered render(String template, Map<String, ?> data);

    /** Renders a file that has no subject, such as a page. */
    default String text(String file, Map<String, ?> data) {
        throw new KontorException(
                Code.NO_TEMPLATE, "there is no template '" + file + "'; this renderer has only emails");
    }
}
