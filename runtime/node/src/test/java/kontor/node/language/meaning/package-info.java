/**
 * The meaning of waits, branches, time and compensation, written a second time. Drawn programs run on the engine, and {@link
 * kontor.node.language.meaning.Interpreter} must allow each outcome.
 */
@NullMarked
package kontor.node.language.meaning;

import org.jspecify.annotations.NullMarked;
