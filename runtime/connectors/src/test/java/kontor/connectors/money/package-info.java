@NullMarked
package kontor.connectors.money;

import org.jspecify.annotations.NullMarked;
