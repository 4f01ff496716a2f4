package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.OutputStream;
import java.util.Iterator;
import kontor.ingress.WorkbookWriter;
import kontor.kernel.model.Shape;

/** Gives a node's downloads the {@link WorkbookExport} of the command line. */
public final class WorkbookDownloads implements WorkbookWriter {
    @Override
    public void write(String name, Shape.Struct shape, Iterator<JsonNode> rows, OutputStream out) {
        var workbook = new WorkbookExport(out, new NounFields(name, shape));
        rows.forEachRemaining(workbook::write);
        workbook.finish();
    }
}
