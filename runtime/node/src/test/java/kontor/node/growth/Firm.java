package kontor.node.growth;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import kontor.node.Businesses;
import kontor.node.change.Sources;

/** The business under test. Its rule {@code probe} has a case for each probe of the SDK. */
final class Firm {
    private static final String RULES = """
            import kontor.sdk.api.*;
            import kontor.sdk.builtin.API;
            import kontor.sdk.pages.*;
            import kontor.sdk.words.Where;

            public final class Firm implements Business {
                static final Where<Sale> ADA = where($.Sale.customer.is("ada"));
                static final ShippoApi.Address HOME = new ShippoApi.Address("Ada", "1 Main St", "Boston", "MA", "02101", "US");
                static final List<ShippoApi.Parcel> BOX = List.of(new ShippoApi.Parcel(money("1"), "10x10x5"));

                final Policy clerks = Policy.forRole("clerk").reads($.Sale).whose($.Sale.tenant, "org").reads($.Ware).withHistory();

                final Rule sell = on($.Ware.sell, sale -> {
                    for (int i = 0; i < sale.times(); i++) {
                        db.update($.Ware, sale.id(), $.Ware.stock.plus(1L));
                    }
                });
                final Rule paid = on($.Job.paid, job -> {});
                final Rule rare = on($.Job.rare, job -> {});
                final Rule sleep = on($.Job.sleep, job -> sleep(days(400)));
                final Rule expect = on($.Job.expect, job -> next($.Job.paid, about(job.id()), days(400)));
                final Rule fail = on($.Job.fail, job -> db.get($.Ware, "missing")).retry(Retry.never());
                final Rule gated = on($.Job.gated, job -> {}).concurrency(2).throttle(perSecond(1000));
                final Rule batched = onBatch($.Job.batched, jobs -> {}).batch(1, seconds(1));
                final Rule undone = on($.Job.undone, job -> {
                    undo(() -> db.update($.Ware, job.id(), $.Ware.stock.plus(1L)));
                    throw refuse("as planned");
                });
                final Rule ask = on($.Job.ask, job -> user.decide(Question.approval("sale", "Sell?").to(job.id() + "@example.com")));
                final Rule news = on($.Job.news, job -> send($.Email.send,
                        Mail.text(Audience.of($.Person, $.Person.email, $.Person.id.is(job.id())), "News", "News").unsubscribeFrom("news")));
                final Rule leave = on($.Email.unsubscribed, reader -> {});
                final Rule hook = on($.Webhook.received, hook -> {});
                final Rule echo = on($.API.called, call -> API.Response.ok("echo"));
                final Rule page = Pages.serve("own", request -> new PageResponse(200, "<p>Hello", null, null));
                final Rule yearly = every("0 0 29 2 *", () -> {});

                final Rule open = on($.Job.open, job -> {
                    db.create($.Ware, new Ware(job.id(), 0));
                    db.atomically(tx -> {
                        tx.update($.Ware, job.id(), $.Ware.stock.plus(1L));
                        tx.create($.Ware, new Ware(newId(), 0));
                    });
                });
                final Rule write = on($.Job.old, job -> {
                    sleep(days(400));
                    db.update($.Ware, job.hot(), $.Ware.stock.plus(1L));
                });
                final Rule transact = on($.Job.old, job -> {
                    sleep(days(400));
                    db.atomically(tx -> tx.update($.Ware, job.hot(), $.Ware.stock.plus(1L)));
                });
                final Rule await = on($.Job.old, job -> {
                    sleep(days(400));
                    send($.Job.paid, new Job.Paid(job.id()));
                    next($.Job.paid, about(job.id()));
                });
                final Rule awaitChange = on($.Job.old, job -> {
                    sleep(days(400));
                    next($.Ware.updated, about(job.id()), java.time.Duration.ofMillis(1));
                });
                final Rule broken = on($.Job.old, job -> {
                    db.get($.Sale, "s0");
                    db.update($.Ware, job.hot(), $.Ware.stock.plus(1L));
                }).retry(Retry.never());

                final Rule probe = on($.Job.probe, job -> {
                    var id = job.id();
                    var hot = job.hot();
                    switch (job.number()) {
                        // Cases.
                    }
                });
            }
            """.replace("// Cases.", cases());

    private static final Sources SOURCES = Sources.of("firm", "Firm")
            .type("firm.Firm", RULES)
            .type("firm.Person", "@Noun public record Person(String id, @Personal @Unique @Nullable String email) {}")
            .type(
                    "firm.Essay",
                    "@Noun public record Essay(String id, @Searchable String text, @Indexed @Nullable String sale) {}")
            .type(
                    "firm.Ware",
                    "@Noun public record Ware(String id, long stock) { @Verb public record Sell(String id, int times) {} }")
            .type("firm.Sale", """
                    @Noun
                    public record Sale(String id, @Indexed @Nullable String customer, @Indexed @Nullable String status,
                            @Indexed @Nullable String tenant, @Indexed long amount, @Unique @Nullable String code, @Nullable String note) {}
                    """)
            .type("firm.Job", """
                    @Noun
                    public interface Job {
                        @Verb record Probe(String id, String hot, int number) {}
                        @Verb record Old(String id, String hot) {}
                        %s
                    }
                    """.formatted("Paid Rare Sleep Expect Fail Gated Batched Undone Ask News Open Shipped"
                    .replaceAll("\\w+", "@Verb record $0(String id) {}")));

    private Firm() {}

    static Businesses load(Path folder) {
        return Businesses.load(List.of(SOURCES.jar(folder)));
    }

    private static String cases() {
        return Probe.ALL.stream()
                .filter(probe -> probe.kind().equals("RULE"))
                .map(probe -> "case " + Probe.ALL.indexOf(probe) + " -> { " + probe.rest() + " }")
                .collect(Collectors.joining("\n"));
    }
}
