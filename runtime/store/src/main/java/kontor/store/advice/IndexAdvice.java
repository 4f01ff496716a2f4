package kontor.store.advice;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filter.Compare;
import kontor.sdk.words.Sort;
import kontor.store.sql.TableIndex;
import org.jspecify.annotations.Nullable;

/** Finds the indexes that a query lacks, and its parts that no index can serve. The text has none of the query's values. */
final class IndexAdvice {
    /** With more combinations of alternatives than this, further alternatives are ignored. */
    private static final int MAX_BRANCHES = 16;

    /** An index has at most four fields. */
    private static final int MAX_EQUALITIES = 3;

    private final NounModel noun;
    private final Indexing indexing;
    private final List<String> order = new ArrayList<>();
    private final Set<String> obstacles = new TreeSet<>();

    private IndexAdvice(NounModel noun, Indexing indexing) {
        this.noun = noun;
        this.indexing = indexing;
    }

    /** Returns what the author can do, or null if the query has the indexes that it needs. */
    static @Nullable String of(NounModel noun, Indexing indexing, Filter where, List<Sort<?>> sorts) {
        var advice = new IndexAdvice(noun, indexing);
        sorts.stream().limit(1).forEach(advice::sortBy);
        var branches = advice.branches(where, true).stream()
                .filter(branch -> !advice.namesRows(branch))
                .toList();
        return branches.isEmpty()
                ? null
                : advice.text(branches.stream()
                        .flatMap(advice::missing)
                        .distinct()
                        .sorted()
                        .toList());
    }

    private @Nullable String text(List<String> missing) {
        var sentences = new ArrayList<String>();
        if (!missing.isEmpty()) {
            sentences.add(
                    noun.shape().isBuiltIn()
                            ? "A built-in noun cannot be given an index; add a condition on an indexed field, such as createdAt"
                            : "Add " + String.join(" and ", missing));
        }
        if (!obstacles.isEmpty()) {
            sentences.add("No index can help with " + String.join(", ", obstacles)
                    + (missing.isEmpty()
                            ? "; narrow the query by an indexed field, or keep what it looks for in a field of its own"
                            : ""));
        }
        return sentences.isEmpty() ? null : String.join(". ", sentences);
    }

    private void sortBy(Sort<?> sort) {
        if (!indexing.isSorted() || indexable(sort.field()) == null) {
            obstacles.add("the sort by " + QueryForm.field(noun, sort.field()));
        } else if (!sort.field().equals("id")) {
            order.add(sort.field());
        }
    }

    /** Returns the alternatives of a filter or of its negation, each as its comparisons that an index can serve. */
    private List<Set<Use>> branches(Filter filter, boolean holds) {
        return switch (filter) {
            case Compare compare when use(compare, holds) instanceof Use use -> List.of(Set.of(use));
            case Filter.Not(var not) when indexing.isSorted() -> branches(not, !holds);
            case Filter.Any(var any) -> holds ? anyOf(any, true) : allOf(any, false);
            case Filter.All(var all) -> holds ? allOf(all, true) : anyOf(all, false);
            case Compare _, Filter.Not _ -> {
                obstacles.addAll(QueryForm.conditions(noun, filter));
                yield List.of(Set.of());
            }
        };
    }

    // One alternative that needs every row makes the others' indexes useless.
    private List<Set<Use>> anyOf(List<Filter> filters, boolean holds) {
        var all = filters.stream()
                .flatMap(one -> branches(one, holds).stream())
                .distinct()
                .toList();
        return all.contains(Set.<Use>of()) ? List.of(Set.of()) : all;
    }

    private List<Set<Use>> allOf(List<Filter> filters, boolean holds) {
        return filters.stream().map(one -> branches(one, holds)).reduce(List.of(Set.of()), IndexAdvice::both);
    }

    private static List<Set<Use>> both(List<Set<Use>> first, List<Set<Use>> second) {
        if (first.size() * second.size() > MAX_BRANCHES) {
            return first;
        }
        var branches = new ArrayList<Set<Use>>();
        for (var one : first) {
            for (var other : second) {
                branches.add(new LinkedHashSet<>(one));
                branches.getLast().addAll(other);
            }
        }
        return branches;
    }

    private enum Lookup {
        VALUE,
        ABSENCE,
        RANGE
    }

    private record Use(String field, Lookup lookup) {}

    private @Nullable Use use(Compare compare, boolean holds) {
        var shape = indexable(compare.field());
        var value = compare.value();
        var equality = value.isNull() ? Lookup.ABSENCE : Lookup.VALUE;
        var lookup = switch (compare.operator()) {
            case EQ, IN -> holds ? equality : Lookup.RANGE;
            case NE, NIN -> holds ? Lookup.RANGE : equality;
            case EXISTS -> value.booleanValue() == holds ? Lookup.RANGE : Lookup.ABSENCE;
            case GT, GTE, LT, LTE, STARTS_WITH -> Lookup.RANGE;
            case CONTAINS, MATCHES -> null;
        };
        return shape == null || lookup == null || !indexing.serves(shape, compare)
                ? null
                : new Use(compare.field(), lookup);
    }

    /** Returns the shape of a field, if it can have an index. */
    private @Nullable Shape indexable(String path) {
        var field = path.equals("version") ? null : noun.field(path);
        return field == null
                ? null
                : switch (field.shape()) {
                    case Shape.ListOf _, Shape.MapOf _, Shape.Struct _, Shape.Any _ -> null;
                    default -> field.shape();
                };
    }

    private boolean namesRows(Set<Use> branch) {
        return branch.stream()
                .anyMatch(use -> use.lookup == Lookup.VALUE
                        && (use.field.equals("id")
                                || (indexing.isSorted()
                                        && Objects.requireNonNull(noun.field(use.field))
                                                .unique())));
    }

    // An index serves the equalities on its first fields, and a range or the order of the next one.
    private Stream<String> missing(Set<Use> branch) {
        var equal = fields(branch, use -> use.lookup != Lookup.RANGE).stream()
                .limit(MAX_EQUALITIES)
                .toList();
        var next = Stream.concat(fields(branch, use -> use.lookup == Lookup.RANGE).stream(), order.stream())
                .filter(field -> !equal.contains(field))
                .toList();
        if (!indexing.isSorted()) {
            return Stream.concat(equal.stream(), next.stream())
                    .filter(field -> !Objects.requireNonNull(noun.field(field)).indexed()
                            && noun.indexedBy().stream().noneMatch(index -> index.contains(field)))
                    .map(field -> annotation(List.of(field)));
        }
        var wanted = next.isEmpty()
                ? Stream.of(equal)
                : next.stream()
                        .map(field ->
                                Stream.concat(equal.stream(), Stream.of(field)).toList());
        return wanted.filter(fields -> !fields.isEmpty() && indexes().noneMatch(index -> serves(index, branch, fields)))
                .limit(1)
                .map(this::annotation);
    }

    private static List<String> fields(Set<Use> branch, Predicate<Use> test) {
        return branch.stream()
                .filter(test)
                .map(Use::field)
                .filter(field -> !field.equals("id"))
                .distinct()
                .toList();
    }

    private static boolean serves(List<String> index, Set<Use> branch, List<String> wanted) {
        var equal = fields(branch, use -> use.lookup != Lookup.RANGE);
        long fixed = index.stream().takeWhile(equal::contains).count();
        return fixed > MAX_EQUALITIES
                || index.stream().limit(fixed + 1).toList().containsAll(wanted);
    }

    private Stream<List<String>> indexes() {
        return TableIndex.of(noun, _ -> true).stream().map(TableIndex::declared);
    }

    private String annotation(List<String> fields) {
        return fields.size() == 1
                ? "@Indexed to " + noun.name() + "." + fields.getFirst()
                : "@IndexedBy({\"" + String.join("\", \"", fields) + "\"}) to " + noun.name();
    }
}
