package kontor.kernel.release;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.kernel.port.Store;
import kontor.kernel.run.OpenRun;
import org.jspecify.annotations.Nullable;

/** The contents of a store, as a check reads them: directly, or from a node over HTTP. Calls block; streams read as they go. */
public interface Inventory {
    /** Whether nodes are at work on the store. Else the runs that it has as running were cut off. */
    boolean isLive();

    Catalog catalog();

    Manifest manifest(String release);

    /** How many runs have not ended, by rule. */
    Map<String, Long> openRuns();

    /** The runs of a rule that have not ended. */
    Store.Page<OpenRun> runs(String rule, @Nullable String cursor);

    default Stream<OpenRun> runs(String rule) {
        return paged(cursor -> runs(rule, cursor));
    }

    /** The names of the nouns that have tables. */
    List<String> nouns();

    /** The rows of one of these, with all fields that are stored. */
    Store.Page<JsonNode> rows(String noun, @Nullable String cursor);

    default Stream<JsonNode> rows(String noun) {
        return paged(cursor -> rows(noun, cursor));
    }

    /** The items of all pages; the first page is asked for without a cursor. */
    static <T> Stream<T> paged(Pages<T> pages) {
        return Stream.iterate(
                        Optional.of(pages.read(null)),
                        Optional::isPresent,
                        page -> page.map(Store.Page::cursor).map(pages::read))
                .flatMap(page -> page.orElseThrow().items().stream());
    }

    /** Reads a page of a list. */
    @FunctionalInterface
    interface Pages<T> {
        Store.Page<T> read(@Nullable String cursor);
    }
}
