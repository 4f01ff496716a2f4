/** Tests the distribution archive as users use it. Run by {@code runtime/dist}, which builds it. */
@NullMarked
package kontor.node.archive;

import org.jspecify.annotations.NullMarked;
