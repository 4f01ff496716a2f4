package kontor.kernel.lint;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kontor.kernel.message.Ids;
import kontor.kernel.model.DataUse;
import kontor.kernel.model.Migrations;
import kontor.sdk.Migration;
import org.jspecify.annotations.Nullable;

/** Finds the components that a migration reads, and the fingerprint of its function. */
final class MigrationScan {
    private MigrationScan() {}

    static Migrations.Scanned of(Migration migration, ClassIndex classes) {
        var body = RuleCode.body(migration.function());
        var record = DataUse.nameOf(migration.field().noun().type());
        var owner = body == null ? DataUse.nameOf(migration.function().getClass()) : body.owner();
        var uses = new UseIndex(classes);
        var methods = new OwnCalls(classes, uses, List.of(record, owner))
                .from(
                        body == null
                                ? classes.methods(owner, "run").stream()
                                        .map(Method::key)
                                        .toList()
                                : List.of(body));
        var instructions = methods.stream()
                .map(Method::key)
                .map(key -> Fingerprint.of(new ReachableCode(classes::type, key.owner(), key.name(), key.descriptor())))
                .collect(Collectors.joining());
        var used = new TreeSet<>(Set.of(owner));
        uses.withInitialisers(methods).forEach(method -> uses.of(method).forEach(use -> used.add(ownerOf(use))));
        return new Migrations.Scanned(
                body == null || methods.isEmpty() ? null : reads(record, methods, classes, uses),
                Ids.hash(instructions, uses.constantsOf(methods), classes.hashOfLibraries(used)));
    }

    private static String ownerOf(Use use) {
        return switch (use) {
            case Use.Call call -> call.target().owner();
            case Use.Lambda lambda -> ownerOf(lambda.call());
            case Use.Read read -> read.field().owner();
        };
    }

    /** Returns null if the record reaches code that cannot be followed. */
    private static @Nullable Set<String> reads(String record, List<Method> methods, ClassIndex classes, UseIndex uses) {
        var flow = new RecordFlow(classes, new Wires(List.of()), type -> type);
        var reads = new TreeSet<String>();
        for (var method : methods) {
            flow.read(method);
            for (var use : uses.of(method)) {
                if (use instanceof Use.Read(var field, var isStatic, var _)
                        && !isStatic
                        && field.owner().equals(record)) {
                    reads.add(field.name());
                }
            }
        }
        return flow.whole.contains(record) ? null : reads;
    }
}
