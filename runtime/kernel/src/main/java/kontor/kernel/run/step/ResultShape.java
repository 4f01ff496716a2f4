package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;
import kontor.kernel.model.Migrations;
import kontor.kernel.model.Model;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shapes;
import kontor.kernel.model.Translation;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** Applies the annotations of a step's result class, which another release may have recorded in another form. */
public final class ResultShape {
    private final Shape shape;

    public ResultShape(Class<?> type) {
        this.shape = of(type);
    }

    private static Shape of(Class<?> type) {
        if (type.isArray()) {
            return new Shape.ListOf(of(type.getComponentType()));
        }
        try {
            return type.isRecord() ? Shapes.struct(type) : Shapes.of(type);
        } catch (KontorException e) {
            // A record that could be no payload, as one that contains itself, is plain JSON.
            return new Shape.Any();
        }
    }

    Shape shape() {
        return shape;
    }

    /** Returns a recorded result in today's names, with today's defaults and migrations. */
    JsonNode translated(JsonNode value, Model code) {
        return Translation.value(
                code.lineage().parts().isEmpty() ? shape : Migrations.within(shape, code::noun), value);
    }

    /** Returns the path of a required component that a result was recorded without; null if there is none. */
    @Nullable
    String lacking(JsonNode value) {
        return lacking(shape, value).findFirst().orElse(null);
    }

    // A component that was recorded as null is not lacking: the body has returned it so.
    private static Stream<String> lacking(Shape shape, JsonNode value) {
        return switch (shape) {
            case Shape.Struct struct
            when value.isObject() -> struct.fields().stream().flatMap(field -> lacking(field, value));
            case Shape.ListOf(var element) -> value.valueStream().flatMap(one -> lacking(element, one));
            case Shape.MapOf(var element) -> value.valueStream().flatMap(one -> lacking(element, one));
            default -> Stream.empty();
        };
    }

    private static Stream<String> lacking(Shape.FieldShape field, JsonNode record) {
        if (!record.has(field.name())) {
            return field.required() ? Stream.of(field.name()) : Stream.empty();
        }
        return lacking(field.shape(), record.get(field.name())).map(path -> field.name() + "." + path);
    }
}
