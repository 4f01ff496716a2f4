/**
 * Reads and writes the cells of {@code .xlsx} files as streams; knows nothing of nouns. Begin with
 * {@link kontor.node.workbook.Workbook} and {@link kontor.node.workbook.SheetWriter}.
 *
 * <p>fastexcel writes. Apache POI opens the package and finds its parts, and the JDK's pull parser walks through them,
 * as in POI's event model. POI's schemas (8 MB) are left out. The ready-made row readers of both libraries hold all
 * shared strings in the heap, and fastexcel's reports neither merged cells nor whether a formula has been computed.
 */
@PublicApi
@NullMarked
package kontor.node.workbook;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
