package kontor.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import kontor.node.access.Caller;
import kontor.node.access.Office;
import kontor.node.change.Sources;

/** A business that sells seats in transactions. */
public final class Theatre {
    public static final String KEY = "0123456789abcdef0123456789abcdef";

    public static final Sources SOURCES = Sources.of("theatre", "Theatre")
            .type("theatre.Wallet", """
                    @Noun
                    public record Wallet(String id, @AtLeast(0) long cents) {
                        @Verb public record Buy(String id, String payer, List<String> seats) {}
                    }
                    """)
            .type("theatre.Seat", """
                    @Noun
                    public record Seat(String id, @Nullable String holder) {
                        @Verb public record Hold(String id, String holder) {}
                    }
                    """)
            .type("theatre.Theatre", """
                    public final class Theatre implements Business {
                        final Rule buy = on($.Wallet.buy, wish -> {
                            try {
                                buy(wish.payer(), wish.seats());
                            } catch (KontorException refusal) {
                                // The run completes, and its step shows the refusal.
                            }
                        });

                        final Rule hold = on($.Seat.hold, wish ->
                                db.tryUpdate($.Seat, wish.id(), where($.Seat.holder.missing()), $.Seat.holder.to(wish.holder())));

                        private static void buy(String wallet, List<String> seats) {
                            db.atomically(tx -> {
                                tx.update($.Wallet, wallet, $.Wallet.cents.minus(30L));
                                for (var seat : seats) {
                                    tx.require($.Seat, seat, where($.Seat.holder.missing()));
                                    tx.upsert($.Seat, seat, $.Seat.holder.to(wallet));
                                }
                            });
                        }
                    }
                    """);

    private Theatre() {}

    /** Creates a wallet with 100 cents and some free seats, and returns the run in which the wallet buys them. */
    public static String sell(Caller caller, String wallet, String... seats) {
        caller.post("/db/Wallet", "{'id':'%s','cents':100}".formatted(wallet));
        for (var seat : seats) {
            caller.post("/db/Seat", "{'id':'%s'}".formatted(seat));
        }
        return buy(caller, wallet, seats);
    }

    /** Returns the run of a purchase once it has ended. */
    public static String buy(Caller caller, String wallet, String... seats) {
        var quoted = Stream.of(seats).map(seat -> "'" + seat + "'").toList();
        return run(
                caller,
                "Wallet.buy",
                "{'id':'%s','payer':'%s','seats':%s}".formatted(Office.fresh("wish"), wallet, quoted));
    }

    /** Returns the run of an attempt to hold a seat once it has ended. */
    public static String hold(Caller caller, String seat, String holder) {
        return run(caller, "Seat.hold", "{'id':'%s','holder':'%s'}".formatted(seat, holder));
    }

    /** Returns the holder of a new key with these roles. */
    public static Caller as(Caller root, String... roles) {
        var made = root.post(
                "/keys", "{'name':'%s','roles':['%s']}".formatted(Office.fresh("key"), String.join("','", roles)));
        assertThat(made.status()).as(made.text()).isEqualTo(201);
        return root.with(made.at("/key"));
    }

    private static String run(Caller caller, String type, String data) {
        var answer = caller.post("/events", "{'type':'%s','data':%s}".formatted(type, data), "Prefer", "wait=60");
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.at("/runs/0/state")).as(answer.text()).isEqualTo("completed");
        return answer.at("/runs/0/id");
    }
}
