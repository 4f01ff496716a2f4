package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kontor.node.access.Caller;

/**
 * Customers of the business {@code Trips}. A trip is booked, paid and woken in three rounds and at three nodes, so its run
 * waits and sleeps while the cluster changes. Each node must show what the others have written.
 */
final class Bookings {
    private static final int IN_A_ROUND = 6;
    private static final List<String> LISTS = List.of("/runs", "/events", "/schedules", "/releases", "/db/Ticket");

    private final List<String> runs = new ArrayList<>();
    private int paid;
    private int woken;

    /** Takes every open trip one stage further, and books more. */
    void advance(List<Caller> nodes, boolean areAllUpgraded) {
        settle(nodes, areAllUpgraded);
        for (int i = 0; i < IN_A_ROUND; i++) {
            runs.add(send(nodes.get(i % nodes.size()), "booked", runs.size()).at("/runs/0/id"));
        }
        for (int trip = paid; trip < runs.size(); trip++) {
            awaitOnAll(nodes, trip, "waiting", 0);
        }
        for (var node : nodes) {
            assertThat(LISTS).map(node::get).allMatch(answer -> answer.status() == 200);
        }
    }

    private void settle(List<Caller> nodes, boolean areAllUpgraded) {
        for (; woken < paid; woken++) {
            wake(nodes.get((woken + 2) % nodes.size()), "/runs/" + runs.get(woken), areAllUpgraded);
            awaitOnAll(nodes, woken, "completed", 11);
        }
        for (; paid < runs.size(); paid++) {
            send(nodes.get((paid + 1) % nodes.size()), "paid", paid);
            awaitOnAll(nodes, paid, "sleeping", 1);
        }
    }

    // A node of an earlier release drops an operation that reaches it while it hands the run's shard off.
    private static void wake(Caller node, String run, boolean areAllUpgraded) {
        var answer = node.post(run + "/wake", "");
        if (!areAllUpgraded && answer.at("/code").equals("KON-1507")) {
            System.err.println("Bookings: " + answer.text());
            if (!node.get(run).at("/state").equals("sleeping")) {
                return;
            }
            answer = node.post(run + "/wake", "");
        }
        assertThat(answer.status()).as(answer.text()).isBetween(200, 202);
    }

    /** Ends all trips, each of which must have taken one seat. */
    void finish(List<Caller> nodes) {
        settle(nodes, true);
        settle(nodes, true);
        assertThat(nodes.getFirst().get("/db/Coach/coach").at("/state/seats")).isEqualTo(Integer.toString(runs.size()));
        assertThat(IntStream.range(0, runs.size()))
                .map(trip -> ticket(nodes.getFirst(), trip))
                .allMatch(ticket -> ticket.at("/state/stamps").equals("11"))
                .allMatch(ticket -> ticket.at("/state/name").equals("Ada"));
    }

    private static Caller.Answer send(Caller node, String verb, int trip) {
        var answer = node.post("/events", "{'type':'Trip.%s','data':{'trip':'t%d'}}".formatted(verb, trip));
        assertThat(answer.status()).as(answer.text()).isEqualTo(202);
        return answer;
    }

    private static Caller.Answer ticket(Caller node, int trip) {
        return node.get("/db/Ticket/ticket-t" + trip);
    }

    private void awaitOnAll(List<Caller> nodes, int trip, String state, int stamps) {
        var run = "/runs/" + runs.get(trip);
        for (var node : nodes) {
            try {
                Caller.await(() -> node.get(run).at("/state").equals(state)
                        && ticket(node, trip).at("/state/stamps").equals(Integer.toString(stamps)));
            } catch (AssertionError e) {
                throw new AssertionError(
                        "not %s with %d stamps at %s: %s, %s"
                                .formatted(state, stamps, node.url(), node.get(run), ticket(node, trip)),
                        e);
            }
        }
    }
}
