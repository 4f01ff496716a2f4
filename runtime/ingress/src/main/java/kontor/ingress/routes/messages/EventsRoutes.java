package kontor.ingress.routes.messages;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import kontor.ingress.bodies.MessageBodies.Accepted;
import kontor.ingress.bodies.MessageBodies.Done;
import kontor.ingress.bodies.MessageBodies.MessageView;
import kontor.ingress.bodies.MessageBodies.Messages;
import kontor.ingress.bodies.ModelBodies.Event;
import kontor.ingress.bodies.ModelBodies.Payload;
import kontor.ingress.http.Call;
import kontor.ingress.http.Prefer;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.FileRights;
import kontor.ingress.routes.MessageReplies;
import kontor.ingress.routes.PolicySender;
import kontor.ingress.routes.RoleFilter;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Admission.Inbound;
import kontor.kernel.message.Message;
import kontor.kernel.message.Refusal;
import kontor.kernel.message.SameContent;
import kontor.kernel.model.Sizes;
import kontor.kernel.model.VerbModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Gateway.Admitted;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** {@code /events} and {@code /verbs}: accepts messages, and reads the message log. */
public final class EventsRoutes {
    static final HeaderName PREFERENCE_APPLIED = HeaderNames.create("Preference-Applied");

    private final ApiContext context;
    private final EventReader reader;
    private final ApiTokens tokens;

    public EventsRoutes(ApiContext context, ApiTokens tokens) {
        this.context = context;
        this.reader = new EventReader(context.settings().limits(), context.clock(), context.ids());
        this.tokens = tokens;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(
                                "POST",
                                "/events",
                                new Route.Doc(
                                        "Accepts a message, or several as a CloudEvents batch",
                                        List.of("Idempotency-Key", "Prefer", "traceparent"),
                                        Event.class,
                                        202,
                                        Accepted.class),
                                this::post)
                        .needs(RequiredAccess.SEND_SOME_VERB),
                Route.of(
                                "POST",
                                "/verbs/{verb}",
                                new Route.Doc(
                                        "Sends a verb; waits for the reply of a command",
                                        List.of("Idempotency-Key", "Prefer", "traceparent"),
                                        Payload.class,
                                        202,
                                        Accepted.class),
                                this::postVerb)
                        .needs(RequiredAccess.SEND_SOME_VERB),
                Route.get(
                                "/events",
                                "The message log, newest first",
                                Messages.class,
                                this::list,
                                "type",
                                "events:subject",
                                "since",
                                "limit",
                                "cursor")
                        .needs(RequiredAccess.READ_SOME_MESSAGE),
                Route.get(
                                "/events/{id}",
                                "A message with its runs and its cause",
                                MessageView.class,
                                this::one,
                                "source")
                        .needs(RequiredAccess.READ_SOME_MESSAGE));
    }

    private Reply post(Call call) {
        var messages = new ArrayList<Message>();
        var posted =
                reader.read(call, event -> messages.add(admit(call, event, Message.EVENTS, SenderPermissions::check)));
        var wait = Prefer.waitTime(call.headers());
        var timeout = wait == null ? Duration.ZERO : wait;
        var reply = switch (posted.form()) {
            case BATCH -> batch(call, messages, timeout);
            case SINGLE -> single(call, messages.getFirst(), timeout, false);
            case FRESH -> single(call, messages.getFirst(), timeout, true);
        };
        return wait == null ? reply : reply.with(PREFERENCE_APPLIED, "wait=" + wait.toSeconds());
    }

    private Reply postVerb(Call call) {
        var name = call.variable("verb");
        var inbound = context.inbound(call, "/http/" + name, name, call.json(context.maxBodyBytes()));
        var message = admit(call, inbound, "/http/" + name, SenderPermissions::checkVerb);
        var verb = context.model().verb(message.type());
        var usual = verb != null && verb.kind() == VerbModel.Kind.COMMAND ? Prefer.MAX_WAIT : Duration.ZERO;
        var wait = Objects.requireNonNullElse(Prefer.waitTime(call.headers()), usual);
        var admitted = shown(call, message, context.submitter().submit(message, wait, call.idempotencyKey() == null));
        var reply = wait.isZero() ? Reply.json(202, Accepted.of(admitted)) : MessageReplies.outcome(admitted);
        return reply.with(Call.TRACEPARENT, admitted.traceparent());
    }

    private Reply single(Call call, Message message, Duration wait, boolean fresh) {
        var admitted = shown(call, message, context.submitter().submit(message, wait, fresh));
        var reply = !wait.isZero() && admitted.done()
                ? Reply.json(200, Done.of(admitted))
                : Reply.json(202, Accepted.of(admitted));
        return reply.with(Call.TRACEPARENT, admitted.traceparent());
    }

    private Message admit(Call call, Inbound inbound, String routeSource, BiConsumer<Call, Inbound> permissions) {
        var sender = new PolicySender(context, call);
        Message message;
        if (sender.sends(inbound.type())) {
            SenderPermissions.checkAudience(call, inbound);
            message = sender.admit(inbound, routeSource);
        } else {
            permissions.accept(call, inbound);
            message = Admission.admit(
                    context.model(), inbound.type().equals(ApiTokens.CALLED) ? withoutToken(inbound) : inbound);
        }
        return new FileRights(context, call).admit(message, inbound.pointer());
    }

    private Admitted shown(Call call, Message message, Admitted admitted) {
        var sender = new PolicySender(context, call);
        return sender.sends(message.type())
                ? sender.shown(admitted)
                : SenderPermissions.redact(call, context.store(), message, admitted);
    }

    private Inbound withoutToken(Inbound inbound) {
        return new Inbound(
                inbound.id(),
                inbound.source(),
                inbound.type(),
                inbound.subject(),
                inbound.time(),
                tokens.withoutToken(inbound.data()),
                inbound.pointer(),
                inbound.by(),
                inbound.traceparent());
    }

    // --- batch

    private Reply batch(Call call, List<Message> messages, Duration wait) {
        var distinct = DistinctMessages.of(messages);
        var submitted = messages.isEmpty() ? List.<Admitted>of() : submit(distinct.messages, messages, wait);
        var admitted = new ArrayList<Admitted>(submitted.size());
        submitted.forEach(one -> admitted.add(shown(call, distinct.messages.get(admitted.size()), one)));
        var done = !wait.isZero() && admitted.stream().allMatch(Admitted::done);
        return Reply.json(done ? 200 : 202, answers(distinct.indexes, admitted, done));
    }

    private List<Admitted> submit(List<Message> distinct, List<Message> all, Duration wait) {
        try {
            return context.submitter().submit(distinct, wait, false);
        } catch (KontorException refusal) {
            if (Code.ID_REUSED.is(refusal.code())) {
                refuseReusedIds(all);
            }
            throw FailedBatch.explain(refusal, all, context.store());
        }
    }

    // Reports each event whose id was already used with different content.
    private void refuseReusedIds(List<Message> messages) {
        var refusals = new BatchRefusals();
        for (int i = 0; i < messages.size(); i++) {
            var message = messages.get(i);
            refusals.collect(i, () -> {
                var before = Futures.await(context.store().message(message.source(), message.id()));
                if (before.isPresent()
                        && !SameContent.repeats(message, before.get().message(), context.model())) {
                    throw Refusal.at(
                            Code.ID_REUSED,
                            "/id",
                            "the id '" + message.id() + "' was used before with other content; a retry sends the"
                                    + " same body, a new message needs a new id");
                }
            });
        }
        refusals.throwIfAny();
    }

    /**
     * The messages of a batch without duplicates.
     *
     * @param messages one for each source and id
     * @param indexes for each event of the batch, the index of its message
     */
    private record DistinctMessages(List<Message> messages, List<Integer> indexes) {
        /** Refused (KON-1409) if a source and id occur twice with different content. */
        static DistinctMessages of(List<Message> all) {
            var first = new HashMap<List<String>, Integer>();
            var distinct = new DistinctMessages(new ArrayList<>(all.size()), new ArrayList<>(all.size()));
            for (int i = 0; i < all.size(); i++) {
                var message = all.get(i);
                var index = first.putIfAbsent(List.of(message.source(), message.id()), distinct.messages.size());
                if (index == null) {
                    distinct.indexes.add(distinct.messages.size());
                    distinct.messages.add(message);
                } else if (SameContent.test(distinct.messages.get(index), message)) {
                    distinct.indexes.add(index);
                } else {
                    throw Refusal.at(
                            Code.ID_REUSED,
                            "/" + i + "/id",
                            "the id '" + message.id() + "' is in the batch twice with different bodies");
                }
            }
            return distinct;
        }
    }

    private static List<Record> answers(List<Integer> indexes, List<Admitted> admitted, boolean done) {
        var answers = new ArrayList<Record>(indexes.size());
        var highest = -1;
        for (var index : indexes) {
            var one = index <= highest ? asDuplicate(admitted.get(index)) : admitted.get(index);
            highest = Math.max(highest, index);
            answers.add(done ? Done.of(one) : Accepted.of(one));
        }
        return answers;
    }

    private static Admitted asDuplicate(Admitted one) {
        return new Admitted(one.id(), one.type(), true, one.done(), one.runs(), one.answer(), one.traceparent());
    }

    // --- the log

    private Reply list(Call call) {
        var query = call.query();
        var filter = new RoleFilter(context, call);
        var type = query.text("type");
        filter.requireType(type);
        var since = query.instant("since");
        var subject = query.text("subject");
        RoleFilter.Pages<LoggedMessage> all = (limit, cursor) -> context.store().messages(type, since, limit, cursor);
        var page = filter.page(
                subject == null
                        ? all
                        : filter.about(
                                (limit, cursor) -> context.store().messagesAbout(subject, type, since, limit, cursor),
                                all,
                                one -> one.message().subject().equals(subject) && filter.sees(one),
                                one -> Sizes.of(one.message().data())),
                filter::sees);
        var messages = page.items().stream().map(MessageView::of);
        return Reply.json(200, new Messages(messages.toList(), page.cursor()));
    }

    private Reply one(Call call) {
        var id = call.variable("id");
        var source = call.query().text("source");
        var found = source == null ? Futures.await(context.store().message(id)) : from(source, id);
        var logged = found.orElseThrow(() -> new KontorException(
                Code.NOT_FOUND,
                "there is no message '" + id + "'" + (source == null ? "" : " from " + source)
                        + "; it was never accepted, or is no longer retained"));
        new RoleFilter(context, call).require(logged);
        return Reply.json(200, MessageView.of(logged));
    }

    // A message with an Idempotency-Key is stored under its caller's own source, below the route's source.
    private Optional<LoggedMessage> from(String source, String id) {
        return Futures.await(context.store().message(source, id))
                .or(() -> Futures.await(context.store().message(id))
                        .filter(found -> found.message().source().startsWith(source + "/")));
    }
}
