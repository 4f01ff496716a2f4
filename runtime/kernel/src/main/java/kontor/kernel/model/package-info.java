/**
 * The runtime model of a node's businesses (the shapes of their records, their nouns, verbs and rules), and the JSON
 * that fits it. Begin with {@link kontor.kernel.model.Model}, which {@link kontor.kernel.model.ModelBuilder} builds.
 */
@PublicApi
@NullMarked
package kontor.kernel.model;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
