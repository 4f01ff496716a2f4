package kontor.node.dev;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.maven.model.Model;
import org.apache.maven.model.Plugin;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.jspecify.annotations.Nullable;

/**
 * The settings of {@code maven-compiler-plugin} in a {@code pom.xml} that affect compilation.
 *
 * @param options javac's options
 * @param processors the Maven coordinates of the annotation processors
 */
record CompilerSettings(List<String> options, List<String> processors) {
    private static final String PLUGIN = "org.apache.maven.plugins:maven-compiler-plugin";

    static CompilerSettings of(Model model) {
        var configuration = configuration(model);
        var options = new ArrayList<>(List.of("-g"));
        var release = value(configuration, "release", model.getProperties(), "maven.compiler.release");
        if (release != null) {
            options.addAll(List.of("--release", release));
        }
        if ("true".equals(value(configuration, "parameters", model.getProperties(), "maven.compiler.parameters"))) {
            options.add("-parameters");
        }
        var processing = value(configuration, "proc", model.getProperties(), "maven.compiler.proc");
        if (processing != null) {
            options.add("-proc:" + processing);
        }
        children(configuration, "compilerArgs").map(Xpp3Dom::getValue).forEach(options::add);
        return new CompilerSettings(
                List.copyOf(options),
                children(configuration, "annotationProcessorPaths")
                        .map(path -> coordinates(path, model))
                        .toList());
    }

    // A plugin that a pom only manages is not in its list of plugins; the lifecycle adds it.
    private static @Nullable Xpp3Dom configuration(Model model) {
        var build = model.getBuild();
        Plugin plugin = build.getPluginsAsMap().get(PLUGIN);
        if (plugin == null && build.getPluginManagement() != null) {
            plugin = build.getPluginManagement().getPluginsAsMap().get(PLUGIN);
        }
        return plugin == null ? null : (Xpp3Dom) plugin.getConfiguration();
    }

    static @Nullable String value(
            @Nullable Xpp3Dom configuration, String name, Properties properties, String property) {
        var child = configuration == null ? null : configuration.getChild(name);
        return child == null ? properties.getProperty(property) : child.getValue();
    }

    static Stream<Xpp3Dom> children(@Nullable Xpp3Dom configuration, String name) {
        var child = configuration == null ? null : configuration.getChild(name);
        return child == null ? Stream.of() : Stream.of(child.getChildren());
    }

    private static String coordinates(Xpp3Dom path, Model model) {
        var group = text(path, "groupId");
        var artifact = text(path, "artifactId");
        var version = path.getChild("version") == null ? managed(model, group, artifact) : text(path, "version");
        return group + ":" + artifact + ":" + version;
    }

    private static String managed(Model model, String group, String artifact) {
        var management = model.getDependencyManagement();
        return (management == null
                        ? Stream.<org.apache.maven.model.Dependency>of()
                        : management.getDependencies().stream())
                .filter(one ->
                        one.getGroupId().equals(group) && one.getArtifactId().equals(artifact))
                .map(org.apache.maven.model.Dependency::getVersion)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the annotation processor " + group + ":" + artifact + " has no version"));
    }

    private static String text(Xpp3Dom element, String child) {
        var found = element.getChild(child);
        return found == null || found.getValue() == null ? "" : found.getValue().strip();
    }
}
