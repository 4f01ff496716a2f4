package kontor.node.change;

/** A business whose rules fail in different places if a sale's code is no number. */
public final class Till {
    public static final Sources SOURCES = Sources.of("till", "Till")
            .type("till.Guest", "@Noun public record Guest(String id, @Personal String name) {}")
            .type("till.Sale", """
                    @Noun public record Sale(String id, long amount) {
                        @Verb({"plain", "stepped", "insistent", "undone", "branched", "rows", "missing", "named", "slow", "keyed", "asks",
"posted", "late", "filed", "unwound", "spins", "outside", "misfit"})
                        public record Code(String id, String code) {}
                        @Verb(reply = Sale.class) public record Price(String id, String code) {}
                        @Verb public record Batched(String id, String code) {}
                    }""")
            .type("till.Codes", """
                    final class Codes {
                        static long read(String code) {
                            try {
                                return Long.parseLong(code);
                            } catch (NumberFormatException e) {
                                throw new IllegalArgumentException("unreadable", e);
                            }
                        }
                    }""")
            .type("till.Till", """
                    public final class Till implements Business {
                        static final Retry ONCE = Retry.times(1);

                        final Rule plain = on($.Sale.plain, sale -> {
                            var dice = step("dice", Long.class, key -> System.nanoTime());
                            send($.Email.send, Mail.text("till@example.com", "Sale " + sale.id(), "Dice " + dice));
                            db.create($.Sale, new Sale(sale.id(), Codes.read(sale.code())));
                        }).retry(ONCE);
                        final Rule stepped = on($.Sale.stepped, sale ->
                                db.create($.Sale, new Sale(sale.id(), step("read", Long.class, key -> Codes.read(sale.code()))))).retry(ONCE);
                        final Rule insistent = on($.Sale.insistent, sale ->
                                step("read", Long.class, seconds(30), ONCE, key -> Codes.read(sale.code()))).retry(ONCE);
                        final Rule undone = on($.Sale.undone, sale -> {
                            db.create($.Sale, new Sale(sale.id(), 0));
                            undo(() -> db.delete($.Sale, sale.id()));
                            db.update($.Sale, sale.id(), $.Sale.amount.to(Codes.read(sale.code())));
                        }).retry(ONCE);
                        final Rule branched = on($.Sale.branched, sale -> {
                            var one = step("one", String.class, key -> "1");
                            var amounts = all(List.of(one, sale.code()), Long.class, code -> Codes.read(code));
                            db.create($.Sale, new Sale(sale.id(), amounts.getLast()));
                        }).retry(ONCE);
                        final Rule rows = on($.Sale.rows, sale ->
                                each($.Sale, where($.Sale.id.is(sale.id())), row -> Codes.read(sale.code()))).retry(ONCE);
                        final Rule missing = on($.Sale.missing, sale -> db.get($.Sale, sale.id())).retry(ONCE);
                        final Rule named = on($.Sale.named, sale -> {
                            var name = db.get($.Guest, sale.id()).name();
                            step("greet", key -> Codes.read(name + " " + secret("till")));
                        }).retry(ONCE);
                        final Rule slow = on($.Sale.slow, sale -> sleep(days(1)));
                        final Rule keyed = on($.Sale.keyed, sale -> {}).concurrency(1, sale -> Codes.read(sale.code()));
                        final Rule price = on($.Sale.price, sale -> {
                            if (sale.code().isEmpty()) {
                                throw refuse("no code");
                            }
                            return new Sale(sale.id(), Codes.read(sale.code()) * 2);
                        }).retry(ONCE);
                        final Rule asks = on($.Sale.asks, sale -> send($.Sale.price, new Sale.Price(sale.id(), sale.code()))).retry(ONCE);
                        final Rule posted = on($.Sale.posted, sale -> api.sqlOrEmbedded("books")
                                .transaction("post", connection -> { Codes.read(sale.code()); })).retry(ONCE);
                        final Rule late = on($.Sale.late, sale ->
                                step("nap", java.time.Duration.ofMillis(100), ONCE, key -> Thread.sleep(60_000))).retry(ONCE);
                        final Rule filed = on($.Sale.filed, sale ->
                                Codes.read(StoredFile.create("code.txt", "text/plain", sale.code().getBytes()).text())).retry(ONCE);
                        final Rule unwound = on($.Sale.unwound, sale -> {
                            undo(() -> Codes.read(sale.code()));
                            throw new IllegalStateException("the original");
                        }).retry(ONCE);
                        final Rule spins = on($.Sale.spins, sale -> {
                            while (!sale.id().isEmpty()) {}
                        }).timeout(seconds(1)).retry(ONCE);
                        final Rule outside = on($.Sale.outside, sale -> Codes.read(sale.code() + new java.io.File("none").exists())).retry(ONCE);
                        final Rule misfit = on($.Sale.misfit, sale ->
                                step("parse", key -> { throw new KontorException("KON-1422", "no fit"); })).retry(ONCE);
                        final Rule batched = onBatch($.Sale.batched, all -> all.forEach(sale -> Codes.read(sale.code())))
                                .batch(2, days(1)).retry(ONCE);
                    }""");

    /** The sources in which a code may have other characters around its digits. */
    public static final Sources FIXED = SOURCES.edit("parseLong(code)", "parseLong(code.replaceAll(\"[^0-9]\", \"\"))");

    private Till() {}

    /** Sends a verb with the code "7 EUR", and returns its run once it has failed. */
    public static String fail(Operator till, String verb, String id) {
        var run = till.send("Sale." + verb, "{'id':'%s','code':'7 EUR'}".formatted(id));
        till.awaitState(run, "failed");
        return run;
    }
}
