package kontor.node.dev;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import eu.maveniverse.maven.mima.extensions.mmr.MavenModelReader;
import eu.maveniverse.maven.mima.extensions.mmr.ModelRequest;
import eu.maveniverse.maven.mima.extensions.mmr.ModelResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Causes;
import kontor.sdk.spi.Code;
import org.apache.maven.model.Model;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.Resource;
import org.eclipse.aether.RepositoryException;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactDescriptorResult;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.util.artifact.JavaScopes;
import org.eclipse.aether.util.filter.DependencyFilterUtils;

/**
 * Reads a {@code pom.xml} and resolves its jars as Maven does, with the user's settings and local repository, but in
 * this process: Maven need not be installed, and rereading takes a fraction of Maven's start-up time.
 */
final class ProjectReader {
    /** The group id of the libraries that a node already contains. */
    private static final String KONTOR = "kontor";

    /** The library of that group which a business brings along, as it does any other. */
    private static final String SUBSCRIPTIONS = "kontor-subscriptions";

    private final Context context;
    private final ModelResponse response;
    private final Path folder;

    private ProjectReader(Context context, ModelResponse response, Path folder) {
        this.context = context;
        this.response = response;
        this.folder = folder;
    }

    /** Reads the project in a folder. Refused with KON-1952 if its pom or one of its jars cannot be resolved. */
    static Project read(Path folder) {
        var pom = folder.resolve("pom.xml");
        try (var context = Runtimes.INSTANCE.getRuntime().create(overrides())) {
            var response = new MavenModelReader(context)
                    .readModel(ModelRequest.builder().setPomFile(pom).build());
            return new ProjectReader(context, response, folder).project();
        } catch (RepositoryException | RuntimeException e) {
            throw new KontorException(Code.UNREADABLE_PROJECT, pom + " cannot be used: " + rootMessage(e), e);
        }
    }

    /** Returns the folder of Maven's local repository, as the user's settings have it. */
    static Path localRepository() {
        try (var context = Runtimes.INSTANCE.getRuntime().create(overrides())) {
            return context.repositorySystemSession()
                    .getLocalRepository()
                    .getBasedir()
                    .toPath();
        }
    }

    private static ContextOverrides overrides() {
        var overrides = ContextOverrides.create().withUserSettings(true);
        var local = System.getProperty("maven.repo.local");
        return (local == null ? overrides : overrides.withLocalRepositoryOverride(Path.of(local))).build();
    }

    private static String rootMessage(Throwable failure) {
        return String.valueOf(Causes.root(failure).getMessage());
    }

    private Project project() throws RepositoryException {
        var model = response.getEffectiveModel();
        var descriptor = response.toArtifactDescriptorResult(model);
        var settings = CompilerSettings.of(model);
        var kotlin = KotlinSettings.plugin(model);
        return new Project(
                folder,
                poms(),
                List.of(Path.of(model.getBuild().getSourceDirectory())),
                model.getBuild().getResources().stream()
                        .map(ProjectReader::resources)
                        .toList(),
                files(compileTime(descriptor)),
                files(processors(settings.processors(), descriptor)),
                settings.options(),
                files(runTime(descriptor)),
                kotlin == null ? null : KotlinSettings.of(model, kotlin, folder, files(compiler(kotlin, descriptor))));
    }

    private List<Path> poms() {
        return Stream.concat(
                        Stream.of(folder.resolve("pom.xml")),
                        response.getLineage().stream()
                                .map(response::getLineageModel)
                                .map(Model::getPomFile)
                                .filter(Objects::nonNull)
                                .map(java.io.File::toPath))
                .distinct()
                .toList();
    }

    private static Project.Resources resources(Resource resource) {
        return new Project.Resources(
                Path.of(resource.getDirectory()), Objects.requireNonNullElse(resource.getTargetPath(), ""));
    }

    private List<Artifact> compileTime(ArtifactDescriptorResult project) throws RepositoryException {
        return resolve(project.getDependencies(), project, JavaScopes.COMPILE);
    }

    private List<Artifact> runTime(ArtifactDescriptorResult project) throws RepositoryException {
        return resolve(project.getDependencies(), project, JavaScopes.RUNTIME).stream()
                .filter(artifact -> !artifact.getGroupId().equals(KONTOR)
                        || artifact.getArtifactId().equals(SUBSCRIPTIONS))
                .toList();
    }

    private List<Artifact> processors(List<String> coordinates, ArtifactDescriptorResult project)
            throws RepositoryException {
        var dependencies = new ArrayList<Dependency>();
        for (var coordinate : coordinates) {
            dependencies.add(new Dependency(new DefaultArtifact(coordinate), JavaScopes.RUNTIME));
        }
        return resolve(dependencies, project, JavaScopes.RUNTIME);
    }

    private List<Artifact> compiler(Plugin kotlin, ArtifactDescriptorResult project) throws RepositoryException {
        return processors(List.of(KotlinSettings.coordinatesOfCompiler(kotlin)), project);
    }

    private List<Artifact> resolve(List<Dependency> dependencies, ArtifactDescriptorResult project, String classPath)
            throws RepositoryException {
        if (dependencies.isEmpty()) {
            return List.of();
        }
        var system = context.repositorySystem();
        var session = context.repositorySystemSession();
        List<RemoteRepository> repositories = system.newResolutionRepositories(session, project.getRepositories());
        var collect = new CollectRequest(dependencies, project.getManagedDependencies(), repositories);
        var request = new DependencyRequest(collect, DependencyFilterUtils.classpathFilter(classPath));
        return system.resolveDependencies(session, request).getArtifactResults().stream()
                .map(ArtifactResult::getArtifact)
                .toList();
    }

    private List<Path> files(List<Artifact> artifacts) {
        return artifacts.stream().map(this::file).toList();
    }

    // Maven never refreshes its copy of a version, which may be from an earlier build of Kontor.
    private Path file(Artifact artifact) {
        var resolved = artifact.getFile().toPath();
        var carried = folder.resolve(BuildTool.MAVEN.repository())
                .resolve(KONTOR, artifact.getArtifactId(), artifact.getVersion())
                .resolve(artifact.getFile().getName());
        return artifact.getGroupId().equals(KONTOR) && Files.isRegularFile(carried) ? carried : resolved;
    }
}
