/**
 * The Model Context Protocol server, whose tools call the API's own routes. Begin with
 * {@link kontor.ingress.mcp.McpRoutes}.
 */
@NullMarked
package kontor.ingress.mcp;

import org.jspecify.annotations.NullMarked;
