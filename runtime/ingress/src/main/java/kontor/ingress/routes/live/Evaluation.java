package kontor.ingress.routes.live;

import java.util.Set;
import kontor.ingress.http.Reply;

/** A read that a live query repeats. */
@FunctionalInterface
public interface Evaluation {
    Reply read(Watch watch);

    /** Takes the topics that depend on the data, such as those of referenced rows. They must come before their read, or a write could be missed. */
    @FunctionalInterface
    interface Watch {
        /** For a read that is not repeated. */
        Watch NONE = _ -> {};

        void add(Set<Integer> topics);
    }
}
