package kontor.kernel.lint;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import kontor.kernel.model.DataUse;
import kontor.sdk.Migration;
import org.jspecify.annotations.Nullable;

/** Finds the components that a migration reads. */
final class MigrationScan {
    private MigrationScan() {}

    /** Returns null if the record reaches code that cannot be followed. */
    static @Nullable Set<String> reads(Migration migration, ClassIndex classes) {
        var body = RuleCode.body(migration.function());
        var record = DataUse.nameOf(migration.field().noun().type());
        if (body == null || classes.ownMethod(body) == null) {
            return null;
        }
        var uses = new UseIndex(classes);
        var flow = new RecordFlow(classes, new Wires(List.of()), type -> type);
        var reads = new TreeSet<String>();
        for (var method : new OwnCalls(classes, uses, List.of(record, body.owner())).from(List.of(body))) {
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
