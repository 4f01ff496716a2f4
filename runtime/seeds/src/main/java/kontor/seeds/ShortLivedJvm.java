package kontor.seeds;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The flags of the JVMs that tests start, which end before the C2 compiler pays off. */
public final class ShortLivedJvm {
    /** Compiling takes a third of such a JVM's time, and less with little inlining. The other sizes save full collections. */
    public static final List<String> FLAGS = Stream.concat(
                    Stream.of(
                            "-XX:TieredStopAtLevel=1",
                            "-XX:CompileThresholdScaling=0.3",
                            "-XX:C1MaxInlineSize=12",
                            "-XX:+UseSerialGC",
                            "-XX:MetaspaceSize=128m",
                            "-XX:ReservedCodeCacheSize=256m"),
                    System.getProperty("os.name", "").equals("Linux")
                            ? Stream.of("-XX:+UseTransparentHugePages", "-Xlog:pagesize=off")
                            : Stream.empty())
            .toList();

    /** The same flags, for an environment variable. */
    public static final String LINE = String.join(" ", FLAGS);

    private ShortLivedJvm() {}

    /** Returns the command of this JDK's {@code java} with the flags and these arguments. */
    public static ProcessBuilder process(String... arguments) {
        var builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString());
        builder.command().addAll(FLAGS);
        builder.command().addAll(List.of(arguments));
        return builder;
    }
}
