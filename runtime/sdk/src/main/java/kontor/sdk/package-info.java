/**
 * The API for authors of businesses: the verbs, rules, and the annotations that declare words. Begin with
 * {@link kontor.sdk.Do}.
 */
@NullMarked
package kontor.sdk;

import org.jspecify.annotations.NullMarked;
