package kontor.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.net.URISyntaxException;
import java.util.Collections;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("when-node-changes")
class BrakesTest {
    @Test
    void everyClassOfALargeLibraryIsStillValidWithBrakes() throws IOException, URISyntaxException {
        var library = ObjectMapper.class.getProtectionDomain().getCodeSource().getLocation();
        int changed = 0;
        try (var jar = new JarFile(new File(library.toURI()))) {
            for (var entry : Collections.list(jar.entries())) {
                var braked = entry.getName().endsWith(".class")
                        ? Brakes.added(jar.getInputStream(entry).readAllBytes())
                        : null;
                if (braked != null) {
                    changed++;
                    assertThat(ClassFile.of().verify(braked))
                            .as(entry.getName())
                            .isEmpty();
                }
            }
        }
        assertThat(changed).isGreaterThan(200);
    }
}
