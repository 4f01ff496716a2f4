package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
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

    /** A client writes an entity, as through {@code /db}. */
    sealed interface Write extends StoryEvent {
        Noun<?> noun();

        String id();
    }

    /** A client creates an entity. */
    record Create(Noun<?> noun, String id, JsonNode state) implements Write {}

    /** A client changes fields of an entity. */
    record Update(Noun<?> noun, String id, JsonNode changes) implements Write {}

    /** A client deletes an entity. */
    record Delete(Noun<?> noun, String id) implements Write {}

    /** Customers act at Stripe. */
    record Paying(Consumer<TestCustomers> action) implements StoryEvent {}

    /** Time passes. */
    record After(Duration duration) implements StoryEvent {}

    /** Time passes while the node is down. */
    record Outage(Duration duration) implements StoryEvent {}

    /** Time passes until an instant. */
    record Until(Instant time) implements StoryEvent {}
}
