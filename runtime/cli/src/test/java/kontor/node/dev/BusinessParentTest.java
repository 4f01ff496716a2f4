package kontor.node.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.maven.model.Model;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.io.xpp3.MavenXpp3Reader;
import org.codehaus.plexus.util.xml.pull.XmlPullParserException;
import org.junit.jupiter.api.Test;

/** The parent of a business's project inherits nothing from this build, but must agree with it. */
class BusinessParentTest {
    private static Model read(String pom) throws IOException, XmlPullParserException {
        try (Reader reader = Files.newBufferedReader(Path.of("..").resolve(pom))) {
            return new MavenXpp3Reader().read(reader);
        }
    }

    @Test
    void theParentHasTheVersionOfTheBuild() throws Exception {
        var build = read("../pom.xml");
        var parent = read("business-parent/pom.xml");
        assertThat(parent.getVersion()).isEqualTo(build.getVersion());
        assertThat(parent.getProperties().getProperty("kontor.version")).isEqualTo(build.getVersion());
    }

    @Test
    void rehearsalsGetTheJacksonOfTheBuild() throws Exception {
        assertThat(read("business-parent/pom.xml").getProperties().getProperty("kontor.jackson.version"))
                .isEqualTo(read("../pom.xml").getProperties().getProperty("jackson.version"));
    }

    @Test
    void pluginsHaveTheVersionsThatTheBuildIsTestedWith() throws Exception {
        assertThat(versions(read("../pom.xml"))).containsAllEntriesOf(versions(read("business-parent/pom.xml")));
    }

    private static Map<String, String> versions(Model model) {
        return model.getBuild().getPluginManagement().getPlugins().stream()
                .collect(Collectors.toMap(Plugin::getArtifactId, Plugin::getVersion));
    }
}
