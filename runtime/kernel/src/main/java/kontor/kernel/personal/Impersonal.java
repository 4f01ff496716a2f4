package kontor.kernel.personal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.builtin.ApiKey;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.WebhookDelivery;
import kontor.sdk.builtin.WebhookSubscription;
import org.jspecify.annotations.Nullable;

/** Internal: the parts of nouns that may be shown to readers who get neither personal values nor secrets. */
public final class Impersonal {
    /** A URL may have a token, and a partner's answer may quote anything. */
    private static final Map<Class<?>, Set<String>> SECRETS = Map.of(
            ApiKey.class, Set.of("hash"),
            CheckoutLink.class, Set.of("url", "token", "page", "progress"),
            WebhookSubscription.class, Set.of("url", "reason"),
            WebhookDelivery.class, Set.of("error"));

    private Impersonal() {}

    /** Returns the nouns of a model without those fields, also in nested records. */
    public static List<NounModel> nounsOf(Model model) {
        return model.nouns().stream()
                .map(noun -> new NounModel(
                        noun.name(),
                        noun.noun(),
                        struct(noun.shape(), model.personal().ofNoun(noun.name())),
                        noun.fact(),
                        noun.business(),
                        noun.names()))
                .toList();
    }

    private static Shape.Struct struct(Shape.Struct struct, @Nullable Layout layout) {
        var fields = new ArrayList<FieldShape>();
        for (var field : struct.fields()) {
            var member = layout == null ? null : layout.member(field.name());
            if (!isSecret(struct, field) && (member == null || member.parts() != null)) {
                fields.add(field.with(shape(field.shape(), member == null ? null : member.parts()), field.evolution()));
            }
        }
        return new Shape.Struct(struct.type(), fields, struct.open());
    }

    // The texts that rules compose are left out even where nothing is marked: a mail may have a link that signs in.
    private static boolean isSecret(Shape.Struct struct, FieldShape field) {
        return field.secret()
                || SECRETS.getOrDefault(struct.type(), Set.of()).contains(field.name())
                || LayoutReader.COPIES.getOrDefault(struct.type(), Set.of()).contains(field.name());
    }

    private static Shape shape(Shape shape, @Nullable Layout layout) {
        return switch (shape) {
            case Shape.Struct struct -> struct(struct, layout);
            case Shape.ListOf(var element) -> new Shape.ListOf(shape(element, layout));
            case Shape.MapOf(var value) -> new Shape.MapOf(shape(value, layout));
            default -> shape;
        };
    }
}
