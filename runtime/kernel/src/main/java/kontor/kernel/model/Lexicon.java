package kontor.kernel.model;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The nouns and verbs of a model, which it finds by their names in any release. Internal. */
public final class Lexicon {
    private final Map<String, NounModel> nouns;
    private final Map<String, VerbModel> verbs;
    private final Function<String, List<String>> names;
    private final Map<Class<?>, NounModel> byRecord = new HashMap<>();
    private final Map<String, String> nounAliases;
    private final Map<String, String> typeAliases;

    /**
     * Takes nouns and verbs by their current names.
     *
     * @param names returns all names that a noun has had
     * @param spellings returns all names that a message type has had
     */
    Lexicon(
            Map<String, NounModel> nouns,
            Map<String, VerbModel> verbs,
            Function<String, List<String>> names,
            Function<String, List<String>> spellings) {
        this.nouns = nouns;
        this.verbs = verbs;
        this.names = names;
        nouns.values().forEach(noun -> byRecord.put(noun.noun().type(), noun));
        this.nounAliases = aliases(nouns.keySet(), names);
        this.typeAliases = aliases(verbs.keySet(), spellings);
    }

    /** Maps each name that something has in other releases to its name in this one. */
    static Map<String, String> aliases(Set<String> present, Function<String, List<String>> names) {
        var aliases = new HashMap<String, String>();
        present.forEach(name -> names.apply(name).forEach(other -> aliases.put(other, name)));
        aliases.keySet().removeAll(present);
        return aliases;
    }

    public @Nullable NounModel noun(String name) {
        return nouns.get(nounAliases.getOrDefault(name, name));
    }

    /** Returns the noun of a record class, or null if the class is not a noun. */
    public @Nullable NounModel noun(Class<?> record) {
        return byRecord.get(record);
    }

    public @Nullable VerbModel verb(String type) {
        return verbs.get(currentName(type));
    }

    /** Returns a message type's name in this release. */
    public String currentName(String type) {
        return typeAliases.getOrDefault(type, type);
    }

    /** Returns all names that a noun has had, even one that has only verbs. */
    List<String> namesOf(String noun) {
        return names.apply(noun);
    }

    public Collection<NounModel> nouns() {
        return nouns.values();
    }

    public Collection<VerbModel> verbs() {
        return verbs.values();
    }

    Set<String> types() {
        return verbs.keySet();
    }
}
