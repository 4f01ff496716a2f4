package kontor.ingress.routes.entities;

import com.fasterxml.jackson.databind.node.ObjectNode;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.model.Fit;
import kontor.kernel.model.NounModel;
import kontor.kernel.personal.Layout;
import kontor.kernel.personal.PersonalData;
import kontor.kernel.personal.Persons;
import org.jspecify.annotations.Nullable;

/** Recognises the exported row of an erased person: it has all their fields, and each is empty, also those that are required. */
final class ErasedRows {
    private ErasedRows() {}

    /** Returns the state of such a row in normal form; null for any other row. */
    static @Nullable ObjectNode state(ApiContext context, NounModel noun, ObjectNode row) {
        var model = context.model();
        var layout = model.personal().ofNoun(noun.name());
        if (layout == null || PersonalData.holdsCopies(noun)) {
            return null;
        }
        var fit = Fit.whole(row, noun.shape(), "");
        if (fit.fits()
                || fit.isCutShort()
                || !noun.fields().stream().allMatch(field -> !layout.covers(field.name()) || row.has(field.name()))) {
            return null;
        }
        var withValues = layout.persons(row);
        boolean isErased = fit.problems().stream().allMatch(problem -> {
            var person = problem.detail().startsWith("missing")
                    ? layout.personOf(problem.pointer().split("/", -1)[1], row)
                    : null;
            return person != null && !withValues.contains(person);
        });
        return isErased && !namesLivingPerson(context, layout, row) ? (ObjectNode) fit.value() : null;
    }

    /** A row that belongs to someone who has not been erased simply lacks its values. */
    private static boolean namesLivingPerson(ApiContext context, Layout layout, ObjectNode row) {
        for (var noun : context.model().nouns()) {
            var own = context.model().personal().ofNoun(noun.name());
            for (var id : layout.holders(noun, row)) {
                var state = context.entity(noun, id).state();
                if (own != null && state != null && own.persons(state).contains(Persons.of(noun, id))) {
                    return true;
                }
            }
        }
        return false;
    }
}
