package kontor.examples.patterns;

import static kontor.sdk.Do.*;

import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.KeyCode;
import kontor.sdk.Business;
import kontor.sdk.MailAddress;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Email.Mail;

/** Hands an API key to the owner of an account, once. The mail has only a code, because every mail is stored. */
public final class KeyHandover implements Business {

    // The caller does not learn whether the account exists.
    final Rule request = on($.KeyCode.request, wanted -> {
                var account = db.find($.Account, wanted.account())
                        .or(() -> db.find($.Account, MailAddress.key(wanted.account())))
                        .orElse(null);
                if (account == null
                        || !user.within(perHour(3), "key-code:" + account.id()).allowed()) {
                    return;
                }
                var code = user.newToken();
                var expires = in(hours(1));
                if (db.tryCreate($.KeyCode, new KeyCode(account.id(), code, expires))
                        || db.tryUpdate(
                                        $.KeyCode,
                                        account.id(),
                                        where($.KeyCode.code.exists()),
                                        $.KeyCode.code.to(code),
                                        $.KeyCode.expires.to(expires))
                                .isPresent()) {
                    send(Mail.to(account.address(), "key-code", account).with("code", code));
                }
            })
            .inOrder();

    final Rule redeem = on($.KeyCode.redeem, given -> {
        var valid = where($.KeyCode.code.is(given.code()), $.KeyCode.expires.above(now()));
        if (db.tryUpdate($.KeyCode, given.account(), valid, $.KeyCode.code.clear())
                .isEmpty()) {
            throw refuse("this code is wrong, has expired or has been used");
        }
        return user.newApiKey(given.account());
    });
}
