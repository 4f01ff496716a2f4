package kontor.node.libraries;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import kontor.node.change.Sources;

/** The example that is a project of its own, built as its README says. */
public final class WorkshopExample {
    public static final Path FOLDER = Path.of("../../business-examples/workshop");

    private WorkshopExample() {}

    /** Returns its jar, with PDFBox inside. */
    public static Path jar(Path folder) throws IOException {
        return jar(folder, sources -> sources);
    }

    /** Returns its jar after an edit. */
    public static Path jar(Path folder, UnaryOperator<Sources> edit) throws IOException {
        var files = new TreeMap<String, String>();
        for (var part : new String[] {"java", "resources"}) {
            Jars.read(FOLDER.resolve("src/main").resolve(part))
                    .forEach((name, bytes) -> files.put(name, new String(bytes, StandardCharsets.UTF_8)));
        }
        var libraries = Jars.published(
                "org.apache.pdfbox:pdfbox:3.0.5",
                "org.apache.pdfbox:pdfbox-io:3.0.5",
                "org.apache.pdfbox:fontbox:3.0.5",
                "commons-logging:commons-logging:1.3.5");
        return Jars.nested(edit.apply(new Sources(files)).jarUsing(folder, libraries), libraries);
    }
}
