package kontor.kernel.run.agent;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kontor.kernel.file.FileIds;
import kontor.kernel.model.Shape;
import kontor.sdk.StoredFile;
import org.jspecify.annotations.Nullable;

/**
 * The files that an agent's model may name: those that its rule or its tools have given it. An id in a text does not
 * count, because a customer can type any.
 */
final class ShownFiles {
    private final Set<String> ids = new HashSet<>();

    ShownFiles(List<StoredFile> ofQuestion) {
        ofQuestion.forEach(file -> ids.add(file.id()));
    }

    /** Notes the files of a value that the model is given. */
    void show(Shape shape, JsonNode value) {
        ids.addAll(FileIds.declared(shape, value).values());
    }

    /** Returns the pointer of a file in a value that the model was not given; null if there is none. */
    @Nullable
    String foreignIn(Shape shape, JsonNode value) {
        return FileIds.declared(shape, value).entrySet().stream()
                .filter(file -> !ids.contains(file.getValue()))
                .map(file -> file.getKey())
                .findFirst()
                .orElse(null);
    }
}
