package kontor.ingress.routes;

import static kontor.kernel.access.Permission.Operation.READ;

import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.ingress.access.Principal;
import kontor.ingress.http.Call;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Requirements;
import kontor.kernel.file.FileIds;
import kontor.kernel.file.ServedFiles;
import kontor.kernel.message.Message;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.NounModel;
import kontor.kernel.policy.Retries;
import kontor.kernel.policy.RowScope;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Decides which files the caller of one request may read, and so may name in a message. */
public record FileRights(ApiContext context, Call call) {
    /** Refuses a file that does not exist, or that the caller may not read (KON-1650). */
    public void requireReadable(String id) {
        require(id, call.rights().grants()::scope);
    }

    /**
     * Like {@link #requireReadable}, but under a policy the file must be the caller's own: uploaded by it, or held in a field that it may
     * write. Whoever stores a file can become its person, and have it erased.
     */
    private void requireOwn(String id) {
        require(id, call.rights().grants()::writable);
    }

    /** Whether {@link #requireOwn} would pass for a file that exists. */
    public boolean owns(String id) {
        return mayUse(id, call.rights().grants()::writable);
    }

    /** Halves the validity of a link, down to a second, until it ends while the caller may still read the file. */
    public Duration whileReadable(String id, Duration wanted) {
        var end = context.clock().instant().plus(wanted);
        return wanted.toSeconds() < 2
                        || !call.rights().grants().dependOnTime()
                        || mayUse(id, call.rights().grants().at(() -> end)::scope)
                ? wanted
                : whileReadable(id, Duration.ofSeconds(wanted.toSeconds() / 2));
    }

    private void require(String id, Function<NounModel, RowScope> scopes) {
        if (!call.rights().grants().hasRole() && !Principal.ANONYMOUS.equals(call.principal())) {
            if (!mayUse(id, scopes)) {
                throw call.forbidden("read on a noun or verb that refers to the file");
            }
            return;
        }
        // Under a policy, a foreign file is like a missing one.
        try {
            if (mayUse(id, scopes)) {
                return;
            }
        } catch (KontorException e) {
            if (Code.statusOf(e.code()) >= 500) {
                throw e;
            }
        }
        throw new KontorException(Code.NOT_FOUND, "there is no file '" + id + "' that this caller may use");
    }

    private boolean mayUse(String id, Function<NounModel, RowScope> scopes) {
        var referrers = context.files().referrers(id);
        return call.rights().hasAll(READ)
                || isPermitted(referrers)
                || referrers.nouns().stream()
                        .flatMap(name -> Stream.ofNullable(context.model().noun(name)))
                        .distinct()
                        .filter(noun -> call.rights().grants().reads(noun.name()))
                        .anyMatch(noun -> new HeldFiles(context.rows(scopes.apply(noun))).include(id));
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

    /** Returns a message from the caller. Refused (KON-1808) if it declares a file that the caller may not use. */
    public Message admit(Message message, String pointer) {
        new Retries(context.model(), context.store())
                .checkUnlessRepeated(message, () -> requireOwnFiles(message, pointer));
        return message;
    }

    private void requireOwnFiles(Message message, String pointer) {
        FileIds.declared(context.model(), message).forEach((at, id) -> {
            try {
                requireOwn(id);
                context.files().expectReference(id);
            } catch (KontorException refusal) {
                if (Code.statusOf(refusal.code()) >= 500) {
                    throw refusal;
                }
                throw Refusal.at(Code.FILE_NOT_USABLE, pointer + at, String.valueOf(refusal.getMessage()));
            }
        });
    }
}
