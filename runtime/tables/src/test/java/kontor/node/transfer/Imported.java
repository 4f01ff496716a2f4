package kontor.node.transfer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kontor.kernel.model.Json;
import kontor.node.transfer.ImportFile.Item;
import org.jspecify.annotations.Nullable;

/** A file of patients that has been read to its end. */
record Imported(ImportFile file, List<Item> items) {
    static Imported of(Path path) throws IOException {
        return of(path, ImportOptions.NONE);
    }

    static Imported of(Path path, ImportOptions options) throws IOException {
        var file = ImportFile.open(path, Patients.fields(), options, Questions.NOBODY);
        var items = new ArrayList<Item>();
        file.each(items::add);
        return new Imported(file, items);
    }

    static ImportOptions sheet(@Nullable String name) {
        return new ImportOptions(null, null, null, null, null, null, null, Map.of(), Set.of(), false, null, name);
    }

    /** Returns for each row the JSON of a field, or the place and the reason of its refusal. */
    List<String> values(String field) {
        return items.stream()
                .map(item -> item.entity() == null
                        ? file.place(item) + ": " + item.reason()
                        : Json.text(item.entity().at("/" + field.replace('.', '/'))))
                .toList();
    }

    /** Returns what the import says about the file. */
    String said() {
        return String.join("\n", file.notes().stream().map(Note::sentence).toList());
    }
}
