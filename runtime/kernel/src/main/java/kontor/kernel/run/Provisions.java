package kontor.kernel.run;

import kontor.kernel.provision.Resources;
import kontor.kernel.provision.Secrets;
import kontor.kernel.provision.Settings;

/** The settings, secrets and data sources of a node or a rehearsal, and the resources that its releases have opened. */
public record Provisions(Settings settings, Secrets secrets, Resources resources, Databases databases) {
    /** Returns provisions without settings and secrets. */
    public static Provisions none() {
        return new Provisions(Settings.NONE, Secrets.NONE, new Resources(), Databases.NONE);
    }

    /** Returns these provisions with data sources. */
    public Provisions with(Databases sources) {
        return new Provisions(settings, secrets, resources, sources);
    }
}
