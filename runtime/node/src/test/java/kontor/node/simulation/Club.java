package kontor.node.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.lint.BusinessCode;
import kontor.node.change.Sources;
import kontor.sdk.Business;
import kontor.sdk.words.Index;
import org.jspecify.annotations.Nullable;

/** The vocabulary of all drawn businesses, as it was first written and after renames. Its rules are those of a {@link Release}. */
final class Club {
    static final String BUSINESS = "Club";

    private static final String JOB =
            "@Subject String member, @Personal String name, String key, String tag, String note";
    private static final Sources ORIGINAL = Sources.of("club", BUSINESS)
            .type("club.Ledger", "@Noun public record Ledger(String id, List<String> entries) {}")
            .type("club.Card", "@Noun public record Card(String id, @Nullable String holder, List<String> stamps) {}")
            .type("club.Member", """
                    @Noun public record Member(String id, @Personal String name) {
                        @Verb public record First(JOB) {}
                        @Verb public record Second(JOB) {}
                        @Verb public record Third(JOB) {}
                        @Verb(reply = Quoted.class) public record Quote(JOB) {}
                        public record Quoted(String text) {}
                        @Verb public record Rang(@Subject String member) {}
                    }""".replace("JOB", JOB))
            .type("club.Club", """
                    import java.time.Duration;
                    import java.util.function.BiConsumer;
                    import kontor.node.simulation.*;

                    public final class Club implements Business, Words {
                        final Rule first = Rules.listening(0, $.Member.first, this);
                        final Rule second = Rules.listening(1, $.Member.second, this);
                        final Rule third = Rules.listening(2, $.Member.third, this);
                        final Rule quote = Rules.answering($.Member.quote, Member.Quoted::new, this);

                        public void book(String ledger, String entry) {
                            db.upsert($.Ledger, ledger, $.Ledger.entries.append(entry));
                        }
                        public List<String> transact(String ledger, String entry, String member, String stamp) {
                            return db.atomically(tx -> {
                                tx.require($.Member, member);
                                tx.upsert($.Ledger, ledger, $.Ledger.entries.append(entry));
                                tx.upsert($.Ledger, REGISTER, $.Ledger.entries.append(stamp));
                                tx.upsert($.Card, member, $.Card.holder.to(member), $.Card.stamps.append(stamp));
                                tx.require($.Card, member, where($.Card.holder.is(member)));
                            }).get($.Card, member).stamps();
                        }
                        public void issueCard(String member) {
                            db.upsert($.Card, member, $.Card.holder.to(member));
                        }
                        public void stampIfHeld(String member, String holder, String stamp) {
                            db.tryUpdate($.Card, member, where($.Card.holder.is(holder)), $.Card.stamps.append(stamp));
                        }
                        public String nameOf(String member) {
                            return db.get($.Member, member).name();
                        }
                        public void awaitBell(String member, Duration timeout) {
                            next($.Member.rang, about(member), timeout);
                        }
                        public void ask(Job j) {
                            send($.Member.quote, new Member.Quote(j.member(), j.name(), j.key(), j.tag(), j.note()));
                        }
                        public void passOn(Job j) {
                            send($.Member.third, new Member.Third(j.member(), j.name(), j.key(), j.tag(), j.note()));
                        }
                        public void eachMember(BiConsumer<String, String> body) {
                            each($.Member, row -> body.accept(row.id(), row.name()));
                        }
                    }""");
    private static final Sources RENAMED = ORIGINAL.edit("Member.", "Patron.")
            .edit("$.Member,", "$.Patron,")
            .edit("public record Member(", "@Was(\"Member\") public record Patron(")
            .edit("String name,", "@Was(\"name\") String fullName,")
            .edit("String name)", "@Was(\"name\") String fullName)")
            .edit("member).name()", "member).fullName()")
            .edit("row.name()", "row.fullName()")
            .edit("$.Card", "$.Badge")
            .edit("club/Card", "club/Badge")
            .edit("public record Card(", "@Was(\"Card\") public record Badge(")
            .edit(
                    "@Nullable String holder, List<String> stamps",
                    "@Was(\"holder\") @Nullable String owner, @Was(\"stamps\") List<String> marks")
            .edit(".holder.", ".owner.")
            .edit(".stamps", ".marks")
            .edit("public record First", "@Was(\"first\") public record Earliest")
            .edit("Patron.first", "Patron.earliest")
            .edit("final Rule second", "@Was(\"second\") final Rule middle");

    private static @Nullable List<Path> built;

    private final Code original;
    private final Code renamed;

    private record Code(List<Index> indexes, Class<? extends Business> business) {
        static Code load(Path jar) {
            try {
                // Never closed: the vocabulary serves all histories of a test.
                var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, Club.class.getClassLoader());
                var indexes = ServiceLoader.load(Index.class, loader).stream()
                        .filter(index -> index.type().getName().matches("club\\..*|kontor\\.sdk\\..*"))
                        .map(ServiceLoader.Provider::get)
                        .toList();
                return new Code(indexes, loader.loadClass("club." + BUSINESS).asSubclass(Business.class));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (ClassNotFoundException e) {
                throw new IllegalStateException(e);
            }
        }

        byte @Nullable [] bytes(String internalName) {
            try (var in = business.getClassLoader().getResourceAsStream(internalName + ".class")) {
                return in == null ? null : in.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Loads the {@link #jars}. */
    Club(List<Path> jars) {
        this.original = Code.load(jars.getFirst());
        this.renamed = Code.load(jars.getLast());
    }

    /** Returns the jars of both vocabularies, which are built once for all tests. */
    static synchronized List<Path> jars() {
        if (built == null) {
            var folder = Path.of("target");
            built = List.of(ORIGINAL.jar(folder, Words.class), RENAMED.jar(folder, Words.class));
        }
        return built;
    }

    BusinessCode code(Release release) {
        var code = release.renamed() ? renamed : original;
        return ScopedValue.where(Rules.RELEASE, release)
                .call(() -> new BusinessCode(code.indexes(), List.of(code.business(), BuiltIn.class), code::bytes));
    }
}
