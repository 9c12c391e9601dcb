package dev.tepui.storage.node.egress;

import dev.tepui.storage.model.policy.IpRange;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Sends HTTP requests through a proxy, unless their host is in the cluster or is exempt. It resolves no names. */
public final class ProxyRule extends ProxySelector {
    private static final int DEFAULT_PORT = 80;

    /** Services, pods, sidecars, and the agents that issue a pod's cloud credentials. */
    private static final List<String> CLUSTER = List.of(
            "svc",
            "cluster.local",
            "metadata.google.internal",
            "127.0.0.1",
            "::1",
            "10.0.0.0/8",
            "100.64.0.0/10",
            "169.254.0.0/16",
            "172.16.0.0/12",
            "192.168.0.0/16",
            "fc00::/7",
            "fe80::/10");

    private final Proxy proxy;
    private final List<Predicate<String>> exemptions;

    /**
     * @param exempt domains, which include their subdomains, addresses and CIDR blocks
     * @throws dev.tepui.storage.model.policy.PolicyException if a block is malformed
     */
    public ProxyRule(URI url, List<String> exempt) {
        int port = url.getPort() < 0 ? DEFAULT_PORT : url.getPort();
        proxy = new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(url.getHost(), port));
        exemptions = Stream.concat(CLUSTER.stream(), exempt.stream())
                .map(ProxyRule::parse)
                .toList();
    }

    private static Predicate<String> parse(String entry) {
        if (IpRange.isAddress(entry.split("/", 2)[0])) {
            return IpRange.parse(entry)::contains;
        }
        String suffix = "." + entry.toLowerCase(Locale.ROOT).replaceFirst("^[*]?[.]", "");
        return host -> ("." + host).endsWith(suffix);
    }

    @Override
    public List<Proxy> select(URI uri) {
        boolean isHttp = "http".equalsIgnoreCase(uri.getScheme()) || "https".equalsIgnoreCase(uri.getScheme());
        return List.of(isHttp && !isExempt(uri.getHost()) ? proxy : Proxy.NO_PROXY);
    }

    /** A name of one label is a Service of the namespace. */
    private boolean isExempt(String hostOrNull) {
        String host = String.valueOf(hostOrNull).toLowerCase(Locale.ROOT).replaceAll("^\\[|]$|[.]$", "");
        return hostOrNull != null && !host.contains(".") && !host.contains(":")
                || host.contains(".svc.")
                || exemptions.stream().anyMatch(exemption -> exemption.test(host));
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {
        // The client reports the failure, and there is no other proxy to try.
    }
}
