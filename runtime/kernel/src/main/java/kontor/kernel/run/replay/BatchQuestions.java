package kontor.kernel.run.replay;

import kontor.kernel.run.RetryQuestions;
import kontor.kernel.run.StepKind;

/** The texts with which a batch that has lost a message stops for an operator. */
final class BatchQuestions {
    private BatchQuestions() {}

    static String unsure(StepKind kind, String target) {
        return mayHaveDone(kind, target)
                + " Look at its steps, and at those of a cancelled run that has executed it, unless retention has deleted that. A retry"
                + " carries out this step and all later ones in doubt, even if they were done. If they were, do what is left manually and"
                + " cancel each run of the batch";
    }

    // The index keeps an answer from counting in a later line-up.
    static String doubtful(int step, StepKind kind, String target, String doubt) {
        return mayHaveDone(kind, target) + " " + doubt + " To skip the new step " + step
                + " and give it that result, retry " + RetryQuestions.KEEP
                + ". A retry without that option carries out the new step";
    }

    static String longerAnswer(int step) {
        return "the batch has lost a message, and step " + step
                + " has repeated its call with the same idempotency key, so it may have got the answer to the longer list. "
                + RetryQuestions.BY_POSITION
                + " In that case, do what is left manually and cancel each run of the batch. A retry continues with this answer, and"
                + " carries out all later steps in doubt, even if they were done";
    }

    private static String mayHaveDone(StepKind kind, String target) {
        return "the batch has lost a message, and may have done its next step (" + kind + " " + target
                + ") before that.";
    }
}
