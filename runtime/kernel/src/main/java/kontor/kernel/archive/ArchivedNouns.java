package kontor.kernel.archive;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kontor.kernel.backend.Columns;
import kontor.kernel.backend.Nouns;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * The nouns with which a target keeps the tables of a source. A table keeps its stored name. Nouns and fields that no release declares any
 * more get untyped columns, which a release that declares them again replaces and fills from the histories.
 */
final class ArchivedNouns {
    /** A backfill gives a column a suffix, so that no declared field takes it for its own. */
    private static final Shape.Evolution UNDECLARED = new Shape.Evolution(List.of(), null, Json.of(null));

    private final Supplier<Collection<NounModel>> declared;
    private final Consumer<Collection<NounModel>> adopt;
    private final Map<String, Item.Table> tables = new TreeMap<>();
    private final Map<String, NounModel> nouns = new HashMap<>();

    ArchivedNouns(Supplier<Collection<NounModel>> declared, Consumer<Collection<NounModel>> adopt) {
        this.declared = declared;
        this.adopt = adopt;
    }

    /** Gives the target these tables too, and those of all declared nouns. */
    void add(List<Item.Table> more) {
        more.forEach(table -> tables.put(table.noun(), table));
        var models = new TreeMap<String, NounModel>();
        for (var noun : declared.get()) {
            var name = Columns.key(noun.names(), noun.name(), tables.keySet());
            // Another of its names has a table if the noun was renamed first and got its @Was later.
            var names = noun.names().stream()
                    .filter(one -> one.equals(name) || !tables.containsKey(one))
                    .toList();
            models.put(name, new NounModel(name, noun.noun(), noun.shape(), noun.fact(), noun.business(), names));
        }
        tables.forEach((name, table) ->
                models.put(name, withFields(models.getOrDefault(name, Nouns.bare(name)), table)));
        adopt.accept(List.copyOf(models.values()));
        nouns.putAll(models);
    }

    NounModel get(String noun) {
        var model = nouns.get(noun);
        if (model == null) {
            throw new KontorException(Code.NOUN_NOT_IN_STORE, "an item of '" + noun + "' came before its table");
        }
        return model;
    }

    private static NounModel withFields(NounModel noun, Item.Table table) {
        var fields = new ArrayList<>(noun.shape().fields());
        table.fields().stream()
                .filter(field -> noun.shape().field(field) == null)
                .forEach(field -> fields.add(
                        new FieldShape(field, new Shape.Any(), false, false, false, false, false, null, UNDECLARED)));
        var shape = new Shape.Struct(noun.shape().type(), fields, noun.shape().open());
        return new NounModel(noun.name(), noun.noun(), shape, noun.fact(), noun.business(), noun.names());
    }
}
