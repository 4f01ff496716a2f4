package kontor.kernel.run;

import kontor.kernel.file.FileStore;
import kontor.kernel.file.NoFiles;
import kontor.kernel.provision.Resources;
import kontor.kernel.provision.Secrets;
import kontor.kernel.provision.Settings;

/** The settings, secrets, data sources and files of a node or a rehearsal, and the resources that its releases have opened. */
public record Provisions(
        Settings settings, Secrets secrets, Resources resources, Databases databases, FileStore files) {
    /** Creates provisions without files. */
    public Provisions(Settings settings, Secrets secrets, Resources resources, Databases databases) {
        this(settings, secrets, resources, databases, NoFiles.GIVEN);
    }

    /** Returns provisions without settings and secrets. */
    public static Provisions none() {
        return new Provisions(Settings.NONE, Secrets.NONE, new Resources(), Databases.NONE);
    }

    /** Returns these provisions with data sources. */
    public Provisions with(Databases sources) {
        return new Provisions(settings, secrets, resources, sources, files);
    }

    /** Returns these provisions with files. */
    public Provisions withFiles(FileStore store) {
        return new Provisions(settings, secrets, resources, databases, store);
    }
}
