package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.OutputStream;
import java.util.Iterator;
import kontor.ingress.WorkbookWriter;
import kontor.kernel.model.Shape;

/**
 * Writes a download with a {@link WorkbookExport}.
 *
 * @deprecated The node uses {@link WorkbookExport} directly.
 */
@Deprecated
public final class WorkbookDownloads implements WorkbookWriter {
    @Override
    public void write(String name, Shape.Struct shape, Iterator<JsonNode> rows, OutputStream out) {
        WorkbookExport.writeAll(name, shape, rows, out);
    }
}
