package kontor.kernel.provision;

import java.util.Collection;
import kontor.kernel.model.Nearest;

/** The kinds of things that a business's code names and a node's configuration must have. */
public enum Configured {
    SETTING("setting", "kontor.settings.%s = …"),
    SECRET("secret", "kontor.secrets.%s { file = \"…\" } or { variable = \"…\" }"),
    DATA_SOURCE("data source", "kontor.sql.%s { url = \"jdbc:…\" }");

    private final String word;
    private final String example;

    Configured(String word, String example) {
        this.word = word;
        this.example = example;
    }

    /** Says that a name is not among the known ones, and how to configure it. */
    public String missing(String name, Collection<String> known) {
        return "there is no " + word + " '" + name + "'; "
                + Nearest.hint(name, known, "configure it as " + example.replace("%s", name));
    }
}
