/**
 * The Model Context Protocol server, whose tools call the API's own routes. Begin with
 * {@link kontor.ingress.mcp.McpRoutes}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.ingress.mcp;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
