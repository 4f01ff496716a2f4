package kontor.store.content;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import kontor.store.place.Place;

/**
 * The settings of a node's files.
 *
 * @param place where their content is
 * @param spool a folder of the node, in which content waits until it is complete
 * @param maxBytes the size of the largest file
 * @param grace how long a file is kept after its last use, if nothing refers to it
 * @param url returns the node's address in links
 */
public record FileSettings(Place place, Path spool, long maxBytes, Duration grace, Supplier<String> url) {}
