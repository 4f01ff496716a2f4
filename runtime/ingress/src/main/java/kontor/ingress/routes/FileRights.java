package kontor.ingress.routes;

import static kontor.kernel.access.Permission.Operation.READ;

import java.util.stream.Stream;
import kontor.ingress.access.Principal;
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
        if (call.rights().grants().hasRole() || Principal.ANONYMOUS.equals(call.principal())) {
            requireVisible(id);
            return;
        }
        var referrers = context.files().referrers(id);
        if (!mayRead(id, referrers)) {
            throw call.forbidden("read on a noun or verb that refers to the file");
        }
    }

    // Under a policy, a foreign file is like a missing one.
    private void requireVisible(String id) {
        try {
            if (mayRead(id, context.files().referrers(id))) {
                return;
            }
        } catch (KontorException e) {
            if (Code.statusOf(e.code()) >= 500) {
                throw e;
            }
        }
        throw new KontorException(Code.NOT_FOUND, "there is no file '" + id + "'");
    }

    private boolean mayRead(String id, ServedFiles.Referrers referrers) {
        return call.rights().hasAll(READ)
                || isPermitted(referrers)
                || referrers.nouns().stream()
                        .flatMap(name -> Stream.ofNullable(context.model().noun(name)))
                        .distinct()
                        .filter(noun -> call.rights().grants().reads(noun.name()))
                        .anyMatch(noun -> new HeldFiles(context.rows(call, noun)).include(id));
    }

    private boolean isPermitted(ServedFiles.Referrers referrers) {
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
