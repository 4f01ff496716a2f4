package kontor.testkit;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;

/** One event of a story. */
sealed interface StoryEvent {
    /** An entity that exists beforehand. */
    record Given(Noun<?> noun, Object entity) implements StoryEvent {}

    /** An entity that was stored without the fields that migrations fill. */
    record Unmigrated(Noun<?> noun, Object entity) implements StoryEvent {}

    /** A message comes from outside. */
    record When(Verb<?> verb, Object payload) implements StoryEvent {}

    /** A caller sends a message under the policies. */
    record WhenAs(Caller caller, Verb<?> verb, Object payload) implements StoryEvent {}

    /** Messages come from outside at once. */
    record WhenAll(Verb<?> verb, List<?> payloads) implements StoryEvent {}

    /** A message comes from outside, with a payload computed from the world at that moment. */
    record WhenSeeing(Verb<?> verb, Function<Rehearsed, ?> payload) implements StoryEvent {}

    /** Customers act at Stripe. */
    record Paying(Consumer<TestCustomers> action) implements StoryEvent {}

    /** Time passes. */
    record After(Duration duration) implements StoryEvent {}

    /** Time passes until an instant. */
    record Until(Instant time) implements StoryEvent {}
}
