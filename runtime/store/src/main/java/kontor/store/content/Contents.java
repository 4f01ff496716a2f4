package kontor.store.content;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.model.FileForm;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.place.Place;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The names of content in a place: {@code 3f/file_3f….RANDOM}. Each attempt to store a file has its own, so no content is ever replaced. */
final class Contents {
    private static final Logger LOG = LoggerFactory.getLogger(Contents.class);

    private Contents() {}

    static String newName(String id) {
        return prefix(id) + Hashes.randomName().substring(0, 12);
    }

    /** Returns the id of the file to which an item belongs, if it is content. */
    static Optional<String> idOf(String name) {
        return FileForm.ID
                .matcher(name)
                .results()
                .map(MatchResult::group)
                .findFirst()
                .filter(id -> name.startsWith(prefix(id)));
    }

    /** Returns the first characters of all names. A place is listed in these slices, which bounds the memory. */
    static Stream<String> slices() {
        return IntStream.range(0, 16).mapToObj(Integer::toHexString);
    }

    /** Returns the names of the content that begin with a text. */
    static Set<String> list(Place place, String prefix) {
        return sizes(place, prefix).keySet();
    }

    /** Returns the sizes of the content whose names begin with a text. */
    static Map<String, Long> sizes(Place place, String prefix) {
        return place.list(prefix).stream()
                .filter(item -> idOf(item.name()).isPresent())
                .collect(Collectors.toMap(Place.Item::name, Place.Item::size));
    }

    /** Deletes the content of all attempts to store a file. */
    static void deleteAll(Place place, String id) {
        place.list(prefix(id)).forEach(item -> place.delete(item.name()));
    }

    /** Deletes the old versions of a file's deleted content. Refused with KON-3705 if the place does not allow that. */
    static void deleteVersions(Place place, String id) {
        place.deleteVersions(prefix(id), _ -> true);
    }

    /** Deletes the old versions of all forgotten files. A refusal is only logged. */
    static void sweepVersions(Place place, Predicate<String> isForgotten) {
        try {
            slices().forEach(slice -> place.deleteVersions(
                    slice, name -> idOf(name).filter(isForgotten).isPresent()));
        } catch (KontorException e) {
            if (!Code.ERASED_VERSIONS_REMAIN.is(e.code())) {
                throw e;
            }
            LOG.warn("{}", e.toString());
        }
    }

    private static String prefix(String id) {
        int start = FileForm.PREFIX.length();
        return id.substring(start, start + 2) + "/" + id + ".";
    }
}
