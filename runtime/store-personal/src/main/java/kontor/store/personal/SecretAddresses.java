package kontor.store.personal;

import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import kontor.kernel.where.WaitAddress;

/**
 * The addresses of waits in a store with personal data. A plain digest would let an attacker guess a short value, so it
 * is replaced by one that needs the persons' keys. A mark on the form tells these from the addresses of waits that began
 * before the store had personal data.
 */
final class SecretAddresses {
    private static final String MARK = "*";
    private static final int DIGITS = 16;

    private SecretAddresses() {}

    static WaitAddress of(WaitAddress plain, PersonKeys keys) {
        var mac = keys.digest("wait\u0000" + plain.digest());
        return new WaitAddress(
                MARK + plain.form(), HexFormat.fromHexDigitsToLong(mac, mac.length() - DIGITS, mac.length()));
    }

    /** Returns stored forms without their marks. */
    static List<String> plain(List<String> stored) {
        return stored.stream()
                .map(form -> form.startsWith(MARK) ? form.substring(MARK.length()) : form)
                .distinct()
                .toList();
    }

    /** Returns the addresses under which waits at these plain ones may be stored, given the stored forms. */
    static Set<WaitAddress> stored(Set<WaitAddress> plain, List<String> forms, PersonKeys keys) {
        var stored = new LinkedHashSet<WaitAddress>();
        for (var address : plain) {
            if (forms.contains(address.form())) {
                stored.add(address);
            }
            if (forms.contains(MARK + address.form())) {
                stored.add(of(address, keys));
            }
        }
        return stored;
    }
}
