package kontor.testkit.contract;

/** The seed of a contract's random test. The contracts are published, so they cannot use the internal module {@code seeds}. */
final class ContractSeed {
    private ContractSeed() {}

    /** Returns the seed that {@code -Dkontor.seed=42} gives, or else the fixed one. */
    static long givenOr(long fixed) {
        return Long.parseLong(System.getProperty("kontor.seed", Long.toString(fixed)));
    }
}
