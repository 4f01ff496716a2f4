package kontor.node;

import com.fasterxml.jackson.databind.cfg.PackageVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kontor.node.jars.JarLayout;

/**
 * Decides whether a class or resource comes from a release's jars or from the node. The release's wins, except for the
 * JDK and the few packages through which a business and the node talk; see docs/add/libraries.md.
 */
final class Delegation {
    private static final Set<String> JDK = ModuleLayer.boot().modules().stream()
            .flatMap(module -> module.getPackages().stream())
            .map(name -> name.replace('.', '/'))
            .collect(Collectors.toUnmodifiableSet());

    private static final String JACKSON_ANNOTATIONS =
            "META-INF/maven/com.fasterxml.jackson.core/jackson-annotations/pom.properties";
    private static final Pattern JACKSON_2 = Pattern.compile("2\\.(\\d{1,4})\\b.*");

    /** Not the bindings and extensions below these. */
    private static final Set<String> SLF4J =
            Set.of("org/slf4j", "org/slf4j/spi", "org/slf4j/helpers", "org/slf4j/event");

    /** The node's copy lacks the test frameworks, which a release's own copy finds in its jars. */
    private static final List<String> TESTKIT = List.of("kontor/testkit/", "kontor/virtual/");

    /** A class, and the system property with which Spring Boot chooses its implementation. */
    private static final String SPRING_LOGGING = "org.springframework.boot.logging.LoggingSystem";

    private final ClassSources own;
    private final List<String> shared =
            new ArrayList<>(List.of("kontor/", JarLayout.SERVICES + "kontor.", "org/jspecify/annotations/"));
    private final boolean sharesLog;

    Delegation(ClassSources own) throws IOException {
        this.own = own;
        // Every Jackson reads newer annotations, and so the node's and the business's agree on a record's names.
        if (!hasNewerJacksonAnnotations(own)) {
            shared.add("com/fasterxml/jackson/annotation/");
        }
        // Without a backend of its own, the business's SLF4J would drop every line.
        this.sharesLog = !own.has("org/slf4j/LoggerFactory.class")
                || !(own.has(JarLayout.SERVICES + "org.slf4j.spi.SLF4JServiceProvider")
                        ? own.has("org/slf4j/spi/SLF4JServiceProvider.class")
                        : own.has("org/slf4j/impl/StaticLoggerBinder.class")
                                && !own.has("org/slf4j/spi/SLF4JServiceProvider.class"));
    }

    /** Spring Boot would configure the node's own Logback, and so remove the filter that keeps secrets out of the log. */
    void protectLog() {
        if (sharesLog && own.has(SPRING_LOGGING.replace('.', '/') + ".class")) {
            System.getProperties().putIfAbsent(SPRING_LOGGING, "none");
        }
    }

    private static boolean hasNewerJacksonAnnotations(ClassSources own) throws IOException {
        try (var in = own.open(JACKSON_ANNOTATIONS)) {
            var properties = new Properties();
            if (in != null) {
                properties.load(in);
            }
            var version = JACKSON_2.matcher(properties.getProperty("version", ""));
            return version.matches() && Integer.parseInt(version.group(1)) > PackageVersion.VERSION.getMinorVersion();
        }
    }

    /** Returns whether the node is asked for a file before the release's jars. */
    boolean isNodeFirst(String file) {
        var folder = file.substring(0, Math.max(0, file.lastIndexOf('/')));
        if (JDK.contains(folder) || (sharesLog && SLF4J.contains(folder))) {
            return true;
        }
        for (var prefix : shared) {
            if (file.startsWith(prefix)) {
                return TESTKIT.stream().noneMatch(file::startsWith);
            }
        }
        return false;
    }

    /** Returns whether the node's resource of this name belongs to a library that the release has replaced. */
    boolean hidesNodes(String resource) {
        if (resource.startsWith(JarLayout.SERVICES)) {
            // The node's providers implement the node's version of the interface.
            return isReplaced(resource.substring(JarLayout.SERVICES.length()).replace('.', '/') + ".class");
        }
        if (resource.equals("logback.xml")) {
            return isReplaced("ch/qos/logback/classic/Logger.class");
        }
        return resource.endsWith(".class") && isReplaced(resource);
    }

    private boolean isReplaced(String file) {
        return !isNodeFirst(file) && own.has(file);
    }
}
