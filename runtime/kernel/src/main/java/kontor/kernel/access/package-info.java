/**
 * Roles, permissions and stored keys, without clock or I/O. Begin with {@link kontor.kernel.access.Permission}; {@link
 * kontor.kernel.access.Policy} turns a caller's roles into {@link kontor.kernel.access.Rights}.
 */
@PublicApi
@NullMarked
package kontor.kernel.access;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
