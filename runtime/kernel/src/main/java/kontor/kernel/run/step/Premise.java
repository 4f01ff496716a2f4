package kontor.kernel.run.step;

import kontor.kernel.entity.EntityCommand.Expect;

/**
 * What a write expects of a field whose new value does not come from the run's own read of the entity.
 *
 * @param step the step from which the value comes, or {@link EarlierValues#GIVEN}
 * @param origin completes a sentence such as "the field was changed after …"
 * @param isOutdated whether it is known already that the field was changed since
 */
record Premise(String field, Expect expected, int step, String origin, boolean isOutdated) {
    static Premise of(WriteTarget target, String field, int step, String origin, boolean isOutdated) {
        return new Premise(field, isOutdated ? target.unmet() : target.unchanged(field), step, origin, isOutdated);
    }
}
