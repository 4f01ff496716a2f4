package kontor.ingress.routes.live;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The listeners of each topic. Thread-safe. */
final class TopicIndex {
    private final Map<Integer, Set<Runnable>> byTopic = new ConcurrentHashMap<>();

    void announce(Set<Integer> topics) {
        topics.forEach(topic -> byTopic.getOrDefault(topic, Set.of()).forEach(Runnable::run));
    }

    /** The topics of one listener. One thread at a time may change them. */
    final class Listening {
        private final Runnable listener;
        private final Set<Integer> own = new HashSet<>();

        Listening(Runnable listener) {
            this.listener = listener;
        }

        void add(Set<Integer> topics) {
            for (var topic : topics) {
                if (own.add(topic)) {
                    byTopic.compute(topic, (_, known) -> {
                        var listeners = known == null ? ConcurrentHashMap.<Runnable>newKeySet(1) : known;
                        listeners.add(listener);
                        return listeners;
                    });
                }
            }
        }

        void retain(Set<Integer> topics) {
            own.stream()
                    .filter(topic -> !topics.contains(topic))
                    .forEach(topic -> byTopic.computeIfPresent(
                            topic,
                            (_, listeners) -> listeners.remove(listener) && listeners.isEmpty() ? null : listeners));
            own.retainAll(topics);
        }
    }
}
