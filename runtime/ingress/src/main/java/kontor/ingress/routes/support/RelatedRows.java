package kontor.ingress.routes.support;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.ingress.http.Call;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.BuiltIns;
import kontor.ingress.routes.references.ReferenceField;
import kontor.kernel.model.NamedNouns;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import kontor.sdk.KontorException;
import kontor.sdk.MailAddress;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The newest rows that belong to one entity, as far as a caller may read them: those that refer to it, those that have it as their account
 * or recipient, and the refunds and disputes of those payments. A field without an index is named in a note, and is not read.
 */
public final class RelatedRows {
    /** The default limit on the rows of one field. */
    static final int MOST_ROWS = 10;

    private static final Source MAILS = new Source("Delivery", "to");

    private final ApiContext context;
    private final Call call;
    private final NounModel noun;
    private final EntityRow entity;
    private final int limit;
    private final Gaps gaps = new Gaps();
    private final List<Group> groups = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Set<String> accounts = new LinkedHashSet<>();
    private final Set<String> addresses = new LinkedHashSet<>();
    private @Nullable Lookup encryptedMails;
    private AddressHistory history;

    /** The rows of a noun with one of some values in a field; {@code more} if there are older ones. */
    record Group(NounModel noun, String field, Set<String> values, List<EntityRow> rows, boolean more) {}

    private record Source(String noun, String field) {}

    private RelatedRows(ApiContext context, Call call, NounModel noun, EntityRow entity, int limit) {
        this.context = context;
        this.call = call;
        this.noun = noun;
        this.entity = entity;
        this.limit = limit;
        this.history = new AddressHistory(entity, List.of());
    }

    /** Reads up to {@code limit} for each field. Refused with KON-1404 if the caller can see no such entity; a deleted one still has its rows. */
    public static RelatedRows of(ApiContext context, Call call, NounModel noun, String id, int limit) {
        var state = context.rows(call, noun).entity(id);
        if (state.version() == 0) {
            throw new KontorException(Code.NOT_FOUND, "there is no " + noun.name() + " '" + id + "'");
        }
        var related = new RelatedRows(context, call, noun, new EntityRow(id, state), limit);
        related.readAll();
        return related;
    }

    private void readAll() {
        // The address of a deleted entity may have passed to another.
        if (entity.entity().exists()) {
            history = AddressHistory.of(new Lookup(context, context.rows(call, noun)), entity);
            addresses.addAll(Accounts.addresses(noun, entity));
            addresses.addAll(history.kept());
        }
        var wanted = references();
        var accountNoun = Accounts.noun(context.model());
        accounts.addAll(ownAccount());
        // A customer is billed through the accounts that refer to it, so these are read first.
        if (accountNoun != null
                && accountNoun.name().equals("Account")
                && noun.name().equals("Customer")) {
            List.copyOf(wanted.keySet()).stream()
                    .filter(source -> source.noun.equals(accountNoun.name()))
                    .forEach(source -> read(source, Objects.requireNonNull(wanted.remove(source))));
            rowsOf(accountNoun.name()).forEach(row -> {
                accounts.add(row.id());
                addresses.addAll(Accounts.addresses(accountNoun, row));
            });
        }
        accounts.addAll(addresses);
        addBuiltIn(wanted);
        wanted.forEach(this::read);
        readOutcomes();
    }

    /** Adds what a page shows and a forecast does not need: the mails without an index, and the notes on all rows. */
    void completeForPage(SendSteps sends) {
        readEncryptedMails(sends);
        noteOtherHolders();
    }

    /** Invoices and mails know only an address, not who had it. */
    private void noteOtherHolders() {
        if (!addresses.isEmpty() && call.rights().seesRows("Invoice")) {
            notes.add(
                    "An invoice or a payment whose account spells the address with other capital letters is not listed.");
        }
        if (history.hasLostOne(Accounts.addresses(noun, entity))) {
            notes.add("An earlier address of this entity now belongs to another. The invoices and mails under that"
                    + " address are on the page of its present holder.");
        }
        groups.stream()
                .filter(group -> group.field.equals("account") || group.field.equals(MAILS.field))
                .flatMap(group -> group.rows.stream()
                        .filter(row -> Objects.requireNonNull(row.entity().createdAt())
                                .isBefore(history.since(valueOf(group, row))))
                        .map(row -> valueOf(group, row)))
                .filter(address -> addresses.contains(address) && !address.equals(entity.id()))
                .distinct()
                .forEach(address -> notes.add("Some rows under " + address + " are older than this entity's use of"
                        + " that address, and may belong to an earlier holder."));
    }

    private static String valueOf(Group group, EntityRow row) {
        return Matching.at(row.entity().state(), group.field).asText();
    }

    private Map<Source, Set<String>> references() {
        var wanted = new LinkedHashMap<Source, Set<String>>();
        for (var other : BuiltIns.nouns(context.model())) {
            if (call.rights().seesRows(other.name())) {
                noteNumericKeys(other);
            }
            ReferenceField.of(context.model(), other).stream()
                    .filter(field -> field.target().name().equals(noun.name()))
                    // A customer in these is an id at Stripe.
                    .filter(field ->
                            !(Accounts.isProvided(other) && field.path().contains(".")))
                    .filter(_ -> !(BuiltIns.has(other) && other.name().equals("StripeCustomer")))
                    .forEach(field -> add(wanted, other.name(), field.path(), List.of(entity.id())));
        }
        return wanted;
    }

    private void noteNumericKeys(NounModel other) {
        other.fields().stream()
                .filter(field ->
                        field.shape() instanceof Shape.Whole && field.name().endsWith("Id"))
                .filter(field -> NamedNouns.of(field, context.model().nouns())
                        .filter(named -> named.name().equals(noun.name()))
                        .isPresent())
                .forEach(field -> notes.add(other.name() + "." + field.name()
                        + " was not searched: it is a number, and ids are texts; make it a Ref<" + noun.name() + ">."));
    }

    private List<String> ownAccount() {
        if (!Accounts.isParty(context.model(), noun)) {
            return List.of();
        }
        if (Accounts.isAmbiguous(context, noun, entity.id())) {
            notes.add(
                    "Invoices and payments are not looked up by this id, because it may also mean an entity of another noun.");
            return List.of();
        }
        return List.of(entity.id());
    }

    private void addBuiltIn(Map<Source, Set<String>> wanted) {
        context.model().nouns().stream()
                .filter(Accounts::areIn)
                .forEach(one -> add(wanted, one.name(), "account", accounts));
        add(wanted, "StripeCustomer", "id", accounts);
        add(wanted, "Delivery", "to", addresses);
        add(
                wanted,
                "Task",
                "about",
                noun.names().stream().map(name -> name + "/" + entity.id()).toList());
        if (noun.name().equals("Invoice")) {
            add(wanted, "Invoice", "corrects", List.of(entity.id()));
        } else if (noun.name().equals("Payment")) {
            add(wanted, "Refund", "order", List.of(entity.id()));
        }
    }

    // The order of a refund is the id of its payment. An order's own refunds have been read already.
    private void readOutcomes() {
        var payments = rowsOf("Payment").map(EntityRow::id).collect(Collectors.toCollection(LinkedHashSet::new));
        if (noun.name().equals("Invoice")) {
            payments.add(entity.id());
        }
        if (payments.isEmpty()) {
            return;
        }
        if (rowsOf("Refund").findAny().isEmpty()) {
            read(new Source("Refund", "order"), payments);
        }
        read(new Source("PaymentDispute", "payment"), payments);
        if (call.rights().seesRows("Refund")
                && groups.stream()
                        .anyMatch(group -> group.more && group.noun.name().equals("Payment"))) {
            notes.add("The refunds and disputes of older payments are on the pages of those payments.");
        }
    }

    private static void add(Map<Source, Set<String>> wanted, String noun, String field, Collection<String> values) {
        if (!values.isEmpty()) {
            wanted.computeIfAbsent(new Source(noun, field), _ -> new LinkedHashSet<>())
                    .addAll(values);
        }
    }

    private void read(Source source, Set<String> values) {
        var other = context.model().noun(source.noun);
        if (other == null || !call.rights().seesRows(other.name())) {
            return;
        }
        var lookup = new Lookup(context, context.rows(call, other));
        if (Filters.shape(lookup.rows().noun(), source.field.split("\\.", -1)[0]) == null) {
            return;
        }
        var obstacle = lookup.obstacle(source.field);
        if (obstacle == null) {
            var page = lookup.newest(source.field, values, limit + 1);
            keep(other, source.field, values, page.items(), page.cursor() != null);
        } else if (source.equals(MAILS)) {
            encryptedMails = lookup;
        } else {
            var field = source.noun + "." + source.field;
            notes.add(field + " was not searched: " + obstacle + ".");
            if (hasWork(other)) {
                gaps.add("The work for the rows of " + field + " is left out, because that field was not searched.");
            }
        }
    }

    /** Adds the mails if their recipients have no index. They are found through all other rows. */
    private void readEncryptedMails(SendSteps sends) {
        if (encryptedMails instanceof Lookup lookup) {
            keep(lookup.rows().noun(), MAILS.field, addresses, new EncryptedMails(lookup, this, sends).read(), false);
        }
    }

    private void keep(NounModel other, String field, Set<String> values, List<EntityRow> rows, boolean hasCursor) {
        var kept = rows.stream().limit(limit).toList();
        var more = hasCursor || rows.size() > limit;
        if (!kept.isEmpty()) {
            groups.add(new Group(other, field, values, kept, more));
        }
        if (more && hasWork(other)) {
            gaps.addOfLimit("Only the work for the newest " + kept.size() + " rows of " + other.name() + "." + field
                    + " is included.");
        }
    }

    // Nothing more happens to a fact, and the runs of a mail only send it.
    private static boolean hasWork(NounModel other) {
        return !other.fact() && !other.name().equals(MAILS.noun);
    }

    private Stream<EntityRow> rowsOf(String other) {
        return groups.stream().filter(group -> group.noun.name().equals(other)).flatMap(group -> group.rows.stream());
    }

    EntityRow entity() {
        return entity;
    }

    List<Group> groups() {
        return groups;
    }

    List<String> notes() {
        return notes;
    }

    void note(String text) {
        notes.add(text);
    }

    int limit() {
        return limit;
    }

    Gaps gaps() {
        return gaps;
    }

    /** Says why there may be work about other ids than the {@link #subjects}. */
    public List<String> missingWork() {
        return gaps.reasons();
    }

    boolean hasAddress(String address) {
        return addresses.contains(MailAddress.key(address));
    }

    /** Whether a message is a mail to one of the entity's addresses. */
    boolean isRecipientOf(String type, JsonNode data) {
        return type.equals("Email.send") && hasAddress(data.path("to").asText());
    }

    boolean hasAccount(String account) {
        return accounts.contains(account);
    }

    /** Whether an entity is this one or among its rows. */
    boolean includes(String other, String id) {
        return (other.equals(noun.name()) && id.equals(entity.id()))
                || rowsOf(other).anyMatch(row -> row.id().equals(id));
    }

    /** Returns the subjects of the work that concerns the entity: its id, its addresses and the ids of its rows. */
    public Set<String> subjects() {
        var subjects = new LinkedHashSet<String>();
        subjects.add(entity.id());
        subjects.addAll(addresses);
        groups.stream()
                .filter(group -> hasWork(group.noun))
                .forEach(group -> group.rows.forEach(row -> subjects.add(row.id())));
        return subjects;
    }
}
