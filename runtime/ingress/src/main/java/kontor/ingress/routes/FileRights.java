package kontor.ingress.routes;

import static kontor.kernel.access.Permission.Operation.READ;

import java.util.stream.Stream;
import kontor.ingress.http.Call;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Requirements;
import kontor.kernel.file.FileIds;
import kontor.kernel.file.ServedFiles;
import kontor.kernel.message.Message;
import kontor.kernel.message.Refusal;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Decides which files the caller of one request may read, and so may name in a message. */
public record FileRights(ApiContext context, Call call) {
    /** Refuses a file that does not exist, or that the caller may not read (KON-1650). */
    public void requireReadable(String id) {
        var referrers = context.files().referrers(id);
        if (!call.rights().hasAll(READ) && !mayRead(referrers)) {
            throw call.forbidden("read on a noun or verb that refers to the file");
        }
    }

    private boolean mayRead(ServedFiles.Referrers referrers) {
        var model = context.model();
        var nouns = referrers.nouns().stream()
                .flatMap(name -> Stream.ofNullable(model.noun(name)))
                .map(noun -> Permission.noun(READ, noun.name()));
        var verbs = referrers.verbs().stream().map(new Requirements(model)::toRead);
        return (call.by() != null && call.by().equals(referrers.uploader()))
                || Stream.concat(nouns, verbs).anyMatch(call.rights()::has);
    }

    /** Returns a message from the caller. Refused (KON-1808) if it declares a file that the caller cannot read. */
    public Message admit(Message message, String pointer) {
        FileIds.declared(context.model(), message).forEach((at, id) -> {
            try {
                requireReadable(id);
                context.files().expectReference(id);
            } catch (KontorException refusal) {
                if (Code.statusOf(refusal.code()) >= 500) {
                    throw refusal;
                }
                throw Refusal.at(Code.FILE_NOT_USABLE, pointer + at, String.valueOf(refusal.getMessage()));
            }
        });
        return message;
    }
}
