package kontor.node.dev;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reruns a command in a JVM that a debugger can attach to, because a running JVM cannot load the debug agent. */
public final class DebuggedJvm {
    private static final String AGENT = "-agentlib:jdwp=";
    private static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";

    private DebuggedJvm() {}

    /** Returns whether a debugger can attach to this JVM. */
    public static boolean isThis() {
        return flags().stream().anyMatch(flag -> flag.startsWith(AGENT));
    }

    private static List<String> flags() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments();
    }

    /** Runs a Kontor command with a debug port on the loopback address, waits for it, and returns its exit code. */
    public static int run(int port, List<String> arguments) throws IOException, InterruptedException {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags());
        if (!flags().contains(NATIVE_ACCESS)) {
            command.add(NATIVE_ACCESS);
        }
        command.add(AGENT + "transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port);
        command.addAll(List.of("-cp", System.getProperty("java.class.path", "." + File.pathSeparator)));
        command.add("kontor.node.Launcher");
        command.addAll(arguments);
        var process = new ProcessBuilder(command).inheritIO().start();
        // Ctrl-C reaches both processes, but a signal sent only to this one is meant for the child too.
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            process.destroy();
                            process.onExit().join();
                        },
                        "stop"));
        return process.waitFor();
    }
}
