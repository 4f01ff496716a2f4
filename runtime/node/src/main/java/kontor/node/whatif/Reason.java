package kontor.node.whatif;

/** The reasons why a run or a row cannot be compared with production. */
enum Reason {
    RACE("race", "its order among other runs, or chance, has decided its course"),
    FORGOTTEN("forgotten", "a person's data has been erased from its record"),
    UNFINISHED("unfinished", "production has not finished it"),
    OPERATED("operated", "it was cancelled, or an operator has acted on it"),
    STAYS("stays", "it began before the period, and would stay with its own release"),
    UNANSWERED("unanswered", "it makes a request that production has not made, and whose answer cannot be made up"),
    FILE("file", "it reads a file that is gone, or whose content the simulation does not have"),
    OUTSIDE("outside", "it makes a call outside a step, which was stopped");

    final String word;
    final String explanation;

    Reason(String word, String explanation) {
        this.word = word;
        this.explanation = explanation;
    }
}
