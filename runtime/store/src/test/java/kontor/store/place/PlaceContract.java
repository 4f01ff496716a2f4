package kontor.store.place;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import kontor.store.place.Place.Item;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The promises of every {@link Place}. */
abstract class PlaceContract {
    @TempDir
    Path scratch;

    Place place;

    /** Returns an empty place. */
    abstract Place newPlace();

    @BeforeEach
    void openThePlace() {
        place = newPlace();
    }

    static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    @Test
    void anItemIsReadReplacedAndDeleted() {
        assertThat(place.list("")).isEmpty();
        assertThat(place.open("a/b")).isEmpty();
        place.delete("a/b");

        place.put("a/b", bytes("one"));
        place.put("a/b", bytes("other"));
        assertThat(place.read("a/b")).contains(bytes("other"));

        place.delete("a/b");
        assertThat(place.open("a/b")).isEmpty();
        assertThat(place.list("")).isEmpty();
    }

    @Test
    void aListHasTheItemsOfAPrefixAtAnyDepthInOrder() {
        List.of("b/2", "b/10/x", "a", "bc", "b-d/1", "b/1+1=2:~_").forEach(name -> place.put(name, bytes(name)));
        place.put("b/empty", new byte[0]);

        assertThat(place.list("b"))
                .extracting(Item::name)
                .containsExactly("b-d/1", "b/1+1=2:~_", "b/10/x", "b/2", "b/empty", "bc");
        assertThat(place.list("b/10")).containsExactly(new Item("b/10/x", 6));
        assertThat(place.list("b/e")).containsExactly(new Item("b/empty", 0));
        assertThat(place.list("c/")).isEmpty();
        assertThat(place.read("b/1+1=2:~_")).contains(bytes("b/1+1=2:~_"));
    }

    @Test
    void aPartOfAPlaceHasNamesOfItsOwn() {
        place.under("keys/").under("a").put("b", bytes("one"));
        place.put("keys2/c", bytes("other"));

        assertThat(place.under("keys").list("")).containsExactly(new Item("a/b", 3));
        assertThat(place.read("keys/a/b")).contains(bytes("one"));
        assertThat(place.under("keys").address()).isEqualTo(place.address() + "/keys");
    }

    @Test
    void noNameLeadsOutOfThePlace() {
        for (var name : List.of("../a", "/a", "a//b", "a/", "", ".parts/a")) {
            assertThatThrownBy(() -> place.put(name, bytes("x"))).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aTakenNameKeepsItsContent() {
        assertThat(place.putIfAbsent("owner", bytes("first"))).isTrue();
        assertThat(place.putIfAbsent("owner", bytes("second"))).isFalse();
        assertThat(place.read("owner")).contains(bytes("first"));
    }

    @Test
    void ofSeveralWritersOneGetsTheName() throws Exception {
        var writers = IntStream.range(0, 6)
                .<Callable<String>>mapToObj(i -> () -> place.putIfAbsent("owner", bytes("w" + i)) ? "w" + i : "")
                .toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var winners = threads.invokeAll(writers).stream().map(one -> one.resultNow());
            assertThat(winners.filter(one -> !one.isEmpty()))
                    .containsExactly(new String(place.read("owner").orElseThrow(), UTF_8));
        }
    }

    @Test
    void aLargeFileArrivesWhole() throws IOException {
        long seed = System.nanoTime();
        var content = new byte[17 * 1024 * 1024 + 1];
        new Random(seed).nextBytes(content);
        var file = Files.write(scratch.resolve("large"), content);

        place.put("base", file);

        assertThat(place.list("")).containsExactly(new Item("base", content.length));
        try (var stream = place.open("base").orElseThrow()) {
            Files.copy(stream, scratch.resolve("read"));
        }
        assertThat(Files.mismatch(file, scratch.resolve("read")))
                .as("seed %d", seed)
                .isEqualTo(-1);
    }
}
