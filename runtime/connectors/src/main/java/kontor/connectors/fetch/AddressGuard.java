package kontor.connectors.fetch;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import okhttp3.Dns;
import okhttp3.HttpUrl;

/**
 * Blocks requests to addresses that are not public. It is the client's DNS resolver, so the client connects to exactly the
 * addresses that were checked here, and DNS rebinding gains nothing.
 */
final class AddressGuard implements Dns {
    /** Resolves a host name: the system's resolver, except in tests. */
    @FunctionalInterface
    interface Resolver {
        InetAddress[] addresses(String host) throws UnknownHostException;
    }

    /** A host has an address that may not be fetched from. */
    static final class NotPublic extends UnknownHostException {
        private static final long serialVersionUID = 1L;

        NotPublic(String host, InetAddress address) {
            super(host + " is at " + address.getHostAddress()
                    + ", which is not a public address; fetch.allow in the configuration lists hosts and networks that may"
                    + " be fetched from nevertheless");
        }
    }

    private final Set<String> hosts = new HashSet<>();
    private final Set<String> origins = new HashSet<>();
    private final List<IpRange> networks = new ArrayList<>();
    private final Resolver resolver;

    /**
     * Creates a guard with exceptions.
     *
     * @param allow the allowed hosts and networks
     * @param rewrite the targets of rewrites; only their exact origins are allowed
     */
    AddressGuard(List<String> allow, Iterable<HttpUrl> rewrite, Resolver resolver) {
        for (var one : allow) {
            if (one.indexOf('/') >= 0 || IpRange.looksLikeAnAddress(one)) {
                networks.add(IpRange.of(one));
            } else {
                hosts.add(one.toLowerCase(Locale.ROOT));
            }
        }
        rewrite.forEach(url -> origins.add(origin(url)));
        this.resolver = resolver;
    }

    private static String origin(HttpUrl url) {
        return url.scheme() + "://" + url.host() + ":" + url.port();
    }

    /** Whether the configuration names this host or origin, or the host is an IP address. */
    boolean allows(HttpUrl url) {
        return hosts.contains(url.host()) || origins.contains(origin(url)) || IpRange.looksLikeAnAddress(url.host());
    }

    /** Whether the configuration names this host, or networks that hold all its addresses. */
    boolean lists(String host) {
        try {
            return hosts.contains(host)
                    || (!networks.isEmpty()
                            && Arrays.stream(resolver.addresses(host))
                                    .allMatch(address ->
                                            networks.stream().anyMatch(network -> network.contains(address))));
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Whether this URL's origin is the target of a configured rewrite. */
    boolean isRewriteTarget(HttpUrl url) {
        return origins.contains(origin(url));
    }

    /** Refuses a URL whose host is a forbidden IP address. The client does not call the resolver for an IP address. */
    void check(HttpUrl url) throws UnknownHostException {
        if (IpRange.looksLikeAnAddress(url.host()) && !isRewriteTarget(url)) {
            lookup(url.host());
        }
    }

    @Override
    public List<InetAddress> lookup(String host) throws UnknownHostException {
        var addresses = resolver.addresses(host);
        if (!hosts.contains(host.toLowerCase(Locale.ROOT))) {
            for (var address : addresses) {
                if (!IpRange.isPublic(address) && networks.stream().noneMatch(network -> network.contains(address))) {
                    throw new NotPublic(host, address);
                }
            }
        }
        return Arrays.asList(addresses);
    }
}
