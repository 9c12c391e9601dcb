package dev.tepui.storage.node.egress;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/**
 * Prefers IPv6 addresses in a pod that has only an IPv6 default route. The JDK and Netty connect to one address of a
 * name, and prefer IPv4. Other pods keep that order, because a sidecar on {@code localhost} or a server in a dual-stack
 * cluster may listen only on IPv4.
 */
public final class AddressPreference {
    private static final String PROPERTY = "java.net.preferIPv6Addresses";

    private AddressPreference() {}

    /**
     * Sets the system property, unless the user has. The JDK reads it once, before it first uses an address.
     *
     * @param tables the directory with Linux's routing tables, {@code /proc/net}
     */
    public static void apply(Path tables, Properties system) throws IOException {
        // The columns are the interface and the destination.
        boolean hasIpv4 =
                routes(tables.resolve("route")).stream().anyMatch(route -> route.matches("\\S+\\s+0{8}\\s.*"));
        // The destination and its length come first, and the interface last. The default route of lo rejects packets.
        boolean hasIpv6 = routes(tables.resolve("ipv6_route")).stream()
                .anyMatch(route -> route.matches("0{32} 00 .*") && !route.endsWith(" lo"));
        if (hasIpv6 && !hasIpv4) {
            system.putIfAbsent(PROPERTY, "true");
        }
    }

    private static List<String> routes(Path table) throws IOException {
        return Files.isReadable(table) ? Files.readAllLines(table) : List.of();
    }
}
