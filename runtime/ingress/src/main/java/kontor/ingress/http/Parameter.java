package kontor.ingress.http;

import java.util.Map;

/**
 * A query parameter or header that routes declare by its key.
 *
 * @param in {@code query} or {@code header}
 * @param schema the JSON type of its value
 * @param description its text in the OpenAPI document
 */
public record Parameter(String in, String schema, String description) {
    private static final Map<String, Parameter> KNOWN = Map.ofEntries(
            Map.entry("where", new Parameter("query", "string", "A condition as JSON: {\"status\":\"trial\"}")),
            Map.entry("sort", new Parameter("query", "string", "Fields, comma-separated, each with - for descending")),
            Map.entry(
                    "expand",
                    new Parameter(
                            "query",
                            "string",
                            "References whose rows are added, comma-separated: borrower,borrower.branch")),
            Map.entry(
                    "cross",
                    new Parameter("query", "boolean", "Also returns cells: the sums of each group in each period")),
            Map.entry(
                    "role",
                    new Parameter(
                            "query",
                            "string",
                            "Describes what these roles may do, comma-separated; anyone is a caller without a credential")),
            Map.entry(
                    "edits",
                    new Parameter("query", "string", "keep or overwrite what was written in Kontor, not by an import")),
            Map.entry(
                    "holdNew",
                    new Parameter(
                            "query",
                            "boolean",
                            "Refuses the rows with unknown ids, if entities of the noun may have been purged or have expired")),
            Map.entry("columns", new Parameter("query", "string", "Fields, comma-separated; all by default")),
            Map.entry("sum", new Parameter("query", "string", "The numeric fields to add up, comma-separated")),
            Map.entry(
                    "by", new Parameter("query", "string", "The fields whose values are the groups, comma-separated")),
            Map.entry("over", new Parameter("query", "string", "The field whose dates decide the periods")),
            Map.entry("per", new Parameter("query", "string", "day, week, month (the default), quarter or year")),
            Map.entry("zone", new Parameter("query", "string", "The time zone of the periods; UTC by default")),
            Map.entry("limit", new Parameter("query", "integer", "Items per page: 1 to 1000, 100 by default")),
            Map.entry("cursor", new Parameter("query", "string", "The cursor of the previous page")),
            Map.entry("type", new Parameter("query", "string", "Only messages of this type")),
            Map.entry("since", new Parameter("query", "string", "Only from this time on, in RFC 3339")),
            Map.entry(
                    "after", new Parameter("query", "integer", "Only samples after this time, in seconds since 1970")),
            Map.entry(
                    "newest",
                    new Parameter(
                            "query",
                            "integer",
                            "1 to 500: sends at most this many of the newest messages, four times a second;"
                                    + " an event of the type gap reports skipped ones")),
            Map.entry(
                    "lastEventId",
                    new Parameter("query", "string", "As Last-Event-ID, for clients that cannot send the header")),
            Map.entry("source", new Parameter("query", "string", "The message's source, if several share the id")),
            Map.entry("version", new Parameter("query", "integer", "The entity as it was at this version")),
            Map.entry(
                    "transaction:version",
                    new Parameter("query", "integer", "The version that the transaction wrote; the newest by default")),
            Map.entry("at", new Parameter("query", "string", "The entity as it was at this time, in RFC 3339")),
            Map.entry("state", new Parameter("query", "string", "Only runs in this state")),
            Map.entry("noun", new Parameter("query", "string", "Only the entities of this noun")),
            Map.entry(
                    "forget",
                    new Parameter("query", "boolean", "Also destroy the key of the person's data, permanently")),
            Map.entry("rule", new Parameter("query", "string", "Only runs of this rule")),
            Map.entry("events:subject", new Parameter("query", "string", "Only messages about this subject")),
            Map.entry("runs:subject", new Parameter("query", "string", "Only runs about this subject")),
            Map.entry("runs:own", new Parameter("query", "boolean", "Leave out the runs of built-in rules")),
            Map.entry("runs:error", new Parameter("query", "string", "Only runs whose last error has this code")),
            Map.entry(
                    "runs:since",
                    new Parameter("query", "string", "Only runs that started at or after this time, in RFC 3339")),
            Map.entry(
                    "runs:until",
                    new Parameter("query", "string", "Only runs that started before this time, in RFC 3339")),
            Map.entry(
                    "jobs:operation", new Parameter("query", "string", "One of retry, newest, cancel, undo and wake")),
            Map.entry(
                    "jobs:rate",
                    new Parameter("query", "integer", "The most runs or entities a second; 500 by default")),
            Map.entry("resume:rate", new Parameter("query", "integer", "The most held runs that continue in a second")),
            Map.entry(
                    "purge:all",
                    new Parameter("query", "boolean", "Says that all rows are meant, in place of a condition")),
            Map.entry(
                    "purge:cancelRuns",
                    new Parameter("query", "boolean", "Cancels the open and failed runs about each entity first")),
            Map.entry(
                    "retention:keep", new Parameter("query", "string", "A period such as 12h, 90d or 10y, or default")),
            Map.entry(
                    "retention:confirm",
                    new Parameter("query", "boolean", "Without it, the request is refused with its effect")),
            Map.entry("release", new Parameter("query", "string", "Only runs that follow this release")),
            Map.entry(
                    "retry:newest",
                    new Parameter(
                            "query", "boolean", "Move the run to the newest code, whatever the values of its steps")),
            Map.entry(
                    "retry:effects",
                    new Parameter(
                            "query",
                            "string",
                            "For a compensated run: keep or repeat the effects that may not have been reversed, or repeat_all")),
            Map.entry("cancel:undo", new Parameter("query", "boolean", "Also execute the run's compensations")),
            Map.entry("file:name", new Parameter("query", "string", "The file's name")),
            Map.entry("seconds", new Parameter("query", "integer", "How long the link is valid; an hour by default")),
            Map.entry("days", new Parameter("query", "integer", "The length of the forecast; 30 by default")),
            Map.entry("subject", new Parameter("query", "string", "Only the work that concerns this id")),
            Map.entry("shard", new Parameter("query", "integer", "The shard's number")),
            Map.entry(
                    "forecast:noun",
                    new Parameter("query", "string", "The subject's noun, to include the work of its related rows")),
            Map.entry(
                    "related:limit", new Parameter("query", "integer", "Rows of each field: 1 to 1000, 10 by default")),
            Map.entry("related:delayed", new Parameter("query", "boolean", "Search all delayed messages of the store")),
            Map.entry("find:text", new Parameter("query", "string", "An id, a unique value or a mail address")),
            Map.entry("entity", new Parameter("query", "string", "The entity's id")),
            Map.entry("past:at", new Parameter("query", "string", "The time, in RFC 3339; the present by default")),
            Map.entry(
                    "tick:at",
                    new Parameter("query", "string", "A past time of the schedule, in RFC 3339; each runs once")),
            Map.entry(
                    "tick:repeat",
                    new Parameter("query", "boolean", "Also run it if retention may have deleted its earlier run")),
            Map.entry("past:version", new Parameter("query", "integer", "Only the events after this version")),
            Map.entry("claim:field", new Parameter("query", "string", "The unique field")),
            Map.entry("claim:value", new Parameter("query", "string", "The value of that field")),
            Map.entry("traceparent", new Parameter("header", "string", "The caller's W3C trace context")),
            Map.entry(
                    "Idempotency-Key",
                    new Parameter("header", "string", "A repeated request with the same key gets the same response")),
            Map.entry("Prefer", new Parameter("header", "string", "wait=0 to wait=60: seconds to wait for the runs")),
            Map.entry(
                    "If-Match", new Parameter("header", "string", "The version that the entity must be at, in quotes")),
            Map.entry(
                    "Mcp-Protocol-Version",
                    new Parameter("header", "string", "The protocol's version: 2026-07-28, 2025-11-25 or 2025-06-18")),
            Map.entry(
                    "mcp:business",
                    new Parameter("query", "string", "Lists only the tools of these businesses, comma-separated")),
            Map.entry(
                    "mcp:noun",
                    new Parameter(
                            "query", "string", "Lists only the tools of these nouns, besides those of the businesses")),
            Map.entry("Mcp-Method", new Parameter("header", "string", "The body's method; from 2026-07-28 on")),
            Map.entry("Mcp-Name", new Parameter("header", "string", "The tool that is called; from 2026-07-28 on")),
            Map.entry("Last-Event-ID", new Parameter("header", "string", "The message after which to resume")));

    /** Whether the parameter with this key is a query parameter rather than a header. */
    static boolean isQuery(String name) {
        var known = KNOWN.get(name);
        return known != null && known.in.equals("query");
    }

    /** Returns the name on the wire. If two routes use a name differently, the key is {@code route:name}. */
    public static String nameOf(String key) {
        return key.substring(key.indexOf(':') + 1);
    }

    /** Returns the parameter with this key. */
    public static Parameter of(String key) {
        var known = KNOWN.get(key);
        if (known == null) {
            throw new IllegalArgumentException("the parameter " + key + " is not described");
        }
        return known;
    }
}
