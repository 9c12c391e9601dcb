package dev.tepui.storage.feature.dax.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.simulation.VirtualTime;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DaxEndpointsTest {
    private static final int PORT = 8111;
    private static final String SELF = "10.0.0.1";

    private final VirtualTime time = new VirtualTime();
    private final Map<String, List<String>> names = new HashMap<>(Map.of(
            "pool-a-0", List.of("fd00::1", SELF),
            "pool-b-0", List.of("10.0.0.2", "fd00::2"),
            "pool-c-0", List.of("10.0.0.3")));
    private MemberList members = MemberList.parse("a/pool-a-0,b/pool-b-0,c/pool-c-0", 8010);
    private final DaxEndpoints nodes =
            new DaxEndpoints(() -> members.members(), members.members().getFirst(), time, Runnable::run, this::resolve);

    private InetAddress[] resolve(String host) throws UnknownHostException {
        List<String> addresses = names.get(host);
        if (addresses == null) {
            throw new UnknownHostException(host);
        }
        return addresses.stream().map(DaxEndpointsTest::address).toArray(InetAddress[]::new);
    }

    private static InetAddress address(String literal) {
        return new InetSocketAddress(literal, 0).getAddress();
    }

    @SuppressWarnings("unchecked")
    private List<Map<String, Object>> respond(String reached) {
        CborWriter out = new CborWriter();
        nodes.write(new InetSocketAddress(reached, PORT), out);
        return (List<Map<String, Object>>) CborReader.readAll(out.toBytes()).getFirst();
    }

    private List<String> addresses(String reached) {
        return respond(reached).stream()
                .map(node -> {
                    try {
                        return InetAddress.getByAddress((byte[]) node.get("2")).getHostAddress();
                    } catch (UnknownHostException e) {
                        throw new AssertionError(e);
                    }
                })
                .toList();
    }

    @Test
    void shouldListAllMembers() {
        Map<String, Object> last = respond(SELF).getLast();

        assertThat(addresses(SELF)).containsExactly(SELF, "10.0.0.2", "10.0.0.3");
        assertThat((byte[]) last.remove("2")).containsExactly(10, 0, 0, 3);
        assertThat(last).isEqualTo(Map.of("0", 2L, "1", "pool-c-0", "3", (long) PORT, "4", 1L, "5", "c", "6", 1L));
    }

    /** A client that connected over IPv6 may support nothing else. */
    @Test
    void shouldListAddressesOfTheFamilyThatTheClientUsed() {
        assertThat(addresses("fd00::1")).containsExactly("fd00:0:0:0:0:0:0:1", "fd00:0:0:0:0:0:0:2");
    }

    @Test
    void shouldDropRemovedMembersAndFindThemAgain() {
        names.remove("pool-b-0");
        time.pass(5_000);
        assertThat(addresses(SELF)).containsExactly(SELF, "10.0.0.3");

        names.put("pool-b-0", List.of("10.0.0.9"));
        time.pass(5_000);
        assertThat(addresses(SELF)).containsExactly(SELF, "10.0.0.9", "10.0.0.3");
    }

    @Test
    void shouldFollowThePoolWhenItGrows() {
        members = MemberList.parse("a/pool-a-0,a/pool-a-1", 8010);
        names.put("pool-a-1", List.of("10.0.0.4"));
        time.pass(5_000);

        assertThat(addresses(SELF)).containsExactly(SELF, "10.0.0.4");
    }

    /** Otherwise all clients would move to one member whenever the cluster's DNS is unavailable. */
    @Test
    void shouldKeepAllMembersWhileNoNameCanBeResolved() {
        names.clear();
        time.pass(60_000);

        assertThat(addresses(SELF)).containsExactly(SELF, "10.0.0.2", "10.0.0.3");
    }

    @Test
    void shouldBeFoundThroughAForwardedPort() {
        assertThat(addresses("127.0.0.1")).containsExactly("127.0.0.1");
    }
}
