package kontor.ingress.routes.support;

import java.util.Optional;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.BuiltIns;
import kontor.ingress.routes.references.ReferenceField;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.VerbModel;
import kontor.sdk.MailAddress;

/** A subject is an id without a noun, and the order 42 has nothing to do with the customer 42. */
record Namesakes(ApiContext context, RelatedRows related) {
    /** Whether a message of this type is about another entity, although its subject is one of the related ids. */
    boolean isOne(String type, String subject) {
        var verb = context.model().verb(type);
        if (verb == null || MailAddress.isOne(subject)) {
            return false;
        }
        if (BuiltIns.has(verb) && "account".equals(verb.subject())) {
            return !related.hasAccount(subject);
        }
        return nounOfSubject(verb)
                .filter(noun -> !related.includes(noun.name(), subject)
                        && context.entity(noun, subject).exists())
                .isPresent();
    }

    private Optional<NounModel> nounOfSubject(VerbModel verb) {
        return ReferenceField.of(context.model(), verb.shape()).stream()
                .filter(field -> field.path().equals(verb.subject()))
                .map(ReferenceField::target)
                .findFirst()
                .or(() -> Optional.ofNullable(context.model().noun(verb.name().split("\\.", -1)[0]))
                        .filter(verb::isAboutEntityOf));
    }
}
