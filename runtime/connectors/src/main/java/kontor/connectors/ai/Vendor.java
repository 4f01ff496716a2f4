package kontor.connectors.ai;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A vendor of models: the names that it has retired, and the entry of the default configuration that replaces them. */
enum Vendor {
    /** See https://developers.openai.com/api/docs/deprecations. */
    OPENAI("gpt-6.1-terra", "(gpt-5(-mini|-nano|-pro)?|o3(-pro)?)(-\\d{4}-\\d\\d-\\d\\d)?"),
    /** See https://platform.claude.com/docs/en/about-claude/model-deprecations. */
    ANTHROPIC("claude-sonnet-5-6", "claude-(3-.*|(sonnet-4([.-][05])?|opus-4([.-]0)?)(-\\d{8})?)");

    private final String current;
    private final Pattern retired;

    Vendor(String current, String retired) {
        this.current = current;
        this.retired = Pattern.compile(retired);
    }

    /** Returns the vendor that has retired a model, or null. */
    static @Nullable Vendor thatRetired(String model) {
        for (var vendor : values()) {
            if (vendor.retired.matcher(model).matches()) {
                return vendor;
            }
        }
        return null;
    }

    String current() {
        return current;
    }
}
