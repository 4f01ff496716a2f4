package kontor.node.simulation;

/** The promises that hold after every history. */
enum Promise {
    /** An acknowledged message is stored, has its run, and is a duplicate when it is sent again. */
    NO_MESSAGE_IS_LOST,
    /** No effect happens twice, and a run that failed has undone what it registered. */
    EFFECTS_HAPPEN_ONCE,
    /** A run that did not complete names a reason that is true of it. */
    A_RUN_SAYS_WHY_NOT,
    /** A run is {@code completed} only if its work was done, by itself or by the run that took its place. */
    COMPLETED_MEANS_DONE,
    /** Forgetting a person ends the work for no other. */
    FORGETTING_COSTS_OTHERS_NOTHING,
    /** Where a rule's options promise an order, the partner gets the messages of a key in it. */
    ORDER_HOLDS,
    /** A subscriber gets every event, each subject in order, under the names that it subscribed to. */
    SUBSCRIBERS_GET_EVERY_EVENT,
    /** Two events never have the same {@code webhook-id}. */
    WEBHOOK_IDS_ARE_UNIQUE,
    /** No file has a personal value in plain text, and no read returns one of a forgotten person. */
    THE_FORGOTTEN_LEAVE_NO_TRACE,
    /** When the faults are over, all runs end, all gates are empty and no entity is reserved. */
    NO_PERMIT_IS_LOST,
    /** A command does not wait for a permit while its asker holds one of that limit. */
    NOBODY_STALLS_ON_ITS_ASKER,
    /** The cards and the register have the stamps of the same transactions. */
    TRANSACTIONS_ARE_WHOLE,
    /** The hash chains and rows of all entities are consistent. */
    THE_STORE_VERIFIES;

    /** A promise that a history has broken, and how. */
    record Broken(Promise promise, String how) {
        @Override
        public String toString() {
            return promise + ": " + how;
        }
    }

    Broken broken(String how) {
        return new Broken(this, how);
    }
}
