package dev.tepui.storage;

import dev.tepui.testing.Ports;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A /24 of loopback addresses for nodes that listen on the standard ports. No other test on this machine gets the same
 * network until this JVM exits.
 */
public final class LoopbackNetwork {
    private final String prefix;

    /** Reserves a network from 127.10.0.0 to 127.49.249.0. The number of a reserved port identifies it. */
    public LoopbackNetwork() {
        int port = Ports.allocate();
        prefix = "127." + (10 + port / 250 % 40) + "." + port % 250 + ".";
    }

    /** Returns the address of a host, from 1 to 254. */
    public String address(int host) {
        return prefix + host;
    }

    /** Returns the addresses of the first hosts. */
    public List<String> addresses(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(this::address).toList();
    }

    /** Returns the value of {@code TEPUI_MEMBERS} for one cell on the first hosts. */
    public String members(String... zones) {
        return IntStream.range(0, zones.length)
                .mapToObj(zone -> zones[zone] + "/" + address(zone + 1))
                .collect(Collectors.joining(","));
    }
}
