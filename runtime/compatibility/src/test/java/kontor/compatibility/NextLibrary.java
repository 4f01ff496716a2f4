package kontor.compatibility;

import static java.lang.constant.ConstantDescs.CD_String;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Stands for a later version of the subscriptions library, in which all work on a subscription begins with one more step. */
final class NextLibrary implements CodeTransform {
    private NextLibrary() {}

    /** Returns the jars of the examples, with a changed copy of the one that carries the library. */
    static List<Path> in(List<Path> jars, Path folder) throws IOException {
        var next = new ArrayList<>(jars);
        var carrier = next.removeLast();
        // The other jars name the original in their manifests, and the first library of a name is used.
        next.addFirst(Files.copy(carrier, folder.resolve(carrier.getFileName())));
        try (var outer = FileSystems.newFileSystem(next.getFirst());
                var library = FileSystems.newFileSystem(outer.getPath("META-INF/lib/kontor-subscriptions.jar"))) {
            var worker = library.getPath("kontor/subscriptions/Worker.class");
            var change = ClassTransform.transformingMethodBodies(
                    method -> method.methodName().equalsString("work"), new NextLibrary());
            Files.write(
                    worker, ClassFile.of().transformClass(ClassFile.of().parse(Files.readAllBytes(worker)), change));
        }
        return next;
    }

    @Override
    public void atStart(CodeBuilder code) {
        code.getstatic(ClassDesc.of("kontor.sdk.Do"), "user", ClassDesc.of("kontor.sdk.Users"))
                .invokevirtual(ClassDesc.of("kontor.sdk.Users"), "newToken", MethodTypeDesc.of(CD_String))
                .pop();
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        code.with(element);
    }
}
