package kontor.ingress.routes.references;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.ingress.http.Call;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.VisibleRows;
import kontor.ingress.routes.live.Evaluation;
import kontor.ingress.routes.live.LiveRead;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Translation;
import kontor.kernel.where.ChangeTopics;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Condition.Operator;
import org.jspecify.annotations.Nullable;

/**
 * A caller's condition, which may name the fields of referenced rows. Each read replaces those comparisons by the ids of the rows that
 * meet them. A hidden field is null, and so is every field of a missing or hidden row.
 */
public final class RowCondition {
    /** For all references together. It is the longest list that a store compares. */
    private static final int MAX_IDS = 10_000;

    private static final int MAX_READS = 16;

    private final VisibleRows rows;
    private final Filter asked;
    private final Map<String, Foreign> foreign;

    /** A field of a referenced row. */
    private record Foreign(String reference, VisibleRows target, String field, Shape shape) {}

    private RowCondition(VisibleRows rows, Filter asked, Map<String, Foreign> foreign) {
        this.rows = rows;
        this.asked = asked;
        this.foreign = foreign;
    }

    /** Parses the parameter {@code where}; without it, every row matches. */
    public static RowCondition of(ApiContext context, Call call, VisibleRows rows) {
        return of(context, call, rows, call.query().json("where"));
    }

    /** Parses a condition. Refused with KON-1430. */
    public static RowCondition of(ApiContext context, Call call, VisibleRows rows, @Nullable JsonNode where) {
        var foreign = new TreeMap<String, Foreign>();
        var asked = where == null
                ? Filter.EVERY
                : Filters.parse(where, rows.noun(), (name, pointer) -> {
                    var found = foreign.computeIfAbsent(
                            name,
                            _ -> ReferenceField.startOf(name, context.model(), rows.noun())
                                    .filter(prefix -> prefix.rest() != null)
                                    .map(prefix -> follow(
                                            prefix,
                                            context.rows(call, prefix.field().target()),
                                            context.model(),
                                            pointer))
                                    .orElse(null));
                    return found == null ? null : found.shape;
                });
        return new RowCondition(rows, asked, foreign);
    }

    private static Foreign follow(ReferenceField.Prefix prefix, VisibleRows target, Model model, String pointer) {
        var field = Objects.requireNonNull(prefix.rest());
        var noun = target.noun();
        String problem;
        if (prefix.field().lists() > 0) {
            problem = "'" + prefix.given()
                    + "' holds several references, and a condition follows a single one; keep the value in a field of the row itself";
        } else if (target.scope().isEmpty()) {
            problem = "this caller may not read the rows that '" + prefix.given()
                    + "' refers to; add reads(...) for them to its policy";
        } else if (Filters.shape(noun, field) instanceof Shape shape) {
            return new Foreign(prefix.field().path(), target, Translation.path(noun.shape(), field), shape);
        } else if (ReferenceField.startOf(field, model, noun).isPresent()) {
            problem = "a condition follows one reference, and '" + field
                    + "' is behind a second; read the ids of those rows first, and compare them with $in";
        } else {
            problem = Filters.unknownField(noun, field);
        }
        throw Refusal.at(Code.WHERE_MISFIT, pointer, problem);
    }

    /** Describes a live read of the matching rows; {@code options} are whatever else its result depends on. */
    public LiveRead describe(Object options) {
        var read = LiveRead.ofRows(rows.scope(), asked, options);
        for (var one : foreign.values()) {
            read = read.and("where " + one.reference, one.target.scope());
        }
        return read;
    }

    /** Returns the filter for the present state of the referenced rows. Blocks. Refused (KON-1433) if it would list too many. */
    public Filter resolve(Evaluation.Watch watch) {
        return foreign.isEmpty() ? asked : new Resolution(watch).of(asked);
    }

    /** Returns the reference through which all fields of a filter go; empty if there is no such one. */
    private String soleReference(Filter filter) {
        var references = filter.fields()
                .map(field -> foreign.get(field) instanceof Foreign one ? one.reference : "")
                .distinct()
                .toList();
        return references.size() == 1 ? references.getFirst() : "";
    }

    private Foreign foreign(String field) {
        return Objects.requireNonNull(foreign.get(field));
    }

    /** The reads for one filter. */
    private final class Resolution {
        private final Evaluation.Watch watch;
        private int idsLeft = MAX_IDS;
        private int reads;

        Resolution(Evaluation.Watch watch) {
            this.watch = watch;
        }

        Filter of(Filter filter) {
            if (!soleReference(filter).isEmpty()) {
                return byIds(filter);
            }
            return switch (filter) {
                case Filter.Compare own -> own;
                case Filter.All(var all) -> combined(all, Filter.All::new);
                case Filter.Any(var any) -> combined(any, Filter.Any::new);
                case Filter.Not(var not) -> new Filter.Not(of(not));
            };
        }

        // Together, the comparisons of one reference take one read, and may match far fewer rows than each alone.
        private Filter combined(List<Filter> parts, Function<List<Filter>, Filter> combination) {
            var groups = parts.stream()
                    .collect(
                            Collectors.groupingBy(RowCondition.this::soleReference, TreeMap::new, Collectors.toList()));
            return combination.apply(groups.entrySet().stream()
                    .flatMap(group -> group.getKey().isEmpty()
                            ? group.getValue().stream()
                            : Stream.of(combination.apply(group.getValue())))
                    .map(this::of)
                    .toList());
        }

        // Missing rows cannot be listed, so a filter that matches them lists the rows that it does not match.
        private Filter byIds(Filter filter) {
            var through = foreign(filter.fields().findFirst().orElseThrow());
            var matchesMissing = Matching.holdsForNull(filter);
            var ofTarget = filter.replacing(
                    one -> new Filter.Compare(foreign(one.field()).field, one.operator(), one.value()));
            var ids = ids(through, matchesMissing ? new Filter.Not(ofTarget) : ofTarget);
            return new Filter.Compare(through.reference, matchesMissing ? Operator.NIN : Operator.IN, Json.of(ids));
        }

        private List<String> ids(Foreign through, Filter where) {
            if (++reads > MAX_READS) {
                throw new KontorException(
                        Code.TOO_MANY_REFERENCED,
                        "the condition follows references in more than " + MAX_READS
                                + " places; put the comparisons of one reference next to each other, or use $in");
            }
            var scope = through.target.scope();
            watch.add(ChangeTopics.ofQuery(scope.stored(), scope.restrictAsShown(where)));
            var ids = through.target.ids(where, idsLeft + 1);
            idsLeft -= ids.size();
            if (idsLeft < 0) {
                throw new KontorException(
                        Code.TOO_MANY_REFERENCED,
                        "the condition through '" + through.reference + "' depends on more than " + MAX_IDS
                                + " referenced rows; add a narrower condition on '" + through.reference + "', or copy '"
                                + through.field + "' into an @Indexed field of "
                                + rows.noun().name());
            }
            return ids;
        }
    }
}
