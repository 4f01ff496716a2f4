package kontor.harness.contender;

import java.io.IOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.constant.ClassDesc;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import kontor.harness.system.BenchException;
import kontor.harness.system.Folders;

/** Puts the businesses of a jar into edition 2, so that both editions are measured with the same code. */
final class SecondEdition {
    private static final ClassDesc ANNOTATION = ClassDesc.of("kontor.sdk.KontorEdition");

    private SecondEdition() {}

    /** Returns a copy of the jar in a folder, which is made once. */
    static Path of(Path jar, Path folder) {
        var copy = folder.resolve(jar.getFileName());
        if (Files.exists(copy)) {
            return copy;
        }
        Folders.copy(jar, copy);
        try (var files = FileSystems.newFileSystem(copy)) {
            var businesses = files.getPath("META-INF/services/kontor.sdk.Business");
            if (Files.exists(businesses)) {
                for (var line : Files.readAllLines(businesses)) {
                    if (!line.isBlank() && !line.startsWith("#")) {
                        var file = files.getPath(line.strip().replace('.', '/') + ".class");
                        Files.write(file, annotated(Files.readAllBytes(file)));
                    }
                }
            }
            return copy;
        } catch (IOException e) {
            throw BenchException.failed("the businesses of " + jar + " could not be put into edition 2", e);
        }
    }

    private static byte[] annotated(byte[] business) {
        var model = ClassFile.of().parse(business);
        var annotations = new ArrayList<Annotation>();
        model.findAttribute(Attributes.runtimeVisibleAnnotations())
                .ifPresent(present -> annotations.addAll(present.annotations()));
        annotations.removeIf(annotation -> annotation.classSymbol().equals(ANNOTATION));
        annotations.add(Annotation.of(ANNOTATION, AnnotationElement.ofInt("value", 2)));
        return ClassFile.of()
                .transformClass(
                        model,
                        ClassTransform.dropping(RuntimeVisibleAnnotationsAttribute.class::isInstance)
                                .andThen(ClassTransform.endHandler(
                                        copy -> copy.with(RuntimeVisibleAnnotationsAttribute.of(annotations)))));
    }
}
