package kontor.ingress.routes;

import java.util.List;
import kontor.kernel.file.FileIds;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.policy.Grants;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.where.Filter;
import kontor.sdk.words.Condition.Operator;

/** The files that the visible rows of a noun hold at present, in their visible fields. */
record HeldFiles(VisibleRows rows) {
    private static final int PAGE = 500;

    boolean include(String file) {
        return rows.noun().fields().stream().filter(Grants::holdsFiles).anyMatch(field -> isIn(field, file));
    }

    private boolean isIn(FieldShape field, String file) {
        var where = candidates(field, file);
        String cursor = null;
        do {
            var page = rows.rows(where, List.of(), PAGE, cursor);
            if (page.items().stream().anyMatch(row -> holds(row, file))) {
                return true;
            }
            cursor = page.cursor();
        } while (cursor != null);
        return false;
    }

    // No condition reaches into the records of a list, so those rows are searched here.
    private static Filter candidates(FieldShape field, String file) {
        return switch (field.shape()) {
            case Shape.Text _ -> new Filter.Compare(field.name(), Operator.EQ, Json.of(file));
            case Shape.ListOf(Shape.Text _) -> new Filter.Compare(field.name(), Operator.CONTAINS, Json.of(file));
            default -> new Filter.Compare(field.name(), Operator.EXISTS, Json.of(true));
        };
    }

    private boolean holds(EntityRow row, String file) {
        return FileIds.declared(rows.noun().shape(), Json.of(row.entity().state()))
                .containsValue(file);
    }
}
