package kontor.node.process;

/** The extent of the tests of processes. Every build causes each kind of fault; {@code -Dkontor.chaos=long} repeats it under more load. */
final class Chaos {
    static final String PROPERTY = "kontor.chaos";
    static final String LONG = "long";
    static final boolean IS_LONG = LONG.equals(System.getProperty(PROPERTY));

    private Chaos() {}

    static int size(int inEveryBuild, int whenLong) {
        return IS_LONG ? whenLong : inEveryBuild;
    }
}
