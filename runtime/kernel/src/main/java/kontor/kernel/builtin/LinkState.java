package kontor.kernel.builtin;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Currency;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Instructions;
import kontor.sdk.builtin.CheckoutLink.Page;
import kontor.sdk.builtin.CheckoutLink.Progress;
import kontor.sdk.builtin.CheckoutLink.Purpose;
import kontor.sdk.builtin.CheckoutLink.Status;
import kontor.sdk.builtin.Payment;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** A checkout link while one run changes it. {@link CheckoutLink} and {@link Progress} describe the fields. */
final class LinkState {
    final String id;
    final Purpose purpose;
    final Instant created;
    final Set<String> booked;
    final Set<String> lapsed;
    String account;
    Status status;
    Instant expires;
    Page page;
    boolean awaitsBank;
    boolean abandoned;

    @Nullable
    Currency currency;

    @Nullable
    String url;

    @Nullable
    String token;

    @Nullable
    String customer;

    @Nullable
    String session;

    @Nullable
    Payment payment;

    @Nullable
    Instant visited;

    @Nullable
    Instant nextPoll;

    @Nullable
    Instructions instructions;

    /** The status with which the link closes, unless money turns up. */
    @Nullable
    Status ending;

    /** The events, which are sent once the entities agree with them. */
    final List<Runnable> events = new ArrayList<>();

    LinkState(CheckoutLink link) {
        var progress = link.progress();
        id = link.id();
        purpose = link.purpose();
        account = link.account();
        currency = link.currency();
        status = link.status();
        url = link.url();
        token = link.token();
        expires = link.expires();
        page = link.page();
        customer = progress.customer();
        session = progress.session();
        payment = progress.payment();
        booked = new LinkedHashSet<>(progress.booked());
        lapsed = new LinkedHashSet<>(Objects.requireNonNullElse(progress.lapsed(), List.of()));
        instructions = progress.instructions();
        awaitsBank = progress.awaitsBank();
        abandoned = progress.abandoned();
        created = progress.created();
        visited = progress.visited();
        nextPoll = progress.nextPoll();
    }

    CheckoutLink toLink() {
        return new CheckoutLink(
                id,
                purpose,
                account,
                payment == null ? null : payment.amount(),
                currency,
                status,
                url,
                token,
                expires,
                payment == null ? null : payment.intent(),
                payment == null ? null : payment.declineCode(),
                page,
                new Progress(
                        customer,
                        session,
                        payment,
                        List.copyOf(booked),
                        awaitsBank,
                        abandoned,
                        created,
                        visited,
                        nextPoll,
                        instructions,
                        lapsed.isEmpty() ? null : List.copyOf(lapsed)));
    }

    Payment payment() {
        return Objects.requireNonNull(payment);
    }

    /** Whether the customer is asked only for a payment method, as for a free first month. */
    boolean savesOnly() {
        return payment == null || (payment.amount().signum() == 0 && page.saveMethod());
    }

    boolean hasMoney() {
        return payment != null && payment.status() == Payment.Status.SUCCEEDED;
    }

    boolean isCharging() {
        return payment != null && Charging.isInFlight(payment);
    }

    /** Whether no money has arrived, and none is on its way. */
    boolean isIdle() {
        return !awaitsBank && instructions == null && (payment == null || !PaymentProgress.mayBeTaken(payment));
    }

    boolean waitsForCustomer() {
        return !status.isClosed() && ending == null && isIdle();
    }

    static KontorException invalid(String id, String problem) {
        return new KontorException(Code.INVALID_CHECKOUT, "the checkout link '" + id + "' " + problem);
    }
}
