package kontor.kernel.backend;

/** Keeps the rows of a store. Its ports put, get, delete and scan; all rules are in {@link BackendStore}. */
public record Backend(ShardWrites writes, ShardRows shardRows, EntityRows entities, ListRows lists) {}
