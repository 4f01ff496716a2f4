/**
 * Imports and exports the rows of a noun as CSV, JSON and workbooks: infers the meaning of a file's columns, and writes values so
 * that they can be read back. Begin with {@link kontor.node.transfer.ImportFile} and
 * {@link kontor.node.transfer.TableExport}.
 */
@PublicApi
@NullMarked
package kontor.node.transfer;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
