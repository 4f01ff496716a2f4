package kontor.harness.contender;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kontor.kernel.model.Edition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecondEditionTest {
    @Test
    void theCopyOfAJarHasItsBusinessesInEditionTwo(@TempDir Path folder) throws Exception {
        var jar = folder.resolve("shop.jar");
        try (var files = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
            Files.write(files.getPath("Shop.class"), ClassFile.of().build(ClassDesc.of("Shop"), _ -> {}));
            var services = Files.createDirectories(files.getPath("META-INF/services"));
            Files.writeString(services.resolve("kontor.sdk.Business"), "# a comment\nShop\n");
        }

        var copy = SecondEdition.of(jar, folder.resolve("copies"));

        assertThat(editionIn(copy)).isEqualTo(Edition.SECOND);
        assertThat(editionIn(jar)).isEqualTo(Edition.FIRST);
    }

    private static Edition editionIn(Path jar) throws IOException, ClassNotFoundException {
        try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, Edition.class.getClassLoader())) {
            return Edition.of(loader.loadClass("Shop"));
        }
    }
}
