package kontor.node.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.instruction.DiscontinuedInstruction.JsrInstruction;
import java.lang.classfile.instruction.DiscontinuedInstruction.RetInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import kontor.kernel.guard.Brake;
import kontor.node.Businesses;
import kontor.node.change.Choir;
import kontor.node.change.Sources;
import kontor.node.jars.JarCopies;
import kontor.node.jars.JarCopy;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The forms in which jars arrive, whole or not. */
@Tag("slow")
class JarKindsTest {
    private static final String LOOP = """
            public class Loop implements java.util.function.IntSupplier {
                public int getAsInt() { int sum = 0; for (int i = 0; i < 4; i++) { sum += i; } return sum; }
            }""";

    @TempDir
    static Path folder;

    @SuppressWarnings("NullAway.Init") // Set before all tests.
    private static Path business;

    @BeforeAll
    static void compile() {
        business = Choir.then("").type("choir.Loop", LOOP).jar(folder);
    }

    private static Path text(String name, String text) throws IOException {
        return Jars.write(folder, Map.of(name, text.getBytes(UTF_8)));
    }

    private static String read(InputStream stream) throws IOException {
        try (stream) {
            return new String(stream.readAllBytes(), UTF_8);
        }
    }

    private static ClassLoader loader(Path... jars) {
        return Businesses.load(List.of(jars)).loader();
    }

    @Test
    void theOriginalMayBeOverwrittenAndDeleted() throws Exception {
        var jar = Jars.nested(business, List.of(text("tune", "first")));
        var loader = loader(jar);

        Files.write(jar, new byte[100]);
        assertThat(loader.loadClass("choir.Loop")).isNotNull();
        Files.delete(jar);
        assertThat(read(loader.getResource("tune").openStream())).isEqualTo("first");
    }

    @Test
    void aJarThatEndsAnywhereIsRefusedEvenJustAfterALibrary() throws Exception {
        var whole = Files.readAllBytes(Jars.nested(business, List.of(text("tune", "first"))));
        for (int length = whole.length - 1; length >= 0; length -= length > 500 ? 499 : 50) {
            var half = Files.write(folder.resolve("half.jar"), Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> loader(half))
                    .as("%d of %d bytes", length, whole.length)
                    .asString()
                    .contains("KON-1033", "half.jar", "incomplete or damaged");
        }
    }

    @Test
    void aJarWithAHoleOrADamagedLibraryIsRefused() throws Exception {
        var bytes = Files.readAllBytes(Jars.with(folder, business, "tune", "la".repeat(20_000)));
        Arrays.fill(bytes, bytes.length - 20_000, bytes.length - 19_000, (byte) 0);

        assertThatThrownBy(() -> loader(Files.write(folder.resolve("hole.jar"), bytes)))
                .hasMessageContaining("tune: wrong checksum");
        assertThatThrownBy(() -> loader(Jars.with(folder, business, "META-INF/lib/page.jar", "<html>")))
                .hasMessageContainingAll("incomplete or damaged", "META-INF/lib/page.jar");
    }

    @Test
    void librariesAreInTheOrderOfTheirListOrElseOfTheirEntries() throws Exception {
        var second = text("tune", "second");
        var jar = Jars.nested(business, List.of(text("tune", "first"), second));
        var listed = Jars.with(folder, jar, "META-INF/lib/classpath", "./gone.jar:./" + second.getFileName());

        assertThat(read(loader(jar).getResourceAsStream("tune"))).isEqualTo("first");
        assertThat(read(loader(listed).getResourceAsStream("tune"))).isEqualTo("second");
    }

    @Test
    void aJarKeepsItsOwnTestKitButNotItsOwnSdk() throws Exception {
        var kit = Path.of("../compatibility/released/1aa8919/libraries");
        try (var jars = Files.list(kit)) {
            var loader = loader(Jars.nested(business, jars.toList()));

            assertThat(loader.loadClass("kontor.testkit.virtual.VirtualNode").getClassLoader())
                    .isSameAs(loader);
            assertThat(loader.loadClass("kontor.sdk.Do").getClassLoader()).isNotSameAs(loader);
        }
    }

    @Test
    void theClassPathOfAManifestBelongsToTheRelease() throws Exception {
        var library = text("tune", "beside");
        var manifest = "Manifest-Version: 1.0\nClass-Path: gone.jar " + library.getFileName() + "\n";
        var release = Businesses.load(List.of(Jars.with(folder, business, "META-INF/MANIFEST.MF", manifest)));

        assertThat(read(release.loader().getResourceAsStream("tune"))).isEqualTo("beside");
        assertThat(release.copies()).hasSize(2);
    }

    @Test
    void aLibraryHasTheSameHashInsideAJarAndBesideIt() throws Exception {
        var library = text("tune", "first");
        var release = Businesses.load(List.of(Jars.nested(business, List.of(library)), library));

        assertThat(release.copies()).hasSize(2).last().returns(JarCopy.hash(library), JarCopy::hash);
        release.unload();
        assertThat(release.copies().getFirst().file().getParent()).doesNotExist();
    }

    @Test
    void copiesGoToTheNextPlaceAndReplaceThoseOfAKilledProcess(@TempDir Path place) throws Exception {
        var abandoned = Files.createDirectory(place.resolve("kontor-jars-killed"));
        Files.createFile(abandoned.resolve("lock"));
        var noFolder = Files.createFile(place.resolve("file"));

        try (var first = JarCopies.of(List.of(business), List.of(noFolder, place));
                var _ = JarCopies.of(List.of(business), List.of(place))) {
            assertThat(first.jars().getFirst().file()).startsWith(place).hasSameBinaryContentAs(business);
            assertThat(abandoned).doesNotExist();
        }
        assertThatThrownBy(() -> JarCopies.of(List.of(business), List.of(noFolder)))
                .asString()
                .contains("KON-3005", noFolder.toString());
    }

    @Test
    void aMultiReleaseLibraryHasTheClassesOfThisJava() throws Exception {
        var files = new LinkedHashMap<String, byte[]>();
        files.put("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nMulti-Release: true\n".getBytes(UTF_8));
        files.put("Loop.class", new byte[0]);
        files.put("META-INF/versions/11/Loop.class", Jars.read(loopForJava11()).get("Loop.class"));
        files.put("META-INF/versions/99/Loop.class", new byte[0]);
        files.put("META-INF/versions/11/tune", "eleven".getBytes(UTF_8));
        var loader = loader(Jars.nested(business, List.of(Jars.write(folder, files))));

        assertThat(loop(loader, "Loop").getAsInt()).isEqualTo(6);
        assertThat(read(loader.getResource("tune").openStream())).isEqualTo("eleven");
    }

    private static Path loopForJava11() {
        return new Sources(Map.of("Loop.java", LOOP)).library(folder);
    }

    private static IntSupplier loop(ClassLoader loader, String name) throws ReflectiveOperationException {
        return (IntSupplier) loader.loadClass(name).getConstructor().newInstance();
    }

    @Test
    void onlyTheLoopsOfTheBusinessHaveBrakes() throws Exception {
        var loader = loader(Jars.shaded(business, List.of(loopForJava11())));
        var own = loop(loader, "choir.Loop");
        var library = loop(loader, "Loop");

        Brake.apply(Thread.currentThread());
        int sum;
        Error stopped = null;
        try {
            sum = library.getAsInt();
            try {
                var _ = own.getAsInt();
            } catch (Error e) {
                stopped = e;
            }
        } finally {
            Brake.release();
        }
        assertThat(sum).isEqualTo(6);
        assertThat(stopped).hasMessageContaining("given up");
    }

    @Test
    void aLibraryForJava1WithASubroutineLoadsAndCannotEndTheNode() throws Exception {
        var exit = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_int);
        var bytes = ClassFile.of()
                .build(
                        ClassDesc.of("Old"),
                        type -> type.withVersion(45, 3)
                                .withFlags(ClassFile.ACC_PUBLIC)
                                .withMethodBody(
                                        "end",
                                        ConstantDescs.MTD_void,
                                        ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                                        code -> {
                                            var subroutine = code.newLabel();
                                            code.with(JsrInstruction.of(subroutine))
                                                    .iconst_0()
                                                    .invokestatic(ClassDesc.of(System.class.getName()), "exit", exit)
                                                    .return_()
                                                    .labelBinding(subroutine)
                                                    .astore(0)
                                                    .with(RetInstruction.of(0));
                                        }));
        var old =
                loader(business, Jars.write(folder, Map.of("Old.class", bytes))).loadClass("Old");

        assertThatThrownBy(() -> old.getMethod("end").invoke(null)).cause().hasMessageContaining("cannot end the node");
    }

    @Test
    void aSignedLibraryKeepsItsSignersAndIsVerified() throws Exception {
        var signed = Jars.published("org.eclipse.jdt:org.eclipse.jdt.annotation:2.3.0");
        var name = "org.eclipse.jdt.annotation.NonNull";
        var files = Jars.read(signed.getFirst());
        files.computeIfPresent(name.replace('.', '/') + ".class", (_, bytes) -> Arrays.copyOf(bytes, bytes.length + 1));

        assertThat(loader(Jars.nested(business, signed)).loadClass(name).getSigners())
                .isNotEmpty();
        assertThatThrownBy(() -> loader(business, Jars.write(folder, files)).loadClass(name))
                .isInstanceOf(SecurityException.class);
    }
}
