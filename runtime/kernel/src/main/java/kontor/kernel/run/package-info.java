/**
 * The execution of a run: a rule's body is replayed against its recorded steps, and new steps are carried out through a
 * host. Begin with {@link kontor.kernel.run.KernelRun} for an overview, or read from the bottom up:
 *
 * <ol>
 *   <li>the stored values: {@link kontor.kernel.run.StepRecord}, {@code StepKind}, {@link kontor.kernel.run.RunRecord};
 *   <li>the port to the node: {@link kontor.kernel.run.RunHost};
 *   <li>replay: {@code RunJournal}, then the kinds of steps in {@code Steps};
 *   <li>the verbs: {@code EntitySteps}, {@code MessageSteps}, {@code WaitSteps} and their like, which
 *       {@link kontor.kernel.run.KernelRun} offers to the author;
 *   <li>agents, which are made of those verbs: {@code AgentTool}, {@code AgentTurns}, then {@code AgentSteps};
 *   <li>the choice of a run's code: {@link kontor.kernel.run.Resumption}.
 * </ol>
 */
@NullMarked
package kontor.kernel.run;

import org.jspecify.annotations.NullMarked;
