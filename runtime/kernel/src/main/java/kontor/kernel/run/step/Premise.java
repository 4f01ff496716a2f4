package kontor.kernel.run.step;

/**
 * The source of a field's new value, if that is not the run's own read of the entity.
 *
 * @param step the step from which the value comes, or {@link EarlierValues#GIVEN}
 * @param origin completes the sentence "the field was changed after …"
 * @param isChanged false if the field already has the newer total, although nobody has changed it
 */
record Premise(String field, int step, String origin, boolean isChanged) {}
