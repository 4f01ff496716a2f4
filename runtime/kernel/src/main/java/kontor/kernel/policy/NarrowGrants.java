package kontor.kernel.policy;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.spi.PolicyClause.Access;
import kontor.sdk.spi.PolicyClause.Bound;
import kontor.sdk.spi.PolicyClause.Option;
import kontor.sdk.spi.PolicyClause.Reach;
import kontor.sdk.spi.PolicyClause.SubjectCheck;

/**
 * Gives a grant the narrower meaning wherever {@link WideDefaults} finds that its author has chosen neither.
 *
 * @param all the grants of the release, as they were written
 */
record NarrowGrants(WideDefaults defaults, List<Grant> all) {
    Stream<Grant> of(Grant grant) {
        return switch (grant) {
            case Grant.Rows rows -> withoutChanges(withoutHistory(rows));
            case Grant.Sends sends -> aboutOwn(sends);
        };
    }

    private Grant.Rows withoutHistory(Grant.Rows rows) {
        if (defaults.history(rows).findAny().isEmpty()) {
            return rows;
        }
        var options = EnumSet.of(Option.WITHOUT_HISTORY);
        options.addAll(rows.options());
        return rows.withOptions(options);
    }

    private static Stream<Grant> withoutChanges(Grant.Rows rows) {
        boolean isFact = WideDefaults.changedFacts(rows).findAny().isPresent();
        if (!isFact && WideDefaults.movableEnd(rows).findAny().isEmpty()) {
            return Stream.of(rows);
        }
        var grants = new ArrayList<Grant>(List.of(rows.withAccess(Access.READS)));
        if (isFact && rows.creates()) {
            grants.add(rows.withAccess(Access.CREATES));
        } else if (!isFact) {
            var fields = rows.noun().fields().stream()
                    .map(FieldShape::name)
                    .filter(rows::covers)
                    .collect(Collectors.toCollection(TreeSet::new));
            rows.bounds().stream()
                    .filter(Bound::isEnd)
                    .forEach(end -> fields.remove(end.field().split("\\.", 2)[0]));
            grants.add(rows.withOnly(fields));
        }
        return grants.stream();
    }

    /** Leaves a grant as it is if its policy does not say which rows are the caller's own. */
    private Stream<Grant> aboutOwn(Grant.Sends sends) {
        var about = new TreeMap<>(sends.about());
        about.replaceAll((component, one) ->
                defaults.about(sends, component).findAny().isPresent() && hasOwner(sends, one.noun())
                        ? new Grant.About(one.noun(), Reach.OWN)
                        : one);
        var chosen =
                new Grant.Sends(sends.policy(), sends.role(), sends.verb(), sends.claimed(), about, sends.subject());
        var subject = sends.verb().subject();
        var noun = sends.subjectNoun(defaults.model());
        if (subject == null
                || noun == null
                || defaults.subject(chosen).findAny().isEmpty()
                || !hasOwner(sends, noun)) {
            return Stream.of(chosen);
        }
        var own = new TreeMap<>(about);
        own.put(subject, new Grant.About(noun, Reach.OWN));
        return Stream.of(
                new Grant.Sends(sends.policy(), sends.role(), sends.verb(), sends.claimed(), own, sends.subject()),
                new Grant.Sends(
                        sends.policy(), sends.role(), sends.verb(), sends.claimed(), about, SubjectCheck.NEW_ID));
    }

    private boolean hasOwner(Grant.Sends sends, NounModel noun) {
        return sends.owners(all, new Grant.About(noun, Reach.OWN)) == 1;
    }
}
