/** Tests of import and export: the meaning of cells, and round trips. */
@NullMarked
package kontor.node.transfer;

import org.jspecify.annotations.NullMarked;
