/**
 * The execution of a run: a rule's body is replayed against its recorded steps, and new steps are carried out through a
 * host. Begin with {@link kontor.kernel.run.KernelRun}, which turns each verb into a step of {@code Steps}.
 */
@NullMarked
package kontor.kernel.run;

import org.jspecify.annotations.NullMarked;
