package kontor.node.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the repository's text files. */
final class Sources {
    /** Other tests change the build's output meanwhile, and the files of earlier releases cannot be corrected. */
    private static final Set<String> SKIPPED = Set.of("target", "node_modules", "released");

    private Sources() {}

    /** Returns the text of each matching file at or below these paths, by its path from the root. */
    static Map<String, String> read(List<String> paths, Pattern wanted) throws IOException {
        var texts = new TreeMap<String, String>();
        var root = Document.root();
        for (var path : paths) {
            collect(root.resolve(path), path, wanted, texts);
        }
        return texts;
    }

    private static void collect(Path file, String path, Pattern wanted, Map<String, String> texts) throws IOException {
        if (Files.isDirectory(file)) {
            try (var children = Files.newDirectoryStream(
                    file, child -> !SKIPPED.contains(child.getFileName().toString()))) {
                for (var child : children) {
                    collect(child, path + "/" + child.getFileName(), wanted, texts);
                }
            }
        } else if (wanted.matcher(path).matches()) {
            texts.put(path, Files.readString(file));
        }
    }
}
