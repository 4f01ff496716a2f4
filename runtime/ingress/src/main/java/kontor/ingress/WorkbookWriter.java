package kontor.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.OutputStream;
import java.util.Iterator;
import kontor.kernel.model.Shape;

/**
 * Writes the workbooks that people download.
 *
 * @deprecated The node uses {@link kontor.node.transfer.WorkbookExport} directly.
 */
@Deprecated
public interface WorkbookWriter {
    /** The most rows that a sheet holds below its header. */
    int MAX_ROWS = kontor.node.transfer.WorkbookExport.MAX_ROWS;

    /** Streams one sheet, with a column for each field of the shape; the caller closes {@code out}. */
    void write(String name, Shape.Struct shape, Iterator<JsonNode> rows, OutputStream out);
}
