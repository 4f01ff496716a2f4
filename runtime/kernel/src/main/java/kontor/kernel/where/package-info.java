/**
 * Conditions on fields, built from the language or from JSON, and their evaluation. Begin with
 * {@link kontor.kernel.where.Filter}.
 */
@NullMarked
package kontor.kernel.where;

import org.jspecify.annotations.NullMarked;
