package kontor.kernel.provision;

/** The settings and secrets of a node or a rehearsal, and the resources that its releases have opened. */
public record Provisions(Settings settings, Secrets secrets, Resources resources) {
    /** Returns provisions without settings and secrets. */
    public static Provisions none() {
        return new Provisions(Settings.NONE, Secrets.NONE, new Resources());
    }
}
