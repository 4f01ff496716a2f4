package kontor.node.simulation.lives;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import kontor.node.simulation.Draw;

/** The ways in which an {@link Author} changes a program. */
enum Edit {
    NOTHING(true),
    APPEND_STEP(true),
    APPEND_ID(true),
    CAPTURE_MORE(true),
    CAPTURE_FEWER(true),
    ADD_UNREAD_FIELD(true),
    ADD_FIELD_WITH_DEFAULT(true),
    ADD_FIELD_WITH_MIGRATION(true),
    REMOVE_UNREAD_FIELD(true),
    RENAME_FIELD(true),
    WIDEN_FIELD(true),
    REWORD(false),
    INSERT_STEP(false),
    REORDER_STEPS(false),
    REORDER_ITEMS(false),
    PREPEND_ID(false),
    APPEND_WAIT(false),
    ADD_FIELD(false),
    REMOVE_FIELD(false);

    /** Whether runs should move, wherever they sleep. A few cannot, because their code copies the whole record. */
    final boolean isHarmless;

    Edit(boolean isHarmless) {
        this.isHarmless = isHarmless;
    }

    /** Returns the edits that one release may make to one program, shuffled. A reworded text keeps runs on their old code. */
    static List<List<Edit>> deck(RandomGenerator random) {
        var deck = new ArrayList<>(List.of(
                List.of(REWORD, ADD_FIELD),
                List.of(Draw.oneOf(random, REWORD, RENAME_FIELD, WIDEN_FIELD), ADD_FIELD_WITH_MIGRATION),
                List.of(REWORD, Draw.oneOf(random, ADD_FIELD_WITH_DEFAULT, RENAME_FIELD, REMOVE_UNREAD_FIELD)),
                List.of(REWORD, REMOVE_FIELD),
                List.of(REWORD, WIDEN_FIELD),
                List.of(REMOVE_FIELD, ADD_FIELD),
                List.of(
                        Draw.oneOf(random, REORDER_ITEMS, PREPEND_ID),
                        Draw.oneOf(random, CAPTURE_MORE, CAPTURE_FEWER))));
        Stream.of(values()).map(List::of).forEach(deck::add);
        Collections.shuffle(deck, random);
        return deck;
    }
}
