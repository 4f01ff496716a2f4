package kontor.store.embedded.backup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import kontor.kernel.message.Wire;
import kontor.store.place.Place;
import org.jspecify.annotations.Nullable;

/** The names of a backup's items in its place, and the reading of the small ones. */
record Catalog(Place place) {
    private static final String WRITERS = "writers/";
    private static final String HEADS = "heads/";
    private static final Pattern NUMBER = Pattern.compile("\\d{8}");
    private static final Pattern LOG = Pattern.compile(".*/(\\d{15})-(\\d{15})-(\\d{1,8})-(\\d{1,2})\\.log");
    private static final Pattern BASE = Pattern.compile(".*/(\\d{15})-(\\d{1,18})\\.base");

    /** The newest head, or a claim in its stead, and the highest number that a claim has had. */
    record Standing(Head head, boolean isClaim, long lastWriter) {}

    static String claimName(long writer) {
        return WRITERS + padded(writer);
    }

    static String headName(long timeline) {
        return HEADS + padded(timeline);
    }

    static String folder(long timeline) {
        return "timelines/" + padded(timeline) + "/";
    }

    static String baseName(long timeline, Head.Base base) {
        return String.format(Locale.ROOT, "%sbase/%015d-%d.base", folder(timeline), base.position(), base.time());
    }

    static String logName(long timeline, long first, long last, long writer, int level) {
        return String.format(Locale.ROOT, "%slog/%015d-%015d-%d-%d.log", folder(timeline), first, last, writer, level);
    }

    /** Names changes as their item would be named, as far as that is known without it. */
    static String logName(long timeline, long first, long last) {
        return String.format(Locale.ROOT, "%slog/%015d-%015d-*.log", folder(timeline), first, last);
    }

    private static String padded(long number) {
        return String.format(Locale.ROOT, "%08d", number);
    }

    List<Long> writers() {
        return numbers(WRITERS);
    }

    List<Long> timelines() {
        return numbers(HEADS);
    }

    private List<Long> numbers(String folder) {
        return place.list(folder).stream()
                .map(item -> item.name().substring(folder.length()))
                .filter(NUMBER.asMatchPredicate())
                .map(Long::valueOf)
                .toList();
    }

    /** Returns who wrote the backup last, or null if the place has none. */
    @Nullable
    Standing standing() {
        var writers = writers();
        var timelines = timelines();
        if (writers.isEmpty() && timelines.isEmpty()) {
            return null;
        }
        long last = writers.isEmpty() ? 0 : writers.getLast();
        var claim = intact(claimName(last));
        var head = timelines.isEmpty() ? Optional.<Head>empty() : intact(headName(timelines.getLast()));
        var current = head.filter(one ->
                claim.isEmpty() || one.writer().number() >= claim.get().writer().number());
        var newest = current.or(() -> claim).orElseGet(() -> read(claimName(last)));
        return new Standing(
                newest, current.isEmpty(), Math.max(last, newest.writer().number()));
    }

    /** Reads a head or a claim, if it is there and intact. */
    Optional<Head> intact(String name) {
        try {
            return Optional.of(read(name));
        } catch (Damage e) {
            return Optional.empty();
        }
    }

    /** Reads a head or a claim. */
    Head read(String name) {
        var in = new ByteArrayInputStream(place.read(name).orElseThrow(() -> Damage.missing(name)));
        try {
            var envelope = Envelope.read(in, name);
            if (envelope == null) {
                throw Damage.cut(name);
            }
            var json = new byte[envelope.body().remaining()];
            envelope.body().get(json);
            var head = Wire.read(json, Head.class);
            if (in.available() > 0
                    || !(name.equals(headName(head.timeline().number()))
                            || name.equals(claimName(head.writer().number())))) {
                throw Damage.altered(name, "it holds something else");
            }
            return head;
        } catch (IllegalArgumentException e) {
            throw Damage.altered(name, "it holds something else");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether the claim after a writer's exists. */
    boolean isSucceeded(Head.Writer writer) {
        return place.read(claimName(writer.number() + 1)).isPresent();
    }

    /** Returns false if another writer has taken the number. */
    boolean claim(Head head) {
        return place.putIfAbsent(claimName(head.writer().number()), bytes(head));
    }

    void put(Head head) {
        place.put(headName(head.timeline().number()), bytes(head));
    }

    private static byte[] bytes(Head head) {
        return Envelope.around(Wire.write(head, Head.class)).bytes();
    }

    /** Returns all items of a timeline's log, also those that do not count. */
    List<LogItem> log(long timeline) {
        var items = new ArrayList<LogItem>();
        for (var item : place.list(folder(timeline) + "log/")) {
            var name = LOG.matcher(item.name());
            if (name.matches()) {
                items.add(new LogItem(
                        item.name(),
                        Long.parseLong(name.group(1)),
                        Long.parseLong(name.group(2)),
                        Long.parseLong(name.group(3)),
                        Integer.parseInt(name.group(4)),
                        item.size()));
            }
        }
        return items;
    }

    /** Returns the bases that are there, whatever the head says. */
    List<Head.Base> bases(long timeline) {
        return place.list(folder(timeline) + "base/").stream()
                .map(item -> BASE.matcher(item.name()))
                .filter(name -> name.matches())
                .map(name -> new Head.Base(Long.parseLong(name.group(1)), Long.parseLong(name.group(2))))
                .toList();
    }
}
