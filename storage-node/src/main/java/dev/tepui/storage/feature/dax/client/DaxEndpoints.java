package dev.tepui.storage.feature.dax.client;

import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Serves DAX endpoint discovery: the IP addresses of the pool's members. Clients poll this list every few seconds and
 * connect to each member. All members return the same list, so that clients need not update theirs.
 *
 * <p>Unauthenticated clients get the list too. Clients treat a denial as an unreachable member, and report "no healthy
 * endpoints" or "not able to resolve address" instead of the problem with their key. They get that error with their
 * first operation. Thread-safe. Responses never wait for DNS resolution.
 */
public final class DaxEndpoints {
    /** The interval at which clients poll. */
    private static final long PERIOD_MILLIS = 4_000;

    /** Some clients send writes only to nodes with this role, and every member accepts writes. */
    private static final int LEADER = 1;

    /**
     * Changes when a DAX cluster has recovered from a failure that its clients wait out. A pool never makes them wait.
     */
    private static final int SESSION = 1;

    /** Finds the addresses of a host; may block. */
    @FunctionalInterface
    interface Resolver {
        InetAddress[] addresses(String host) throws UnknownHostException;
    }

    private record Node(int id, Member member, InetAddress address) {}

    private final Supplier<List<Member>> members;
    private final Member self;
    private final Resolver resolver;

    /** Keyed by host name. A host without addresses has been removed. Empty until names can be resolved. */
    private volatile Map<String, List<InetAddress>> addresses = Map.of();

    /**
     * Starts resolving host names periodically.
     *
     * @param members supplies the pool's current members
     * @param self this member
     */
    public DaxEndpoints(Supplier<List<Member>> members, Member self, Scheduler scheduler) {
        this(members, self, scheduler, scheduler.machine().waitingThreads("dax-endpoints"), InetAddress::getAllByName);
    }

    DaxEndpoints(
            Supplier<List<Member>> members, Member self, Scheduler scheduler, Executor blocking, Resolver resolver) {
        this.members = members;
        this.self = self;
        this.resolver = resolver;
        new PeriodicTask(
                        "dax-endpoint-resolution",
                        PERIOD_MILLIS,
                        scheduler,
                        () -> CompletableFuture.runAsync(this::resolve, blocking))
                .startNow();
    }

    /** A member that cannot resolve its own name cannot conclude that others have been removed. */
    private void resolve() {
        List<InetAddress> own = resolve(self.host());
        if (own.isEmpty()) {
            return;
        }
        Map<String, List<InetAddress>> found = new HashMap<>(Map.of(self.host(), own));
        members.get().forEach(member -> found.computeIfAbsent(member.host(), this::resolve));
        addresses = found;
    }

    private List<InetAddress> resolve(String host) {
        try {
            return List.of(resolver.addresses(host));
        } catch (UnknownHostException gone) {
            return List.of();
        }
    }

    /**
     * Writes the endpoint list for a client.
     *
     * @param reached the address and port at which the client connected to this member. The other members use the same
     *     port. A client that connected through another address, such as a forwarded port, gets only this member
     */
    public void write(InetSocketAddress reached, CborWriter out) {
        List<Node> nodes = nodes(reached.getAddress());
        out.beginArray(nodes.size());
        for (Node node : nodes) {
            out.beginMap(7);
            out.key(0).number(node.id());
            out.key(1).text(node.member().host());
            out.key(2).bytes(node.address().getAddress());
            out.key(3).number(reached.getPort());
            out.key(4).number(LEADER);
            out.key(5).text(node.member().zone());
            out.key(6).number(SESSION);
            out.endMap();
        }
        out.endArray();
    }

    private List<Node> nodes(InetAddress reached) {
        Map<String, List<InetAddress>> known = addresses;
        if (!known.getOrDefault(self.host(), List.of()).contains(reached)) {
            return List.of(new Node(0, self, reached));
        }
        List<Member> all = members.get();
        List<Node> nodes = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Member member = all.get(i);
            int id = i;
            known.getOrDefault(member.host(), List.of()).stream()
                    .filter(address -> address.getClass() == reached.getClass())
                    .findFirst()
                    .ifPresent(address -> nodes.add(new Node(id, member, address)));
        }
        return nodes;
    }
}
