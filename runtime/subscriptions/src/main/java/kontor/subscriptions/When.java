package kontor.subscriptions;

/** The time at which a change, a pause or a cancellation takes effect. */
public enum When {
    /** At once. The unused part of a paid period is credited. */
    NOW,
    /** When the present period or trial ends; at once if there is none. */
    AT_PERIOD_END
}
