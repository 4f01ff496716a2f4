/** A business that sells software by subscription. Begin with {@link AcmeAnalytics}. */
@NullMarked
package kontor.examples.saas;

import org.jspecify.annotations.NullMarked;
