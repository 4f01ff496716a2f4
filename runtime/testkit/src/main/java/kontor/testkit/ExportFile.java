package kontor.testkit;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.run.OpenRun;
import kontor.sdk.KontorException;
import kontor.sdk.StoredFile;
import kontor.sdk.spi.Code;
import kontor.virtual.RehearsalFiles;
import org.jspecify.annotations.Nullable;

/** A file that {@code kontor export} has written with {@code --run} or {@code --runs}. */
final class ExportFile {
    private final Map<String, OpenRun> runs = new LinkedHashMap<>();
    private final List<JsonNode> rows = new ArrayList<>();
    private final List<OpenRun> asked = new ArrayList<>();
    private @Nullable Instant time;

    /** Reads the runs and rows, and adds the contents of the exported files to those of a rehearsal. */
    ExportFile(Path file, RehearsalFiles files) {
        for (var line : lines(file)) {
            if (line.has("noun")) {
                rows.add(line);
            } else if (line.has("file")) {
                files.add(
                        Objects.requireNonNull(Json.as(line.get("file"), StoredFile.About.class)),
                        Base64.getDecoder().decode(line.get("content").asText()));
            } else {
                var open = Wire.of(line, OpenRun.class);
                runs.put(open.run().id(), open);
                if (line.has("asked")) {
                    asked.add(open);
                }
                time = Instant.parse(line.get("exportedAt").asText());
            }
        }
    }

    private static List<JsonNode> lines(Path file) {
        // The parser recognises the encodings and byte order marks that shells and editors write.
        try (var lines = Json.ownMapper()
                .readerFor(JsonNode.class)
                .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .<JsonNode>readValues(file.toFile())) {
            var all = lines.readAll();
            if (!all.stream()
                    .allMatch(line -> (line.has("noun") && line.has("state"))
                            || (line.has("file") && line.has("content"))
                            || (line.has("run") && line.has("exportedAt")))) {
                throw new IOException("a line is neither a run nor a row");
            }
            return all;
        } catch (IOException e) {
            throw new KontorException(
                    Code.EXPORT_FILE_UNUSABLE,
                    file.toAbsolutePath() + " cannot be read: " + e.getMessage()
                            + "; write it with kontor export --runs, or with --run ID",
                    e);
        }
    }

    List<JsonNode> rows() {
        return rows;
    }

    /** Returns the runs in the order of their lines. */
    Collection<OpenRun> runs() {
        return runs.values();
    }

    /** Returns the runs that were named with {@code --run}. */
    List<OpenRun> asked() {
        return asked;
    }

    /** Returns the time of the export; null if it has no run. */
    @Nullable
    Instant time() {
        return time;
    }

    /** Returns a run with the steps of the runs above it, as far as the file has them. */
    OpenRun withParents(OpenRun run) {
        var parent = runs.get(run.absentParent());
        return parent == null ? run : run.carrying(withParents(parent));
    }
}
