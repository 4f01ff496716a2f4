package kontor.node.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import kontor.node.change.Sources;

/** A photo studio, whose rules use files in every way. */
public final class Studio {
    public static final Sources SOURCES = Sources.of("studio", "Studio")
            .type("studio.Guest", """
                    @Noun
                    public record Guest(String id, @Personal String name, @Personal @Nullable StoredFile portrait, @Nullable StoredFile terms) {
                        @Verb public record Apply(@Personal String name, @Personal StoredFile passport) {}
                    }
                    """)
            .type("studio.Album", """
                    @Noun
                    public record Album(String id, @Nullable StoredFile cover, @Nullable List<StoredFile> photos,
                            @Nullable List<Page> pages, @Nullable String note) {
                        public record Page(int number, StoredFile scan) {}
                        @Verb({"print", "mail", "greet", "show", "later", "keep", "approve"}) public record Order(String id, StoredFile file) {}
                        @Verb public record Relay(String id, String url) {}
                        @Verb({"make", "develop"}) public record Wish(String id, String text) {}
                    }
                    """)
            .type("studio.Studio", """
                    public final class Studio implements Business {
                        final Rule print = on($.Album.print, order -> {
                            var text = order.file().text();
                            sleep(days(1));
                            db.create($.Album, new Album(order.id(), null, null, null, order.file().name() + ": " + text));
                        });
                        final Rule make = on($.Album.make, wish -> {
                            var file = StoredFile.create("made.txt", "text/plain", wish.text().getBytes(java.nio.charset.StandardCharsets.UTF_8));
                            sleep(days(1));
                            db.create($.Album, new Album(wish.id(), file, null, null, file.link(java.time.Duration.ofHours(1))));
                        });
                        final Rule develop = on($.Album.develop, wish -> {
                            var file = step("develop", StoredFile.class, key -> {
                                var made = StoredFile.create("a.txt", "text/plain", new byte[] {65});
                                var again = StoredFile.create("a.txt", "text/plain", made.bytes());
                                return again.equals(made) ? made : null;
                            });
                            db.create($.Album, new Album(wish.id(), file, null, null, null));
                        });
                        final Rule mail = on($.Album.mail, order ->
                                send($.Email.send, Mail.text(order.id(), "Your photo", "Here it is").attach(order.file())));
                        final Rule relay = on($.Album.relay, relay -> {
                            var file = api.fetchFile(relay.url());
                            api.fetch(kontor.sdk.api.FetchRequest.post(relay.url() + "/copy", file));
                            var caption = ai.with(file).generate("Describe it");
                            db.create($.Album, new Album(relay.id(), file, null, null, caption));
                        });
                        final Rule greet = on($.Album.greet, order -> send($.Email.send,
                                Mail.text("desk@example.com", "Hello", "Dear " + db.get($.Guest, order.id()).name()).attach(order.file())));
                        final Rule apply = on($.Guest.apply, wish -> { db.create($.Guest, new Guest("applicant", wish.name(), null, null)); });
                        final Rule approve = on($.Album.approve, order -> {
                            user.decide(Question.approval("proof", "Print it?").to(order.id()).showing("proof", order.file().link(days(1))));
                        });
                        final Rule later = on($.Album.later, order -> send($.Album.keep, order, in(days(40))));
                    }
                    """);

    private Studio() {}

    /** Returns bytes that begin like a JPEG, and go on as the seed decides. */
    public static byte[] photo(int size, long seed) {
        var bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        ByteBuffer.wrap(bytes).putInt(0xffd8ffe0);
        return bytes;
    }

    /** Returns the files below a folder. */
    public static List<Path> filesIn(Path folder) {
        try (var all = Files.exists(folder) ? Files.walk(folder) : Stream.<Path>empty()) {
            return all.filter(Files::isRegularFile)
                    .filter(file -> !file.startsWith(folder.resolve("owners")))
                    .toList();
        } catch (IOException | UncheckedIOException deletedMeanwhile) {
            return filesIn(folder);
        }
    }
}
