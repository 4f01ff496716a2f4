package kontor.ingress.routes.support;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.BuiltIns;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.where.Matching;
import kontor.sdk.MailAddress;
import org.jspecify.annotations.Nullable;

/** Decides under which names the built-in nouns know an entity. They have an account or an address, and no reference. */
final class Accounts {
    private Accounts() {}

    /** Whether {@code account} is the customer of this noun's rows, also in a vocabulary without such a noun. */
    static boolean areIn(NounModel noun) {
        return isProvided(noun) && noun.shape().field("account") != null;
    }

    /** Whether Kontor declares the noun, so that an author cannot change it. */
    static boolean isProvided(NounModel noun) {
        return BuiltIns.has(noun) || isOfSubscriptions(noun.shape());
    }

    static boolean isOfSubscriptions(Shape.Struct record) {
        return record.type().getPackageName().equals("kontor.subscriptions");
    }

    /** Whether the name of a field says that it holds the mail address of its own entity. */
    static boolean isAddress(FieldShape field) {
        return field.shape() instanceof Shape.Text && field.name().matches("(?i)e?mail(Address)?");
    }

    /** Returns the mail addresses of a row, each as it is written and in lower case. */
    static List<String> addresses(NounModel noun, EntityRow row) {
        if (isProvided(noun)) {
            return List.of();
        }
        var values = noun.fields().stream()
                .filter(field -> field.unique() || isAddress(field))
                .map(field -> Matching.at(row.entity().state(), field.name()).asText());
        return Stream.concat(Stream.of(row.id()), values)
                .flatMap(Accounts::spellings)
                .distinct()
                .toList();
    }

    /** Returns a mail address as it is written and in lower case; nothing for another text. */
    static Stream<String> spellings(String text) {
        return MailAddress.isOne(text) ? Stream.of(text, MailAddress.key(text)) : Stream.empty();
    }

    /** Returns the noun whose ids are accounts by its name, if the vocabulary has one. */
    static @Nullable NounModel noun(Model model) {
        return model.noun("Account") instanceof NounModel account ? account : model.noun("Customer");
    }

    /** Whether the entities of a noun are people or companies, whose ids may be accounts. */
    static boolean isParty(Model model, NounModel noun) {
        return !isProvided(noun)
                && (Set.of("Account", "Customer").contains(noun.name())
                        || model.personal().persons().contains(noun.name())
                        || noun.fields().stream().anyMatch(Accounts::isAddress));
    }

    /** Whether the id of a party may as well mean another: the invoices of the customer 42 are not those of the supplier 42. */
    static boolean isAmbiguous(ApiContext context, NounModel noun, String id) {
        var model = context.model();
        return !noun.equals(noun(model))
                && !MailAddress.isOne(id)
                && model.nouns().stream()
                        .filter(other -> !other.name().equals(noun.name()) && isParty(model, other))
                        .anyMatch(other -> context.entity(other, id).exists());
    }
}
