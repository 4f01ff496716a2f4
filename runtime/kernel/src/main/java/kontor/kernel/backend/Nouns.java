package kontor.kernel.backend;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Noun;

/**
 * The tables of the nouns in use, by each name that a noun has had.
 *
 * @param <T> a backend's table
 */
public class Nouns<T> {
    private final Function<T, NounModel> nounOf;
    private final Map<String, T> byName = new ConcurrentHashMap<>();
    private volatile List<T> current = List.of();

    public Nouns(Function<T, NounModel> nounOf) {
        this.nounOf = nounOf;
    }

    /** Returns a noun that has only an id, for a table whose record is not known. */
    public static NounModel bare(String noun) {
        var shape = new Shape.Struct(Object.class, List.of(FieldShape.plain("id", new Shape.Text(), true)), true);
        return new NounModel(noun, new Noun<>(noun, Object.class), shape, false, "");
    }

    /** Switches to these tables. Earlier names stay resolvable for the writes in progress. */
    public final void use(Collection<T> tables) {
        tables.forEach(table -> nounOf.apply(table).names().forEach(name -> byName.put(name, table)));
        current = tables.stream()
                .sorted(Comparator.comparing(table -> nounOf.apply(table).name()))
                .toList();
    }

    /** Returns a noun's table. Refused with KON-3404 if there is no such noun. */
    public final T get(String noun) {
        var table = byName.get(noun);
        if (table == null) {
            throw new KontorException(
                    Code.NOUN_NOT_IN_STORE,
                    "the store has no noun '" + noun + "'; it was opened with " + byName.keySet());
        }
        return table;
    }

    /** Returns the table of this version of a noun. Refused if another is in use: its columns would get the wrong values. */
    public final T get(NounModel noun) {
        var table = get(noun.name());
        if (!nounOf.apply(table).equals(noun)) {
            throw new KontorException(
                    Code.STORE_FAILED,
                    "a release changed " + noun.name() + " while its rows were rebuilt; rebuild them again");
        }
        return table;
    }

    /** Returns the tables in the order of their nouns' names. */
    public final List<T> inOrder() {
        return current;
    }

    NounModel model(String noun) {
        return nounOf.apply(get(noun));
    }

    List<NounModel> models() {
        return current.stream().map(nounOf).toList();
    }
}
