package kontor.kernel.message;

/**
 * The names of tools, for MCP and agents: at most 64 letters, digits, underscores and hyphens, which every client accepts. Wire names also contain
 * dots and may have any length. Internal to the runtime.
 */
public final class ToolNames {
    public static final int MAX_LENGTH = 64;
    private static final int HASH = 12;

    private ToolNames() {}

    /**
     * Returns the name of the tool for an operation on a wire name, such as {@code send_Customer_signup}. A name that
     * is too long, or whose dots would be confused with its underscores, ends with a hash. So no two wire names share a
     * tool, and adding one never renames the tool of another.
     */
    public static String of(String does, String wire) {
        var plain = does + "_" + wire.replace('.', '_');
        if (plain.length() <= MAX_LENGTH && !wire.contains("_")) {
            return plain;
        }
        var hash = Ids.hash(wire).substring(0, HASH);
        return plain.substring(0, Math.min(plain.length(), MAX_LENGTH - HASH - 1)) + "_" + hash;
    }
}
