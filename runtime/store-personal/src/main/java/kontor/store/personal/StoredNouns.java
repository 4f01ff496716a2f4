package kontor.store.personal;

import java.util.List;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.personal.Layout;

/** Nouns as the underlying store sees them: a personal field holds text, and is neither indexed, unique nor searchable there. */
public final class StoredNouns {
    private StoredNouns() {}

    /** Returns the stored form of a model's nouns. Nouns without personal data are unchanged. */
    public static List<NounModel> of(Model model) {
        return model.nouns().stream().map(noun -> of(model, noun)).toList();
    }

    static NounModel of(Model model, NounModel noun) {
        var layout = model.personal().ofNoun(noun.name());
        if (layout == null) {
            return noun;
        }
        var keepsVectors = !PersonalVectors.areSealed(noun, layout);
        var fields = noun.shape().fields().stream()
                .map(field -> field(field, layout, keepsVectors))
                .toList();
        var shape = new Shape.Struct(noun.shape().type(), fields, noun.shape().open());
        return new NounModel(noun.name(), noun.noun(), shape, noun.fact(), noun.business(), noun.names());
    }

    private static FieldShape field(FieldShape field, Layout layout, boolean keepsVectors) {
        var isPlain = !layout.covers(field.name());
        return new FieldShape(
                field.name(),
                isPlain ? field.shape() : shape(field.shape()),
                field.required(),
                isPlain && field.indexed(),
                field.secret(),
                keepsVectors && field.searchable(),
                isPlain && field.unique(),
                field.least(),
                field.evolution(),
                isPlain ? field.form() : null);
    }

    // The column must also hold the values from before the field was personal.
    private static Shape shape(Shape shape) {
        return switch (shape) {
            case Shape.Text _, Shape.Choice _ -> new Shape.Text();
            case Shape.ListOf _, Shape.MapOf _, Shape.Struct _ -> shape;
            default -> new Shape.Any();
        };
    }
}
