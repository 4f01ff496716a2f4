package kontor.harness.report;

/** A column of a table, with its name in JSON. Costs are for one request, row or run. */
public enum Figure {
    READY("readySeconds", "ready after s"),
    RATE("perSecond", "a second"),
    WORST_RATE("worstPerSecond", "worst 10 s, a second"),
    DONE_RATE("donePerSecond", "all done, a second"),
    P50("p50Millis", "p50 ms"),
    P99("p99Millis", "p99 ms"),
    WORST_P99("worstP99Millis", "worst 10 s, p99 ms"),
    P999("p999Millis", "p99.9 ms"),
    CALL("callMicros", "µs a call"),
    SECONDS("seconds", "took s"),
    PARTNER("timesPartner", "× the partner's time"),
    FAILED("failed", "failed"),
    CPU("cpuMicros", "CPU µs"),
    NODE_CPU("nodeCpuMicros", "in nodes"),
    STORE_CPU("storeCpuMicros", "in store"),
    COMPILER_CPU("compilerCpuMicros", "in compilers"),
    BUSIEST("busiestThreadPercent", "busiest thread %"),
    LIMIT("limitPerSecond", "its limit, a second"),
    CAPACITY("capacityPerSecond", "a second with one core a node"),
    COMMAND_CPU("commandCpuMicros", "command µs"),
    ALLOCATED("allocatedKilobytes", "allocated KB"),
    COMMITS("commits", "commits"),
    REQUESTS("storeRequests", "requests"),
    ROUND_TRIPS("roundTrips", "round trips"),
    MUTATIONS("mutations", "mutations"),
    FSYNCS("fsyncs", "fsyncs"),
    FLUSHES("diskFlushes", "disk flushes"),
    WRITTEN("writtenKilobytes", "written KB"),
    DISK("diskKilobytes", "disk KB"),
    STORED("storedKilobytes", "stored KB"),
    SIZE("storeMegabytes", "store MB"),
    HEAP("heapMegabytes", "heap MB"),
    PEAK_HEAP("peakHeapMegabytes", "peak heap MB"),
    RESIDENT("residentMegabytes", "resident MB"),
    GENERATOR("generatorCpuMicros", "generator µs"),
    HARNESS("harnessCpuMicros", "harness µs");

    final String key;
    final String heading;

    Figure(String key, String heading) {
        this.key = key;
        this.heading = heading;
    }
}
