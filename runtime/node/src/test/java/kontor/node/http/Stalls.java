package kontor.node.http;

import static kontor.sdk.Do.*;

import java.util.List;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Customer;
import kontor.sdk.Business;
import kontor.sdk.Lambdas.Body;
import kontor.sdk.Retry;
import kontor.sdk.Rule;

/** Rules whose runs come to rest in different states. A customer's company selects the rule of that name. */
public final class Stalls implements Business {
    final Rule completes = asked("completes", customer -> db.find($.Account, customer.id()));
    final Rule sleeps = asked("sleeps", _ -> sleep(days(1)));
    final Rule waits = asked("waits", _ -> next($.Account.limitReached, about("nobody")));
    final Rule waitsADay = asked("waitsADay", _ -> next($.Account.limitReached, about("nobody"), days(1)));
    final Rule fails = asked("fails", _ -> jam()).retry(Retry.never());
    final Rule retries = asked("retries", _ -> jam()).retry(new Retry(2, days(1), days(1)));
    final Rule givesUp =
            asked("givesUp", _ -> step("print", Retry.never(), _ -> jam())).retry(Retry.never());
    final Rule refuses = asked("refuses", _ -> {
        throw refuse("not today");
    });
    final Rule refusesAll = onBatch($.Customer.signup, _ -> {
                throw refuse("not today");
            })
            .when(customer -> "refusesAll".equals(customer.company()))
            .batch(1, days(1));
    final Rule queues = asked("queues", _ -> {}).debounce(days(1), Customer::name);
    final Rule branches = asked(
            "branches",
            _ -> all(List.of(1), atOnce(1), _ -> {
                sleep(days(1));
            }));
    final Rule visits = asked("visits", _ -> each($.Account, _ -> sleep(days(1))));
    final Rule transacts =
            asked("transacts", _ -> db.atomically(tx -> tx.update($.Account, "ada", $.Account.credits.plus(1L))));
    final Rule yearly = every("0 0 1 1 *", () -> {});

    private static Rule.On<Customer> asked(String company, Body<Customer> body) {
        return on($.Customer.signup, body).when(customer -> company.equals(customer.company()));
    }

    private static void jam() {
        throw new IllegalStateException("the printer is jammed");
    }
}
