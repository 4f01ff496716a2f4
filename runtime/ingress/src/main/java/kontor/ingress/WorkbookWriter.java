package kontor.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.OutputStream;
import java.util.Iterator;
import kontor.kernel.model.Shape;

/**
 * Writes the workbooks that people download. Internal. The module with the import and export provides it as a service, so
 * that a download has the same cells as an export.
 */
public interface WorkbookWriter {
    /** The most rows that a sheet holds below its header. */
    int MAX_ROWS = 1_048_575;

    /** Streams one sheet, with a column for each field of the shape; the caller closes {@code out}. */
    void write(String name, Shape.Struct shape, Iterator<JsonNode> rows, OutputStream out);
}
