/** Tests the language's guarantees over HTTP, on a node with a small business of its own. */
@NullMarked
package kontor.node.language;

import org.jspecify.annotations.NullMarked;
