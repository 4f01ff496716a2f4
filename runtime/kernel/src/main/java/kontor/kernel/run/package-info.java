/**
 * The execution of a run: a rule's body is replayed against its recorded steps, and new steps are carried out through a
 * host. Begin with {@link kontor.kernel.run.KernelRun} for an overview, or read from the bottom up:
 *
 * <ol>
 *   <li>the stored values: {@link kontor.kernel.run.StepRecord}, {@code StepKind}, {@link kontor.kernel.run.RunRecord};
 *   <li>the port to the node: {@link kontor.kernel.run.RunHost};
 *   <li>replay: {@link kontor.kernel.run.replay};
 *   <li>the operations that {@link kontor.kernel.run.KernelRun} offers to the author: {@link kontor.kernel.run.step};
 *   <li>agents, which are made of those: {@link kontor.kernel.run.agent};
 *   <li>the choice of a run's code: {@link kontor.kernel.run.Resumption}.
 * </ol>
 */
@PublicApi
@NullMarked
package kontor.kernel.run;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
