package kontor.node.simulation;

/** A step of a drawn rule. Its label names its effects, and is the same in every release that has the step. */
record Step(Kind kind, String label) {
    enum Kind {
        /** Appends to the ledger of the job's key. */
        BOOK,
        /** Books, and registers an {@code undo} that takes the entry back. */
        RESERVE,
        /** Calls the partner with the job's name. */
        CALL,
        /** Calls the partner with the name in the member's row. */
        LOOK_UP,
        /** Calls the partner with the job's name, from a step of own code. */
        OWN,
        /** The same with a retry policy of its own. */
        OWN_POLICY,
        /** Sends a mail with the name. */
        MAIL,
        /** Sends an event to the third rule, with the name copied into a text. */
        PASS_ON,
        /** Sends a command, and waits for its answer. */
        ASK,
        /** Calls the partner with the name of each member, in a run of its own. */
        EACH,
        SLEEP,
        /** Waits for the member's bell, with a timeout. */
        WAIT,
        /** Like {@link #EACH}, with a branch for each member. */
        ALL,
        /** Books in a transaction, which also stamps the member's card and enters the stamp into a register that all share. */
        TRANSACT,
        /** Stamps the member's card under a condition that holds, after trying one that does not. */
        STAMP;

        /** Whether other runs of the subject may overtake a run here. */
        boolean suspends() {
            return switch (this) {
                case ASK, EACH, ALL, SLEEP, WAIT -> true;
                case BOOK, RESERVE, CALL, LOOK_UP, OWN, OWN_POLICY, MAIL, PASS_ON, TRANSACT, STAMP -> false;
            };
        }
    }

    @Override
    public String toString() {
        return label + "=" + kind;
    }
}
