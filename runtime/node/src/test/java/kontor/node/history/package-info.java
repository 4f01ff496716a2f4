/**
 * Checks histories against Kontor's guarantees: a business whose effects can be counted, clients that send to it and
 * remember what was acknowledged, a reader over HTTP, and the checks of the result.
 */
@NullMarked
package kontor.node.history;

import org.jspecify.annotations.NullMarked;
