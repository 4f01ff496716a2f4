package kontor.ingress.routes.references;

import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.POJONode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import kontor.ingress.bodies.ModelBodies.Row;
import kontor.ingress.http.Call;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.VisibleRows;
import kontor.ingress.routes.live.Evaluation;
import kontor.ingress.routes.live.LiveRead;
import kontor.kernel.Limits;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.Nearest;
import kontor.kernel.model.Sizes;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The parameter {@code expand}: the references whose rows are added to those of a read, as far as the caller may see them. */
public final class Expansion {
    private static final int MAX_LEVELS = 2;

    /** The different ids of one field in one response. */
    private static final int MAX_IDS = 10_000;

    /** A row counts each time that it appears in a response. */
    private static final long MAX_BYTES = 8L * Limits.PAGE;

    private final Map<String, Branch> branches = new TreeMap<>();

    private record Branch(ReferenceField field, VisibleRows target, Expansion further) {}

    /** A row, and the size of its expansions. */
    private record Sized(Row row, long added) {}

    private Expansion() {}

    /** Parses the parameter. Refused (KON-1432) if it names anything but references that the caller sees. */
    public static Expansion of(ApiContext context, Call call, VisibleRows rows) {
        var expansion = new Expansion();
        for (var name : call.query().names("expand")) {
            expansion.add(name, rows, 1, context, call);
        }
        return expansion;
    }

    private void add(String name, VisibleRows rows, int level, ApiContext context, Call call) {
        var prefix = ReferenceField.startOf(name, context.model(), rows.noun())
                .orElseThrow(() -> unknown(name, rows, context.model()));
        if (level > MAX_LEVELS) {
            throw new KontorException(
                    Code.INVALID_EXPANSION,
                    "expand follows " + MAX_LEVELS + " references, and '" + name
                            + "' would be one more; read those rows with a second request");
        }
        var branch = branches.computeIfAbsent(
                prefix.given(),
                _ -> new Branch(
                        prefix.field(), context.rows(call, prefix.field().target()), new Expansion()));
        // Where every row is null, nothing more is expanded.
        if (prefix.rest() instanceof String rest && !branch.target.scope().isEmpty()) {
            branch.further.add(rest, branch.target, level + 1, context, call);
        }
    }

    private static KontorException unknown(String name, VisibleRows rows, Model model) {
        var known = ReferenceField.of(model, rows.noun()).stream()
                .map(ReferenceField::path)
                .toList();
        return new KontorException(
                Code.INVALID_EXPANSION,
                rows.noun().name() + " has no reference '" + name + "' to expand; "
                        + Nearest.hint(
                                name,
                                known,
                                known.isEmpty()
                                        ? "declare the field as a Ref"
                                        : "its references are " + String.join(", ", known)));
    }

    public boolean isEmpty() {
        return branches.isEmpty();
    }

    /** Adds the expansions to the description of a live read. */
    public LiveRead describe(LiveRead read) {
        return describe(read, "");
    }

    private LiveRead describe(LiveRead read, String above) {
        var whole = read;
        for (var branch : branches.entrySet()) {
            var name = above + branch.getKey();
            whole = branch.getValue()
                    .further
                    .describe(whole.and(name, branch.getValue().target.scope()), name + ".");
        }
        return whole;
    }

    /** Returns the rows with their expansions. Blocks. Refused (KON-1433) if those are too many or too large. */
    public List<Row> apply(List<Row> rows, Evaluation.Watch watch) {
        return isEmpty()
                ? rows
                : new Reading(watch).expand(this, rows).stream().map(Sized::row).toList();
    }

    /** The reads for one response. */
    private static final class Reading {
        private final Evaluation.Watch watch;
        private long bytesRead;

        Reading(Evaluation.Watch watch) {
            this.watch = watch;
        }

        List<Sized> expand(Expansion expansion, List<Row> rows) {
            if (expansion.isEmpty()) {
                return rows.stream().map(row -> new Sized(row, 0)).toList();
            }
            var members = rows.stream().map(_ -> Json.object()).toList();
            var added = new long[rows.size()];
            expansion.branches.forEach((name, branch) -> {
                var found = read(branch, rows);
                IntStream.range(0, rows.size())
                        .forEach(i -> members.get(i)
                                .set(name, branch.field.map(rows.get(i).state(), id -> {
                                    var one = found.get(id);
                                    if (one == null) {
                                        return NullNode.getInstance();
                                    }
                                    added[i] += size(one.row) + one.added;
                                    requireRoom(added[i]);
                                    return new POJONode(one.row);
                                })));
            });
            requireRoom(LongStream.of(added).sum());
            return IntStream.range(0, rows.size())
                    .mapToObj(i -> new Sized(rows.get(i).expandedBy(members.get(i)), added[i]))
                    .toList();
        }

        private Map<String, Sized> read(Branch branch, List<Row> referring) {
            if (branch.target.scope().isEmpty()) {
                return Map.of();
            }
            var ids = idsIn(referring, branch.field);
            watch.add(LiveRead.topicsOf(branch.target.scope(), ids));
            var rows = new ArrayList<Row>();
            branch.target.forEachOf(ids, found -> {
                rows.add(Row.of(found.id(), found.entity()));
                bytesRead += size(rows.getLast());
                requireRoom(bytesRead);
            });
            return expand(branch.further, rows).stream().collect(Collectors.toMap(one -> one.row.id(), one -> one));
        }
    }

    private static Set<String> idsIn(List<Row> rows, ReferenceField field) {
        var ids = new LinkedHashSet<String>();
        rows.forEach(row -> field.map(row.state(), id -> BooleanNode.valueOf(ids.add(id))));
        if (ids.size() > MAX_IDS) {
            throw new KontorException(
                    Code.TOO_MANY_REFERENCED,
                    "'" + field.path() + "' has " + ids.size() + " different ids in these rows, and up to " + MAX_IDS
                            + " are expanded; ask for fewer rows with limit");
        }
        return ids;
    }

    // A row's version and times take about a hundred bytes.
    private static long size(Row row) {
        return 100L + row.id().length() + Sizes.of(row.state());
    }

    private static void requireRoom(long bytes) {
        if (bytes > MAX_BYTES) {
            throw new KontorException(
                    Code.TOO_MANY_REFERENCED,
                    "the expanded rows take more than " + (MAX_BYTES >> 20)
                            + " MiB; ask for fewer rows with limit, or expand fewer fields");
        }
    }
}
