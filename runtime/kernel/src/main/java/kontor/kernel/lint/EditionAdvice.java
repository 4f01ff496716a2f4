package kontor.kernel.lint;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import kontor.kernel.lint.Hazards.Kind;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.RuleModel.Listens;
import kontor.sdk.Missed;
import kontor.sdk.Rule.Guarantee;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Words what the {@link Hazards} of a release's rules mean: as warnings, and as a list of what edition 2 would change. */
record EditionAdvice(Model model, List<RuleModel> rules, RuleFacts facts) {
    Stream<String> warnings() {
        return Stream.concat(
                rules.stream()
                        .flatMap(rule -> caveats(rule).stream()
                                .filter(caveat -> caveat.concerns(rule))
                                .map(Caveat::warning)),
                overtaking());
    }

    private List<Caveat> caveats(RuleModel rule) {
        var hazards = facts.hazards(rule);
        var caveats = new ArrayList<Caveat>();
        overwrite(rule, false).ifPresent(caveats::add);
        if (!facts.mayActOnOutdatedCheck(rule) && !rule.options().declined().has(Guarantee.NO_LOST_UPDATES)) {
            overwrite(rule, true).or(() -> unchecked(rule)).ifPresent(caveats::add);
        }
        if (isOvertakenInRetry(rule) && !facts.mayActOnOutdatedCheck(rule)) {
            hazards.lateSets().entrySet().stream()
                    .findFirst()
                    .ifPresent(
                            set -> caveats.add(
                                    caveat(
                                            Code.RETRY_MAY_OVERWRITE,
                                            rule,
                                            Guarantee.SUBJECT_ORDER,
                                            "calls outside and then sets " + set.getKey() + " (" + set.getValue()
                                                    + "). If the call fails, later messages pass the run, and its retry overwrites their newer value. Add .inOrder(), or use")));
        }
        hazards.places()
                .forEach((kind, place) ->
                        Optional.ofNullable(caveat(rule, kind, place)).ifPresent(caveats::add));
        return caveats;
    }

    private Optional<Caveat> overwrite(RuleModel rule, boolean afterEffect) {
        return facts.hazards(rule).overwrites().entrySet().stream()
                .filter(one -> (one.getValue().effect() != null) == afterEffect)
                .findFirst()
                .map(one -> afterEffect
                        ? lateWrite(rule, one.getKey(), one.getValue())
                        : lostUpdate(rule, one.getKey(), one.getValue()));
    }

    // A verb may carry a noun's record only to name its new values.
    private Optional<Caveat> unchecked(RuleModel rule) {
        var verb = model.verb(typeOf(rule));
        var given = verb != null && verb.external() && model.noun(verb.shape().type()) instanceof NounModel noun
                ? noun.name()
                : "";
        return facts.hazards(rule).unchecked().entrySet().stream()
                .filter(set -> !nounOf(set.getKey()).equals(given))
                .findFirst()
                .map(set -> new Caveat(
                        Code.SET_AFTER_EFFECT + " rule " + rule.name() + " sets " + set.getKey() + " (" + set.getValue()
                                + ") after it has taken that field from a message or a result. If others have changed it meanwhile, "
                                + (rule.has(Guarantee.NO_LOST_UPDATES)
                                        ? "the write is refused (" + Code.LOST_UPDATE + ")"
                                        : "their change is lost")
                                + ". Use db.modify(...), plus(...) or minus(...)",
                        null));
    }

    private static String nounOf(String word) {
        return word.split("\\.", 2)[0];
    }

    private static Caveat lostUpdate(RuleModel rule, String field, Hazards.Overwrite at) {
        return caveat(
                Code.READ_THEN_SET,
                rule,
                Guarantee.NO_LOST_UPDATES,
                "reads " + field + " (" + at.read() + ") and then sets it (" + at.write()
                        + "), which overwrites what others have written in between. Use db.modify(...), plus(...) or minus(...), or");
    }

    private static Caveat lateWrite(RuleModel rule, String field, Hazards.Overwrite at) {
        return new Caveat(
                Code.SET_AFTER_EFFECT + " rule " + rule.name() + " reads " + field + " (" + at.read()
                        + "), has an effect or waits (" + at.effect()
                        + "), and then sets it (" + at.write() + "). If others change it in between, "
                        + (rule.has(Guarantee.NO_LOST_UPDATES)
                                ? "the write is refused (" + Code.LOST_UPDATE + ")"
                                : "their change is lost")
                        + ". Read it again before the write, or use db.modify(...), or db.tryUpdate(...) with a condition on that field",
                null);
    }

    private static @Nullable Caveat caveat(RuleModel rule, Kind kind, String place) {
        return switch (kind) {
            case READS_TIME, EACH -> null;
            case EQUAL_WAITS ->
                new Caveat(
                        Code.EVENT_COUNTS_IN_EACH_BRANCH + " rule " + rule.name()
                                + " waits for the same event in each branch of all(...) (" + place
                                + "), so one event ends all these waits, in every edition. To count events, call next(...) in a loop; to let one event start all branches, wait before all(...)",
                        null);
            case WAITS ->
                !skipsTicks(rule)
                        ? null
                        : caveat(
                                Code.WAIT_SKIPS_TICKS,
                                rule,
                                Guarantee.TICKS_WHILE_WAITING,
                                "sleeps or waits (" + place
                                        + "), and its schedule skips the ticks that are due meanwhile. Add .overlap(), or use");
            case EFFECT_AFTER_EACH ->
                caveat(
                        Code.EFFECT_AFTER_FAILED_ROW,
                        rule,
                        Guarantee.EACH_THROWS,
                        "has an effect after each(...) (" + place
                                + "), which happens even if a row has failed. To stop before it, use");
            case EFFECT_AFTER_STOPPED_UNDO ->
                caveat(
                        Code.LATE_UNDO_OF_BRANCH,
                        rule,
                        Guarantee.AWAIT_STOPPED_BRANCHES,
                        "goes on while the branches that it has stopped (" + place
                                + ") still compensate, so their undo may overwrite its next write. To wait for them, use");
            case FIRST_OF_EVENTS ->
                caveat(
                        Code.LATER_EVENT_MAY_WIN,
                        rule,
                        Guarantee.EARLIEST_EVENT_WINS,
                        "waits for events in first(...) (" + place
                                + "). If several have already arrived, a later one may win. To let the earliest win, use");
        };
    }

    private static Caveat caveat(Code code, RuleModel rule, Guarantee remedy, String text) {
        return new Caveat(code + " rule " + rule.name() + " " + text + " " + choice(remedy), remedy);
    }

    private static String choice(Guarantee guarantee) {
        return "@KontorEdition(2) or .with(Rule.Guarantee." + guarantee + "); .without(...) says that this is intended";
    }

    private static boolean skipsTicks(RuleModel rule) {
        return rule.listens() instanceof Listens.Ticks ticks && !ticks.overlap() && ticks.missed() != Missed.ALL;
    }

    private static boolean takesTurns(RuleModel rule) {
        return !(rule.listens() instanceof Listens.Ticks) && !rule.hasOwnOrder();
    }

    // An entity is created and deleted once, so no later message of the same kind passes.
    private static boolean isOvertakenInRetry(RuleModel rule) {
        return takesTurns(rule)
                && !rule.keepsOrder()
                && !rule.flow().exclusive()
                && rule.options().retry().attempts() > 1
                && !typeOf(rule).matches(".*\\.(created|deleted)");
    }

    private static String typeOf(RuleModel rule) {
        return switch (rule.listens()) {
            case Listens.To to -> to.type();
            case Listens.ToAny any -> any.noun() + ".*";
            case Listens.Ticks _ -> "";
        };
    }

    private Stream<String> overtaking() {
        var byField = new TreeMap<String, List<RuleModel>>();
        for (var rule : rules) {
            if (takesTurns(rule) && !rule.options().declined().has(Guarantee.SUBJECT_ORDER)) {
                facts.hazards(rule)
                        .sets()
                        .keySet()
                        .forEach(field -> byField.computeIfAbsent(field, _ -> new ArrayList<>())
                                .add(rule));
            }
        }
        var byRules = new LinkedHashMap<List<String>, List<String>>();
        byField.forEach((field, setters) -> {
            var rivals = setters.stream()
                    .filter(one -> setters.stream().anyMatch(other -> mayOvertake(one, other)))
                    .map(RuleModel::name)
                    .toList();
            if (!rivals.isEmpty()) {
                byRules.computeIfAbsent(rivals, _ -> new ArrayList<>()).add(field);
            }
        });
        return byRules.entrySet().stream()
                .map(one -> Code.RULES_MAY_OVERTAKE + " the rules " + String.join(", ", one.getKey()) + " set "
                        + String.join(", ", one.getValue())
                        + " for different messages about a subject, and the later message may be handled first. To keep their order, use "
                        + choice(Guarantee.SUBJECT_ORDER));
    }

    // The sender of two commands waits for the first answer, and so keeps their order itself.
    private static boolean mayOvertake(RuleModel one, RuleModel other) {
        var type = typeOf(one);
        var otherType = typeOf(other);
        return one.business().equals(other.business())
                && !type.equals(otherType)
                && nounOf(type).equals(nounOf(otherType))
                && !(one.answers() && other.answers())
                && !(one.sharesTurns() && other.sharesTurns());
    }

    /** Returns how each guarantee that a rule lacks would change it, except those that its code does not meet. */
    Map<Guarantee, String> changes(RuleModel rule) {
        var changes = new EnumMap<Guarantee, String>(Guarantee.class);
        var hazards = facts.hazards(rule);
        if (takesTurns(rule)) {
            changes.put(
                    Guarantee.SUBJECT_ORDER,
                    "it takes turns with the business's other rules for its subject, and holds up later messages while it is retried or paused");
        }
        hazards.overwrites()
                .forEach((field, at) -> changes.merge(
                        Guarantee.NO_LOST_UPDATES,
                        "its write of " + field + " (" + at.write() + ") is "
                                + (at.effect() == null ? "computed again" : "refused")
                                + " if the field has changed since the read",
                        (known, next) -> known + "; " + next));
        hazards.places().forEach((kind, place) -> {
            switch (kind) {
                case READS_TIME ->
                    changes.put(
                            Guarantee.CURRENT_TIME,
                            "the time that it reads (" + place + ") is the present after a queue, a pause or a retry");
                case EACH ->
                    changes.put(
                            Guarantee.EACH_THROWS,
                            "each(...) (" + place
                                    + ") throws if a row has failed, which executes the undo(...)s of its parent");
                case EFFECT_AFTER_STOPPED_UNDO ->
                    changes.put(
                            Guarantee.AWAIT_STOPPED_BRANCHES,
                            "it waits until the branches that it has stopped (" + place + ") have compensated");
                case FIRST_OF_EVENTS ->
                    changes.put(Guarantee.EARLIEST_EVENT_WINS, "the earliest event wins in first(...) (" + place + ")");
                case WAITS -> {
                    if (rule.listens() instanceof Listens.Ticks ticks && !ticks.overlap()) {
                        changes.put(
                                Guarantee.TICKS_WHILE_WAITING,
                                "the next tick starts while a run sleeps or waits (" + place + ")");
                    }
                }
                case EFFECT_AFTER_EACH, EQUAL_WAITS -> {
                    // The first is a case of EACH, and no edition changes the second.
                }
            }
        });
        for (var mistake : facts.mistakes(rule)) {
            if (mistake.remedy() == Guarantee.KEEP_REJECTED_EVENTS) {
                changes.put(
                        Guarantee.KEEP_REJECTED_EVENTS,
                        "an event that a predicate rejects stays available to its later waits");
            } else if (mistake.remedy() == Guarantee.UNDO_BRANCHES) {
                changes.put(
                        Guarantee.UNDO_BRANCHES,
                        "its completed branches are compensated together with it; remove any undo of its own that reverses them");
            }
        }
        changes.keySet().removeIf(rule::hasChosen);
        return changes;
    }
}
