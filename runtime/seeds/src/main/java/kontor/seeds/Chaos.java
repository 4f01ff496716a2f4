package kontor.seeds;

/** The extent of the tests. {@code -Dkontor.chaos=long} adds load, repetitions and the long faults. */
public final class Chaos {
    static final String PROPERTY = "kontor.chaos";
    static final String LONG = "long";
    public static final boolean IS_LONG = LONG.equals(System.getProperty(PROPERTY));

    private Chaos() {}

    public static int size(int inEveryBuild, int whenLong) {
        return IS_LONG ? whenLong : inEveryBuild;
    }
}
