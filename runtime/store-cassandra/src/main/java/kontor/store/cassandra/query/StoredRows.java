package kontor.store.cassandra.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import kontor.kernel.backend.Columns;
import kontor.kernel.backend.Nouns;
import kontor.kernel.backend.Sink;
import kontor.kernel.model.Shape;
import kontor.kernel.where.Filter;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.entity.FieldColumn;
import kontor.store.cassandra.entity.NounTable;
import kontor.store.cassandra.entity.NounTables;
import org.jspecify.annotations.Nullable;

/** Reads a noun's rows by the store's own list of columns, without a record that describes them. */
public final class StoredRows {
    private StoredRows() {}

    public static CompletionStage<List<String>> nouns(Cql cql) {
        return NounTables.read(cql)
                .thenApply(columns -> columns.stream()
                        .map(NounTables.Column::noun)
                        .distinct()
                        .sorted()
                        .toList());
    }

    public static CompletionStage<Void> scan(
            Cql cql, String noun, @Nullable String after, Sink<String, JsonNode> sink) {
        return NounTables.read(cql).thenCompose(columns -> {
            var table = table(
                    noun,
                    columns.stream()
                            .filter(column -> column.noun().equals(noun))
                            .toList());
            return new NounQuery(cql, table, Filter.EVERY, table.all(), Long.MAX_VALUE)
                    .rows(
                            after,
                            sink.most(),
                            row -> sink.add(
                                    row.id(),
                                    Objects.requireNonNull(row.entity().state())));
        });
    }

    private static NounTable table(String noun, List<NounTables.Column> columns) {
        if (columns.isEmpty()) {
            throw new KontorException(Code.NOUN_NOT_IN_STORE, "the store has no noun '" + noun + "'");
        }
        var fields = columns.stream()
                .filter(column -> !column.field().isEmpty())
                .map(column -> new FieldColumn(
                        column.field(),
                        new Shape.Any(),
                        FieldColumn.Kind.valueOf(Columns.plainKind(column.kind())),
                        column.name(),
                        null,
                        true,
                        column.field(),
                        ""))
                .toList();
        return new NounTable(Nouns.bare(noun), noun, fields);
    }
}
