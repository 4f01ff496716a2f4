/** A business that sells software by subscription. Begin with {@link AcmeAnalytics}. */
@NullMarked
@KontorEdition(2)
package kontor.examples.saas;

import kontor.sdk.KontorEdition;
import org.jspecify.annotations.NullMarked;
