/** Agents, which are made of the other steps. Begin with {@code AgentTool} and {@code AgentTurns}, then read {@code AgentSteps}. */
@ApiStatus.Internal
@NullMarked
package kontor.kernel.run.agent;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
