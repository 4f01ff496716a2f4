package kontor.kernel.file;

import kontor.kernel.message.Message;
import org.jspecify.annotations.Nullable;

/** Says whose the files are that customers upload at {@code /api}. */
public final class ApiUploads {
    private static final String SOURCE = "/api";
    private static final String CALLED = "API.called";
    private static final String ANONYMOUS = "api:";

    private ApiUploads() {}

    /** Whether a message has come through {@code /api}. One that is posted as an event comes from a caller with a role. */
    public static boolean isRequest(Message message) {
        return message.type().equals(CALLED)
                && (message.source().equals(SOURCE) || message.source().startsWith(SOURCE + "/"));
    }

    /** Returns the uploader of the files of an account, or of a caller without one. */
    public static String uploader(@Nullable String account) {
        return account == null ? ANONYMOUS : ANONYMOUS + account;
    }

    static boolean isCustomer(@Nullable String uploader) {
        return uploader != null && uploader.startsWith(ANONYMOUS);
    }

    /** Whether a file is neither a customer's upload nor held by an entity, like a brochure whose id is a setting. */
    public static boolean isNobodys(ServedFiles.Referrers file) {
        return !isCustomer(file.uploader())
                && !file.verbs().contains(CALLED)
                && file.nouns().isEmpty();
    }

    /** Whether a caller may use a file by naming it. Only its id ties an anonymous upload to its sender, until an entity holds it. */
    public static boolean mayUse(String caller, ServedFiles.Referrers file) {
        // An earlier release has noted no uploader.
        boolean isAnonymous = file.uploader() == null
                ? file.verbs().contains(CALLED)
                : file.uploader().equals(ANONYMOUS);
        return isAnonymous ? file.nouns().isEmpty() : caller.equals(file.uploader());
    }
}
