package kontor.harness.workload;

import java.time.Duration;
import kontor.harness.contender.Contender;
import kontor.harness.contender.Kontor;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.harness.system.ThreadTimes;
import kontor.harness.system.Time;
import kontor.harness.system.Usage;

/** Measures what a contender uses from now on. */
final class Meter {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final int MAX_POLLS = 20;
    private static final double IDLE_CORES_A_PROCESS = 0.12;

    private final Session session;
    private final Contender contender;
    private final Sample before;
    private final ThreadTimes threadsBefore;
    private final ThreadTimes storeThreadsBefore;
    private final long began;

    Meter(Session session, Contender contender) {
        this.session = session;
        this.contender = contender;
        // In this order, and the other way round at the end: asking a contender for its counters costs it time.
        before = contender.counters().with(system());
        threadsBefore = ThreadTimes.of(contender.processes());
        storeThreadsBefore = ThreadTimes.of(contender.store());
        began = System.nanoTime();
    }

    double seconds() {
        return Time.secondsSince(began);
    }

    /** The cost of each of so many requests, rows or runs, and the resident memory. */
    Sample costs(long units) {
        var threads = ThreadTimes.of(contender.processes()).since(threadsBefore);
        var storeThreads = ThreadTimes.of(contender.store()).since(storeThreadsBefore);
        var costs = system().with(contender.counters())
                .since(before, units)
                .with(Figure.RESIDENT, Usage.residentMegabytes(contender.processes()));
        double compilers = threads.compilerSeconds() * 1e6 / units;
        double inNodes = costs.get(Figure.NODE_CPU) - compilers + storeThreads.compilerSeconds() * 1e6 / units;
        threads.busiest().ifPresent(busiest -> {
            double micros = busiest.seconds() * 1e6 / units;
            costs.with(Figure.BUSIEST, 100 * micros / (costs.get(Figure.CPU) - compilers))
                    .with(Figure.LIMIT, 1e6 / micros);
            session.report.busiestThread(contender.name(), busiest.name());
        });
        return costs.with(Figure.COMPILER_CPU, compilers)
                .with(Figure.CAPACITY, contender.addresses().size() * 1e6 / inNodes);
    }

    /** The same with the time that they took. */
    Sample rateAndCosts(long units) {
        return rateAndCosts(units, seconds());
    }

    Sample rateAndCosts(long units, double seconds) {
        // Work that was done while the node started has no rate.
        return units == 0
                ? new Sample()
                : costs(units).with(Figure.RATE, units / seconds).with(Figure.SECONDS, seconds);
    }

    private Sample system() {
        var processes = contender.processes();
        if (processes.isEmpty()) {
            return new Sample();
        }
        double all = Usage.processorSeconds(processes) * 1e6;
        double store = contender.store().isEmpty() ? Double.NaN : Usage.processorSeconds(contender.store()) * 1e6;
        return new Sample()
                .with(Figure.CPU, all)
                .with(Figure.NODE_CPU, all - store)
                .with(Figure.STORE_CPU, store)
                .with(
                        Figure.ROUND_TRIPS,
                        contender
                                .postgres()
                                .map(server -> server.network().roundTrips())
                                .orElse(Double.NaN))
                .with(Figure.WRITTEN, Usage.bytesWritten(processes) / 1024)
                .with(Figure.DISK, Usage.diskBytes(session.scratch.root()) / 1024)
                .with(Figure.FLUSHES, Usage.diskFlushes(session.scratch.root()));
    }

    /** Waits up to five seconds for a contender's deferred work, so that it is charged to this contender and not to the next one. */
    static void settle(Contender contender) {
        var processes = contender.processes();
        double idle = IDLE_CORES_A_PROCESS * processes.size() * POLL_INTERVAL.toMillis() / 1e3;
        for (int i = 0; i < MAX_POLLS; i++) {
            double used = Usage.processorSeconds(processes);
            Time.pause(POLL_INTERVAL);
            if (Usage.processorSeconds(processes) - used <= idle) {
                return;
            }
        }
    }

    /** A node's resident memory, and then its heap after a full collection. */
    static Sample memory(Kontor kontor) {
        return new Sample()
                .with(Figure.RESIDENT, Usage.residentMegabytes(kontor.processes()))
                .with(Figure.HEAP, kontor.node().heapMegabytes());
    }

    /** The same with the time that its last start took. */
    static Sample afterStart(Kontor kontor) {
        return memory(kontor).with(Figure.READY, kontor.node().readySeconds());
    }
}
