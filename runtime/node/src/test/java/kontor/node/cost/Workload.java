package kontor.node.cost;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The requests of a benchmark. Playing one ends when all its runs have ended or sleep. */
enum Workload {
    TRACK(Chores.COUNTED, 200) {
        @Override
        void play(Stage stage, int number) {
            var answer = stage.ask("Counter.track", "{'id':'k00000001','n':1}");
            assertThat(answer.at("/result")).isEqualTo(Integer.toString(number));
        }
    },
    /** On a busy machine, most transfers are written in more parts than they need. */
    TRANSFER(Chores.LEFT_OUT, 600) {
        @Override
        void prepare(Stage stage) {
            stage.post("/import/Wallet", "{'rows':[{'id':'w00000001','cents':1000},{'id':'w00000002','cents':0}]}");
        }

        // The subject keeps the run off the wallets' shards, which it would otherwise meet by chance.
        @Override
        void play(Stage stage, int number) {
            var data = "{'from':'w00000001','to':'w00000002','cents':1}";
            var answer = stage.post(
                    "/events",
                    "{'type':'Wallet.transfer','subject':'t00000001','data':" + data + "}",
                    "Prefer",
                    Stage.WAIT);
            assertThat(answer.at("/result")).isEqualTo(Integer.toString(1000 - number));
        }
    },
    SIGNUP(Chores.LEFT_OUT, 240) {
        // The runs are those of the signup, the database, the key, the mail and the note. That of the trial sleeps.
        @Override
        void play(Stage stage, int number) {
            var customer = "{'id':'c%08d','email':'c%<08d@example.com','name':'Ada'}".formatted(number);
            stage.send("Customer.signup", customer);
            stage.await(Map.of("kontor_runs_ended_total.*\"completed\"", 5 * number, steps("sleep"), number));
        }
    },
    SAGA(Chores.LEFT_OUT, 80) {
        @Override
        void prepare(Stage stage) {
            stage.post("/import/Product", "{'rows':[{'id':'p00000001','stock':1000}]}");
        }

        @Override
        void play(Stage stage, int number) {
            assertThat(order(stage, "o", number)).isEqualTo("completed");
        }
    },
    /** The saga of an order that the partner does not ship. It follows {@link #SAGA}, whose product it orders. */
    COMPENSATED(Chores.LEFT_OUT, 80) {
        @Override
        void play(Stage stage, int number) {
            assertThat(order(stage, "r", number)).isEqualTo("refused");
        }
    };

    final Chores chores;

    /** Up to so many are played while a count is over its budget. That removes noise, but not a cost that each of them has. */
    final int mostRequests;

    Workload(Chores chores, int mostRequests) {
        this.mostRequests = mostRequests;
        this.chores = chores;
    }

    void prepare(Stage stage) {}

    /** Numbers begin at 1. */
    abstract void play(Stage stage, int number);

    // The payment is confirmed when the run waits for it, because an earlier event takes another path.
    private static String order(Stage stage, String prefix, int number) {
        var id = prefix + "%08d".formatted(number);
        var order = "{'id':'%s','product':'p00000001','partner':'%s'}".formatted(id, stage.partner());
        var answer = CompletableFuture.supplyAsync(
                () -> stage.ask("Order.placed", order, "Idempotency-Key", id), Thread::startVirtualThread);
        stage.await(Map.of(steps("next"), number));
        stage.settle();
        stage.send("Order.paid", "{'id':'%s'}".formatted(id));
        return answer.join().at("/runs/0/state");
    }

    private static String steps(String kind) {
        return "kontor_steps_total.*\"" + kind + "\"";
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
