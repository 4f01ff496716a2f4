package kontor.node.transfer;

import java.util.List;

/** Resolves the ambiguities of a file by asking the user. */
@FunctionalInterface
public interface Questions {
    /** For non-interactive use: every question throws {@link Unclear}. */
    Questions NOBODY = (question, _, option) -> {
        throw new Unclear(question + "; " + option);
    };

    /**
     * Asks the user to choose an answer.
     *
     * @param question describes the ambiguity
     * @param answers the possible answers
     * @param option advice on the option that avoids the question
     * @return the index of the chosen answer
     * @throws Unclear if there is no answer
     */
    int choose(String question, List<String> answers, String option);
}
