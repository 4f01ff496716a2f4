package kontor.store.cut;

/**
 * The instruction of a backup to all nodes. The backup repeats it to show that it is alive.
 *
 * @param attempt identifies one copy of the store
 * @param phase what the nodes are to do
 * @param hold the number of the attempt's latest hold, or 0
 * @param limitMillis the time after which a node ends that hold by itself
 */
record Order(String attempt, Phase phase, int hold, long limitMillis) {
    /** The steps of an attempt. */
    enum Phase {
        /** Let writes pass, and report their keys. */
        NOTE,
        /** Hold new writes back. */
        HOLD,
        /** The attempt is over. */
        END
    }

    Order in(Phase next) {
        return new Order(attempt, next, hold, limitMillis);
    }
}
