/**
 * Tests for businesses: stories that run on the real kernel in virtual time, optionally with a crash at every step. Begin with
 * {@link Rehearsal}.
 */
@PublicApi
@NullMarked
package kontor.testkit;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
