package kontor.node.dev;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kontor.files.FileLookup;
import kontor.node.internal.Folders;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The project that {@code kontor new} writes. Its files are in {@code kontor/template}, in a form that compiles; their
 * placeholder names are replaced. Kontor's libraries are copied into the project, so that it builds on any machine,
 * with any IDE, and without a Kontor installation.
 */
public final class Template {
    /** The entries that a folder may contain and still count as empty. */
    private static final Set<String> HARMLESS = Set.of(".git", ".DS_Store");

    private static final Pattern PITFALLS = Pattern.compile("(?s)\n## Pitfalls\n(.*\n)\n### In operation\n");

    private static final String GRADLE_LIBRARY = "    implementation \"kontor:kontor-subscriptions:$kontor\"\n";
    private static final String MAVEN_LIBRARY = """

              <dependencies>
                <dependency>
                  <groupId>kontor</groupId>
                  <artifactId>kontor-subscriptions</artifactId>
                  <version>0.0.0-template</version>
                </dependency>
              </dependencies>
            """;

    private final Installation installation;
    private final ProjectNames names;
    private final BuildTool tool;

    private final Language language;
    private final Sample sample;

    /** The language of the rules and tests. */
    public enum Language {
        JAVA,
        KOTLIN
    }

    /** The business that a project begins with. */
    @ApiStatus.Internal
    public enum Sample {
        ORDERS,
        SUBSCRIPTIONS
    }

    private Template(Installation installation, ProjectNames names, BuildTool tool, Language language, Sample sample) {
        this.sample = sample;
        this.language = language;
        this.installation = installation;
        this.names = names;
        this.tool = tool;
    }

    /** Writes a Maven project; see {@link #write(Path, String, BuildTool)}. */
    public static String write(Path folder, @Nullable String pack) throws IOException {
        return write(folder, pack, BuildTool.MAVEN);
    }

    /**
     * Writes a project into a new or empty folder, and returns the qualified name of its business class.
     *
     * <p>Refused with KON-1950 if Kontor's installation is not found, or KON-1951 if the folder or the package is
     * unsuitable.
     */
    public static String write(Path folder, @Nullable String pack, BuildTool tool) throws IOException {
        return write(folder, pack, tool, Language.JAVA);
    }

    /** Like {@link #write(Path, String, BuildTool)}. Kotlin needs Maven. */
    public static String write(Path folder, @Nullable String pack, BuildTool tool, Language language)
            throws IOException {
        return write(folder, pack, tool, language, Sample.ORDERS);
    }

    /** Like {@link #write(Path, String, BuildTool, Language)}. The sample with subscriptions is in Java. */
    @ApiStatus.Internal
    public static String write(Path folder, @Nullable String pack, BuildTool tool, Language language, Sample sample)
            throws IOException {
        var project = folder.toAbsolutePath().normalize();
        var installation = Installation.find();
        var name = project.getFileName();
        var names = ProjectNames.of(name == null ? "" : name.toString(), pack);
        refuseFiles(project);
        new Template(installation, names, tool, language, sample).writeTo(project);
        Installation.noteIn(project);
        return names.pack() + "." + names.type();
    }

    private static void refuseFiles(Path project) throws IOException {
        boolean exists = FileLookup.exists(project);
        if (exists && !Files.isDirectory(project)) {
            throw new KontorException(Code.INVALID_NEW_PROJECT, project + " is a file; give a new or an empty folder");
        }
        if (exists) {
            try (var files = Files.list(project)) {
                var found = files.map(file -> file.getFileName().toString())
                        .filter(file -> !HARMLESS.contains(file))
                        .sorted()
                        .findFirst();
                if (found.isPresent()) {
                    throw new KontorException(
                            Code.INVALID_NEW_PROJECT,
                            "the folder " + project + " is not empty: it has " + found.get()
                                    + "; give a new or an empty one");
                }
            }
        }
    }

    private void writeTo(Path project) throws IOException {
        for (var file : files().entrySet()) {
            var target = project.resolve(file.getKey());
            Files.createDirectories(target.getParent());
            Files.writeString(target, text(file.getValue()));
        }
        Files.writeString(project.resolve("AGENTS.md"), instructions());
        Folders.copy(installation.repository(), project.resolve(tool.repository()));
    }

    // The pitfalls come from the manual, so that they are written down once.
    private String instructions() throws IOException {
        boolean isGradle = tool == BuildTool.GRADLE;
        var pitfalls = Manual.of(installation)
                .flatMap(manual -> manual.find("guarantees").map(manual::text))
                .map(PITFALLS::matcher)
                .filter(Matcher::find)
                .map(found -> found.group(1));
        return text("AGENTS.md")
                        .replace("`BUILD ", "`" + tool.command() + " ")
                        .replace("`PACKAGE`", isGradle ? "`gradle build`" : "`mvn package`")
                        .replace(" OUTPUT/", isGradle ? " build/libs/" : " target/")
                + pitfalls.orElse("");
    }

    private Map<String, String> files() {
        var main = "src/main/java/" + names.pack().replace('.', '/') + "/";
        var test = "src/test/java/" + names.pack().replace('.', '/') + "/";
        var files = new LinkedHashMap<String, String>();
        if (tool == BuildTool.GRADLE) {
            files.put("build.gradle", "build.gradle");
            files.put("settings.gradle", "settings.gradle");
            files.put("README.md", "README-gradle.md");
        } else if (language == Language.KOTLIN) {
            files.put("pom.xml", "pom-kotlin.xml");
            files.put("README.md", "README-kotlin.md");
        } else {
            files.put("pom.xml", "pom.xml");
            files.put("README.md", "README.md");
        }
        files.put(".gitignore", "gitignore");
        files.put(main + "package-info.java", "package-info.java");
        var folder = sample == Sample.SUBSCRIPTIONS ? "subscriptions/" : "";
        files.put(main + nounFile(), folder + nounFile());
        if (language == Language.KOTLIN) {
            files.put(main.replaceFirst("java", "kotlin") + names.type() + ".kt", "MyTemplate.kt");
            files.put(test.replaceFirst("java", "kotlin") + names.type() + "Test.kt", "MyTemplateTest.kt");
        } else {
            files.put(main + names.type() + ".java", folder + "MyTemplate.java");
            files.put(test + names.type() + "Test.java", folder + "MyTemplateTest.java");
        }
        files.put(test + "Main.java", "Main.java");
        return files;
    }

    private String nounFile() {
        return sample == Sample.SUBSCRIPTIONS ? "Customer.java" : "Order.java";
    }

    private String withLibrary(String text) {
        return sample == Sample.ORDERS
                ? text
                : text.replace("</project>", MAVEN_LIBRARY + "</project>")
                        .replace("    annotationProcessor ", GRADLE_LIBRARY + "    annotationProcessor ");
    }

    private String text(String template) throws IOException {
        return withLibrary(read(template))
                .replace("Order.java", nounFile())
                .replace("my.template", template.endsWith(".kt") ? inKotlin(names.pack()) : names.pack())
                .replace("my-template", names.artifact())
                .replace("MyTemplate", names.type())
                .replace("0.0.0-template", version());
    }

    // These are keywords only in Kotlin; "in" begins the packages of an Indian domain.
    private static String inKotlin(String pack) {
        return pack.replaceAll("\\b(as|fun|in|is|object|typealias|typeof|val|var|when)\\b", "`$1`");
    }

    private static String read(String template) throws IOException {
        try (InputStream in = Template.class.getResourceAsStream("/kontor/template/" + template)) {
            if (in == null) {
                throw new IllegalStateException("the jar has no template " + template);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The version of the libraries that come with this installation. */
    private String version() throws IOException {
        try (var versions = Files.list(installation.repository().resolve("kontor/kontor-business"))) {
            return versions.filter(Files::isDirectory)
                    .map(version -> version.getFileName().toString())
                    .findFirst()
                    .orElseThrow();
        }
    }
}
