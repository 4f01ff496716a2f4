package kontor.kernel.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import kontor.kernel.Limits;
import kontor.kernel.Names;
import kontor.kernel.model.Fit;
import kontor.kernel.model.HalfCharacters;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.Nearest;
import kontor.kernel.model.VerbModel;
import kontor.kernel.model.WebhookWords;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.pages.PageRequest;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Validates external input and turns it into a message. It is pure: nothing is stored. */
public final class Admission {
    /** The maximum size of one event's data, in bytes: 256 KiB. */
    public static final int MAX_DATA = Limits.MESSAGE;
    /** The maximum size of an id, in bytes of UTF-8. */
    public static final int MAX_ID = 512;

    private Admission() {}

    /**
     * An unvalidated message from outside.
     *
     * @param id the given id, or a generated one
     * @param source the sender
     * @param type the wire name
     * @param subject the subject, if one was given
     * @param time the given time, or the current one
     * @param data the payload as it was received
     * @param pointer a JSON pointer to the payload in the body
     * @param by the caller; null if unknown
     * @param traceparent the caller's trace context as it was sent; ignored if invalid
     */
    public record Inbound(
            String id,
            String source,
            String type,
            @Nullable String subject,
            Instant time,
            JsonNode data,
            String pointer,
            @Nullable String by,
            @Nullable String traceparent) {
        /** Creates an inbound message without a trace. */
        public Inbound(
                String id,
                String source,
                String type,
                @Nullable String subject,
                Instant time,
                JsonNode data,
                String pointer,
                @Nullable String by) {
            this(id, source, type, subject, time, data, pointer, by, null);
        }
    }

    /**
     * Validates the input and returns its message. Refused with KON-1421 (unknown type), KON-1422 (the payload does not
     * fit), KON-1423 (no rule answers), KON-1424 (must not be sent from outside), KON-1413 (too large) or KON-1425
     * (invalid id).
     */
    public static Message admit(Model model, Inbound inbound) {
        var verb = verbOf(model, inbound.type());
        if (!verb.external() && WebhookWords.isInternal(verb.shape().type())) {
            throw Refusal.at(
                    Code.NOT_SENDABLE,
                    "/type",
                    inbound.type() + " is sent by the node alone; see the routes of webhooks in GET /openapi.json");
        }
        if (inbound.source().startsWith(Names.WEBHOOK_SOURCE)) {
            throw Refusal.at(
                    Code.RESERVED_SOURCE,
                    "/source",
                    "sources that begin with " + Names.WEBHOOK_SOURCE
                            + " belong to verified webhooks; use another one");
        }
        if (verb.shape().type() == Invoice.Issue.class) {
            throw Refusal.at(
                    Code.NOT_SENDABLE,
                    "/type",
                    inbound.type() + " is sent by the node alone; send Invoice.create with a series");
        }
        if (verb.shape().type() == CheckoutLink.Advance.class) {
            throw Refusal.at(
                    Code.NOT_SENDABLE,
                    "/type",
                    inbound.type() + " is sent by the node alone; send CheckoutLink.request or CheckoutLink.cancel");
        }
        if (verb.shape().type() == PageRequest.class) {
            throw Refusal.at(
                    Code.NOT_SENDABLE, "/type", inbound.type() + " is sent by the node alone; open the page's link");
        }
        if (!verb.external()) {
            throw Refusal.at(
                    Code.NOT_SENDABLE,
                    "/type",
                    inbound.type()
                            + " is caused by an entity's own writes; change the entity instead (POST, PATCH or DELETE /db/...)");
        }
        if (verb.kind() != VerbModel.Kind.EVENT && !model.isHeard(verb.name())) {
            throw Refusal.at(
                    Code.UNHANDLED_REQUEST,
                    "/type",
                    verb.name() + " is " + article(verb) + ", and no rule of a loaded business"
                            + " carries it out; load the business that does (--business path/to/business.jar)");
        }
        return fitted(verb, inbound);
    }

    /** Like {@link #admit}, for a verb that only the node sends, such as a verified webhook. */
    public static Message admitInternal(Model model, Inbound inbound) {
        return fitted(verbOf(model, inbound.type()), inbound);
    }

    private static Message fitted(VerbModel verb, Inbound inbound) {
        checkId(inbound.id(), "/id");
        if (inbound.subject() != null) {
            checkId(inbound.subject(), "/subject");
        }
        var fit = Fit.whole(inbound.data(), verb.shape(), inbound.pointer());
        if (!fit.fits()) {
            throw Refusal.misfit(Code.BODY_MISFIT, "the data of " + verb.name(), fit.problems());
        }
        return message(verb, inbound, fit.value());
    }

    private static String article(VerbModel verb) {
        return verb.kind() == VerbModel.Kind.ACTION ? "an action" : "a command";
    }

    private static Message message(VerbModel verb, Inbound inbound, JsonNode data) {
        var text = Json.text(data);
        refuseTooLarge(text, inbound.pointer(), "the data");
        var subject = inbound.subject() != null ? inbound.subject() : verb.subjectOf(data);
        var hash = Ids.hash(verb.name(), subject == null ? "" : subject, text);
        var about = subject == null ? inbound.id() : subject;
        return Message.of(inbound.id(), inbound.source(), verb.name(), about, inbound.time(), data, hash)
                .causedBy(inbound.by() == null ? null : Cause.ofCaller(inbound.by()))
                .within(inbound.traceparent());
    }

    /**
     * Refuses (KON-1425) an id that is null, empty or longer than 512 bytes, or contains control characters or unpaired
     * surrogates.
     */
    public static void checkId(@Nullable String id, String pointer) {
        if (id == null) {
            throw Refusal.at(Code.INVALID_ID, pointer, "the id is null; expected a text of 1 to " + MAX_ID + " bytes");
        }
        var bytes = id.getBytes(StandardCharsets.UTF_8).length;
        // An unpaired surrogate has no UTF-8 encoding: every one would become the same question mark.
        if (id.isEmpty() || bytes > MAX_ID || hasControlCharacter(id) || HalfCharacters.in(id)) {
            throw Refusal.at(
                    Code.INVALID_ID,
                    pointer,
                    "an id or subject has 1 to " + MAX_ID
                            + " bytes and no control characters or half characters; this one has " + bytes + " bytes");
        }
    }

    private static boolean hasControlCharacter(String id) {
        for (int i = 0; i < id.length(); i++) {
            if (Character.isISOControl(id.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the size of a text in UTF-8, or 0 if it certainly does not exceed {@link #MAX_DATA}. */
    public static int bytesIfLarge(String text) {
        // A char takes at most three bytes in UTF-8 (a pair takes four), so most texts need not be encoded.
        return text.length() * 3L <= MAX_DATA ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
    }

    static void refuseTooLarge(String text, String pointer, String what) {
        var bytes = bytesIfLarge(text);
        if (bytes > MAX_DATA) {
            throw Refusal.at(Code.BODY_TOO_LARGE, pointer, Limits.exceeded(what, bytes, MAX_DATA));
        }
    }

    private static VerbModel verbOf(Model model, String type) {
        var verb = model.verb(type);
        if (verb == null) {
            var hint = Nearest.hint(type, model.types(), "GET /openapi.json lists the known ones");
            throw Refusal.at(Code.UNKNOWN_TYPE, "/type", "unknown type '" + brief(type) + "'; " + hint);
        }
        return verb;
    }

    private static String brief(String text) {
        return text.length() <= 80 ? text : text.substring(0, 77) + "...";
    }
}
