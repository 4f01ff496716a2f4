package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.message.Message;
import kontor.kernel.model.RuleModel.Listens;
import kontor.kernel.personal.PersonalData;
import kontor.kernel.run.RunRecord;
import kontor.sdk.Policy;
import kontor.sdk.builtin.Email;
import kontor.sdk.words.Trigger;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The nouns, verbs and rules of a node's businesses, built by {@link ModelBuilder}. It is immutable except for
 * {@link #forward}. Look-ups accept the names of any release.
 */
public final class Model {
    private final Map<String, NounModel> nouns = new LinkedHashMap<>();
    private final Map<String, VerbModel> verbs = new LinkedHashMap<>();
    private final Map<String, RuleModel> rules;
    private volatile Map<String, List<RuleModel>> byType = Map.of();
    private volatile BooleanSupplier knowsSubscriptions = () -> true;
    private final Map<String, List<Trigger<?>>> triggers;
    private final List<Declared> businesses;
    private final Map<String, Policy> policies;
    private final List<RuleModel> wildcards;
    private final Deployment deployment;
    private final Lexicon lexicon;
    private final PersonalData personal;
    private final Set<String> awaited = new TreeSet<>();
    private final Set<String> cancelling = new HashSet<>();
    private final Map<String, List<String>> watched = new HashMap<>();

    private final Map<String, String> ruleAliases;
    private final Set<String> withoutUndo;
    private final RuleAnalysis analysis;
    private final TemplateUse.@Nullable Source overrides;

    /** By rule, the last result of {@link #dataOf}. Each run that sends an email asks for it. */
    private final Map<String, Mailing> mailings = new ConcurrentHashMap<>();

    private record Mailing(TemplateUse templates, DataUse use) {}

    /** A business with its edition. */
    record Declared(String name, Edition edition) {
        boolean isBuiltIn() {
            return name.equals("Kontor");
        }
    }

    Model(
            Map<String, NounModel> nouns,
            Map<String, VerbModel> verbs,
            Map<String, RuleModel> rules,
            Map<String, List<Trigger<?>>> triggers,
            List<Declared> businesses,
            Map<String, Policy> policies,
            Deployment deployment,
            Set<String> withoutUndo,
            RuleAnalysis analysis,
            TemplateUse.@Nullable Source overrides) {
        this.overrides = overrides;
        this.analysis = analysis;
        this.withoutUndo = withoutUndo;
        var lineage = deployment.lineage();
        this.deployment = deployment;
        nouns.forEach((name, noun) -> this.nouns.put(name, lineage.applyTo(noun)));
        verbs.forEach((name, verb) -> this.verbs.put(name, lineage.applyTo(verb)));
        this.rules = rules;
        this.triggers = triggers;
        this.businesses = businesses;
        this.policies = policies;
        this.wildcards = rules.values().stream()
                .filter(rule ->
                        rule.listens() instanceof Listens.ToAny && !rule.name().equals(Names.FORWARD_RULE))
                .toList();
        deployment.awaited().forEach(type -> awaited.addAll(lineage.spellings(type)));
        this.nouns.values().forEach(this::watch);
        rules.values().forEach(rule -> cancelling.addAll(rule.flow().openRuns().cancelledBy()));
        byType = listenersByType(verbs.keySet());
        this.ruleAliases =
                Lexicon.aliases(rules.keySet(), name -> lineage.part(name).names());
        this.lexicon =
                new Lexicon(this.nouns, this.verbs, name -> lineage.part(name).names(), lineage::spellings);
        this.personal = new PersonalData(lexicon);
    }

    private void watch(NounModel noun) {
        for (var field : noun.shape().fields()) {
            var type = written(noun.name(), field.name());
            if (awaited.contains(type)) {
                watched.computeIfAbsent(noun.name(), _ -> new ArrayList<>()).add(field.name());
                verbs.put(type, new VerbModel(type, VerbModel.Kind.EVENT, noun.shape(), "id", null, false));
            }
        }
    }

    /** Returns the type of the message that notifies waiting runs of a field's change. It starts no rule. */
    public static String written(String noun, String field) {
        return noun + "." + field + ".written";
    }

    /** Returns the model of the same code in a store that has seen other releases. */
    public Model in(Deployment other) {
        var all = new TreeSet<>(deployment.awaited());
        all.addAll(other.awaited());
        var waits = new HashMap<>(other.waits());
        waits.putAll(deployment.waits());
        var joined = new Deployment(
                other.release(),
                other.number(),
                other.lineage().then(lineage()),
                other.kept(),
                all,
                other.timeline(),
                waits,
                other.payloads());
        return new Model(nouns, verbs, rules, triggers, businesses, policies, joined, withoutUndo, analysis, overrides);
    }

    /** Returns a copy which knows that the rules with these fingerprints register no compensation. Internal. */
    public Model withoutUndoIn(Set<String> fingerprints) {
        return new Model(
                nouns, verbs, rules, triggers, businesses, policies, deployment, fingerprints, analysis, overrides);
    }

    /** Returns it without the schedules that compare the books with Stripe. */
    @ApiStatus.Internal
    public Model withoutReconciliation() {
        var kept = new LinkedHashMap<>(rules);
        return kept.values()
                        .removeIf(rule -> rule.name().startsWith(Names.RECONCILIATION_RULES)
                                && rule.listens() instanceof Listens.Ticks)
                ? new Model(
                        nouns,
                        verbs,
                        kept,
                        triggers,
                        businesses,
                        policies,
                        deployment,
                        withoutUndo,
                        analysis,
                        overrides)
                : this;
    }

    /** Returns a copy that knows the class files of its rules. */
    @ApiStatus.Internal
    public Model with(RuleAnalysis known) {
        return new Model(
                nouns, verbs, rules, triggers, businesses, policies, deployment, withoutUndo, known, overrides);
    }

    @ApiStatus.Internal
    public RuleAnalysis analysis() {
        return analysis;
    }

    /** Returns a copy that knows the node's folder of templates; null stands for no folder. */
    @ApiStatus.Internal
    public Model overriddenBy(TemplateUse.@Nullable Source folder) {
        return folder == null
                ? this
                : new Model(
                        nouns, verbs, rules, triggers, businesses, policies, deployment, withoutUndo, analysis, folder);
    }

    /** Reads templates as the node would at this moment. */
    @ApiStatus.Internal
    public TemplateUse templates(Collection<String> names) {
        return new TemplateUse(
                names,
                file -> overrides != null && overrides.text(file) instanceof String text
                        ? text
                        : analysis.template(file));
    }

    /** Returns the data that a rule uses, with its templates as they are at this moment. */
    @ApiStatus.Internal
    public DataUse dataOf(String rule) {
        var use = analysis.dataOf(rule);
        if (use.mailed().isEmpty()) {
            return use;
        }
        var known = mailings.get(rule);
        if (known == null || !known.templates.isCurrent()) {
            var templates = templates(use.templates());
            known = new Mailing(templates, use.with(templates));
            mailings.put(rule, known);
        }
        return known.use;
    }

    /** Whether the code that a run follows may register a compensation. Internal. */
    public boolean mayUndo(RunRecord run) {
        return !withoutUndo.contains(run.fingerprint());
    }

    /** Whether a rule of this code may register a compensation. */
    @ApiStatus.Internal
    public boolean mayUndo(RuleModel rule) {
        return !withoutUndo.contains(rule.fingerprint());
    }

    /** Returns the guarantees with which a run of a rule begins. */
    @ApiStatus.Internal
    public Guarantees guaranteesOf(RuleModel rule) {
        var own = rule.options().guarantees();
        return !own.movesTimeAfterWaits()
                        && (!rule.flow().openRuns().cancelledBy().isEmpty()
                                || analysis.mayReadTimeAfterWait(rule.name()))
                ? own.withTimeAfterWaits()
                : own;
    }

    /**
     * Returns the model of the same code as a retained release. It learns the names of the newest release but no later
     * defaults, because its runs must read their recorded steps as they did before.
     *
     * @param own the store's lineage when the release was deployed
     */
    public Model beside(String release, Lineage own, Model newest) {
        return in(new Deployment(
                        release,
                        newest.deployment.number(),
                        newest.lineage().withoutBackfills().then(own),
                        Map.of(),
                        Set.of()))
                .overriddenBy(newest.overrides);
    }

    public Deployment deployment() {
        return deployment;
    }

    /** Returns its nouns and verbs. Internal. */
    public Lexicon lexicon() {
        return lexicon;
    }

    /** Returns the locations of personal values. */
    public PersonalData personal() {
        return personal;
    }

    /** Returns the id of its release. */
    public String release() {
        return deployment.release();
    }

    public Lineage lineage() {
        return deployment.lineage();
    }

    /** Returns whether the code of any release waits for this type, which a write causes only on demand. */
    public boolean isAwaited(String type) {
        return awaited.contains(type);
    }

    /** Returns the types that this code of a run's rule may wait for. */
    @ApiStatus.Internal
    public Set<String> awaitedByNewest(RunRecord run) {
        return rule(run.rule()) instanceof RuleModel rule
                ? deployment.awaitedBy(Deployment.OWN, rule.name())
                : Set.of();
    }

    /** Returns the types that the code which a run follows may wait for, in the names of that release. */
    @ApiStatus.Internal
    public Set<String> awaitedByOwn(RunRecord run) {
        return keptRuleOf(run) instanceof RuleModel rule
                ? deployment.awaitedBy(releaseOf(run), rule.name())
                : awaitedByNewest(run);
    }

    /** Returns the fields of a noun on whose triggers any code waits. */
    public List<String> watched(String noun) {
        return watched.getOrDefault(noun, List.of());
    }

    /** Translates a message of any release into the names of this one. */
    public Message translate(Message message) {
        var verb = lineage().parts().isEmpty() ? null : verb(message.type());
        if (verb == null) {
            return message;
        }
        var data = Translation.value(verb.shape(), message.data());
        return message.as(verb.name(), verb.shape().type() == Email.Mail.class ? withAudience(data) : data);
    }

    // A mail names the field with its recipients' addresses in a text.
    private JsonNode withAudience(JsonNode mail) {
        var noun = noun(mail.at("/audience/noun").asText());
        if (noun == null) {
            return mail;
        }
        ObjectNode copy = mail.deepCopy();
        copy.withObjectProperty("audience")
                .put(
                        "address",
                        Translation.path(
                                noun.shape(), mail.at("/audience/address").asText()));
        return copy;
    }

    /** Returns the name that identifies a rule's turns and schedule in every release. */
    public String firstNameOf(String rule) {
        return lineage().parts().isEmpty() ? rule : lineage().part(rule).names().getFirst();
    }

    /**
     * Returns the rule that governs a run's turn, retries and answer: the current one, or else that of the run's own
     * release.
     */
    public @Nullable RuleModel ruleOf(RunRecord run) {
        var rule = rule(run.rule());
        return rule == null ? keptRuleOf(run) : rule;
    }

    /**
     * Returns a run's rule in its own release, without the code. Returns null if that release is this one, or is not
     * retained.
     */
    public @Nullable RuleModel keptRuleOf(RunRecord run) {
        return keptRule(releaseOf(run), run);
    }

    /**
     * Returns a run's own release. For a run that began before releases were retained, this is the oldest release with
     * its rule's fingerprint, or empty if there is none.
     */
    public String releaseOf(RunRecord run) {
        if (!run.release().id().isEmpty()) {
            return run.release().id();
        }
        return deployment.kept().keySet().stream()
                .filter(release -> keptRule(release, run) instanceof RuleModel rule
                        && rule.fingerprint().equals(run.fingerprint()))
                .findFirst()
                .orElse("");
    }

    private @Nullable RuleModel keptRule(String release, RunRecord run) {
        var kept = deployment.kept().getOrDefault(release, Map.of());
        return lineage().part(run.rule()).names().stream()
                .map(kept::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /**
     * Makes the rule that forwards events to subscriptions listen to exactly the types of these patterns. Subscriptions
     * change between deployments, and a type without a subscription must not cost a run.
     */
    public void forward(Collection<String> patterns) {
        var next = listenersByType(byType.keySet());
        var rule = rules.get(Names.FORWARD_RULE);
        if (rule != null) {
            for (var type : OfferedEvents.types(lexicon, patterns)) {
                var all = new ArrayList<>(listeners(type));
                all.add(rule);
                next.put(type, List.copyOf(all));
            }
        }
        byType = next;
    }

    /** Forwards every event while a condition is false, as when another node may have added a subscription. The rule asks later who wants it. */
    @ApiStatus.Internal
    public void forwardAllUnless(BooleanSupplier isCurrent) {
        knowsSubscriptions = isCurrent;
    }

    private List<RuleModel> withForwarding(String type, List<RuleModel> listening) {
        var rule = rules.get(Names.FORWARD_RULE);
        return rule == null || listening.contains(rule) || !OfferedEvents.isOffered(lexicon, type)
                ? listening
                : Stream.concat(listening.stream(), Stream.of(rule)).toList();
    }

    private Map<String, List<RuleModel>> listenersByType(Set<String> types) {
        var all = new HashMap<String, List<RuleModel>>();
        // Most types have no rule of their own, so only the few general rules are tested for them.
        var named = new HashSet<String>();
        var general = new ArrayList<RuleModel>();
        for (var rule : rules.values()) {
            if (rule.listens() instanceof Listens.To to) {
                named.add(to.type());
            } else if (rule.listens() instanceof Listens.ToAny) {
                general.add(rule);
            }
        }
        types.forEach(type -> all.put(type, listeners(type, named.contains(type) ? rules.values() : general)));
        return all;
    }

    private List<RuleModel> listeners(String type) {
        return listeners(type, rules.values());
    }

    private List<RuleModel> listeners(String type, Collection<RuleModel> among) {
        var verb = verbs.get(type);
        var hidden = verb == null ? type.equals(Names.WEBHOOK_SEEN) : WebhookRecords.isBookkeeping(verb);
        return among.stream()
                .filter(rule -> !rule.name().equals(Names.FORWARD_RULE))
                .filter(rule -> switch (rule.listens()) {
                    case Listens.To to -> to.type().equals(type);
                    case Listens.ToAny any -> any.noun() == null ? !hidden : type.startsWith(any.noun() + ".");
                    case Listens.Ticks _ -> false;
                })
                .toList();
    }

    /** Returns the rules that a message of this type starts, before their {@code when} is applied. */
    public List<RuleModel> rulesFor(String type) {
        boolean isCurrent = knowsSubscriptions.getAsBoolean();
        var known = byType.get(lexicon.currentName(type));
        var listening = known != null ? known : listeners(type);
        return isCurrent ? listening : withForwarding(type, listening);
    }

    /** Returns whether any rule listens to messages of this type, or is cancelled by them. */
    public boolean isHeard(String type) {
        return !rulesFor(type).isEmpty() || cancels(type);
    }

    /** Whether messages of this type cancel the runs of some rule. */
    @ApiStatus.Internal
    public boolean cancels(String type) {
        return !cancelling.isEmpty() && cancelling.contains(lexicon.currentName(type));
    }

    /** Whether the messages of this type get the stamps of their own shard, so that those of a subject are stamped in the order of the log. */
    @ApiStatus.Internal
    public boolean stampsInOrder(String type) {
        return verb(type) instanceof VerbModel verb
                && verb.external()
                && rulesFor(type).stream()
                        .allMatch(rule -> rule.flow().openRuns().areJoined());
    }

    /** Returns the rule that carries out a command or action, or null if none does. */
    public @Nullable RuleModel answering(String type) {
        for (var rule : rulesFor(type)) {
            if (rule.answers()) {
                return rule;
            }
        }
        return null;
    }

    public @Nullable NounModel noun(String name) {
        return lexicon.noun(name);
    }

    /** Returns the noun of a record class, or null if the class is not a noun. */
    public @Nullable NounModel noun(Class<?> record) {
        return lexicon.noun(record);
    }

    public @Nullable VerbModel verb(String name) {
        return lexicon.verb(name);
    }

    public @Nullable RuleModel rule(String name) {
        return rules.get(ruleAliases.getOrDefault(name, name));
    }

    public Collection<NounModel> nouns() {
        return nouns.values();
    }

    public Collection<VerbModel> verbs() {
        return verbs.values();
    }

    public Collection<RuleModel> rules() {
        return rules.values();
    }

    /** Returns the rules that listen to every message, or to every message of a noun. */
    public List<RuleModel> wildcards() {
        return wildcards;
    }

    /** Returns the triggers on a noun that rules listen to. */
    public List<Trigger<?>> triggers(String noun) {
        return triggers.getOrDefault(noun, List.of());
    }

    /** The names of the businesses, in the order they were loaded. */
    public List<String> businesses() {
        return businesses.stream().map(Declared::name).toList();
    }

    /** Returns the edition of what concerns a noun and no rule: that of its package, or else the oldest of the application's businesses. */
    @ApiStatus.Internal
    public Edition editionOf(NounModel noun) {
        return editionOf(noun.shape().type());
    }

    /** Like {@link #editionOf(NounModel)}, for any record. */
    @ApiStatus.Internal
    public Edition editionOf(Class<?> record) {
        var own = Edition.of(record);
        return own != Edition.FIRST
                ? own
                : businesses.stream()
                        .filter(business -> !business.isBuiltIn())
                        .map(Declared::edition)
                        .min(Comparator.naturalOrder())
                        .orElse(own);
    }

    /** Returns the policies as their authors wrote them, by name. */
    @ApiStatus.Internal
    public Map<String, Policy> policies() {
        return policies;
    }

    /** The rules of one business by name. */
    public Map<String, RuleModel> rulesOf(String business) {
        var found = new LinkedHashMap<String, RuleModel>();
        rules.forEach((name, rule) -> {
            if (rule.business().equals(business)) {
                found.put(name, rule);
            }
        });
        return found;
    }

    /** The names of all verbs. */
    public Set<String> types() {
        return verbs.keySet();
    }
}
