package kontor.node.dev;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.maven.model.Model;
import org.apache.maven.model.Plugin;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.jspecify.annotations.Nullable;

/**
 * The settings of {@code kotlin-maven-plugin} that affect the compilation of a project's main sources.
 *
 * @param compiler the jars of the compiler, in the plugin's version
 */
record KotlinSettings(List<Path> sources, List<String> options, List<Path> compiler) {
    static final String SOURCES = "src/main/kotlin";

    private static final Map<String, String> OPTIONS =
            Map.of("jvmTarget", "-jvm-target", "languageVersion", "-language-version", "apiVersion", "-api-version");

    /** Returns null if the project is not compiled with Kotlin. */
    static @Nullable Plugin plugin(Model model) {
        return model.getBuild().getPluginsAsMap().get("org.jetbrains.kotlin:kotlin-maven-plugin");
    }

    static String coordinatesOfCompiler(Plugin plugin) {
        return "org.jetbrains.kotlin:kotlin-compiler-embeddable:" + plugin.getVersion();
    }

    static KotlinSettings of(Model model, Plugin plugin, Path folder, List<Path> compiler) {
        var configuration = configuration(plugin);
        if (values(configuration, "compilerPlugins").findAny().isPresent()) {
            throw new IllegalArgumentException(
                    "kontor dev does not run Kotlin's compilerPlugins. Remove them (for Spring,"
                            + " declare the beans as open), or use mvn package and kontor run");
        }
        var options = new ArrayList<>(List.of("-module-name", model.getArtifactId(), "-java-parameters"));
        OPTIONS.forEach((name, option) -> {
            var value = CompilerSettings.value(configuration, name, model.getProperties(), "kotlin.compiler." + name);
            if (value != null) {
                options.addAll(List.of(option, value));
            }
        });
        values(configuration, "args").forEach(options::add);
        var named = values(configuration, "sourceDirs").toList();
        var sources = named.isEmpty() ? List.of(SOURCES, model.getBuild().getSourceDirectory()) : named;
        return new KotlinSettings(
                sources.stream().map(folder::resolve).distinct().toList(), options, compiler);
    }

    private static @Nullable Xpp3Dom configuration(Plugin plugin) {
        var ofCompile = plugin.getExecutions().stream()
                .filter(execution -> execution.getGoals().contains("compile"))
                .map(execution -> (Xpp3Dom) execution.getConfiguration())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        return Xpp3Dom.mergeXpp3Dom(ofCompile, (Xpp3Dom) plugin.getConfiguration());
    }

    private static Stream<String> values(@Nullable Xpp3Dom configuration, String list) {
        return CompilerSettings.children(configuration, list)
                .map(Xpp3Dom::getValue)
                .filter(Objects::nonNull);
    }
}
