package dev.tepui.storage.pool.request.protection;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.store.CopySpace;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which members are low on disk space or vector memory. This node checks itself ten times per second. It polls
 * the other members once per second, or ten times while its own volume is nearly low; in a large pool it polls the
 * members of other cells in rotation. An unreachable member keeps its last reported state. Thread-safe.
 */
public final class ResourcePressure {
    private static final Logger LOG = LoggerFactory.getLogger(ResourcePressure.class);
    /** Response bit: the volume is low. */
    private static final int VOLUME = 1;

    /** Response bit: vector memory is nearly full. */
    private static final int VECTORS = 2;

    /**
     * A check costs one system call. In one second, writers on a fast disk use 100 MiB, the whole reserve of a 1 GiB
     * volume (measured).
     */
    private static final long POLL_MILLIS = 100;

    private static final int POLLS_PER_REQUEST = 10;

    /**
     * The number of members of other cells polled per round; otherwise a pool of a thousand would send a million
     * messages per second. Each member of such a pool is polled twice a minute, before it can use up its reserve.
     */
    private static final int ASKED_AT_ONCE = 32;

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /**
     * This node's volume.
     *
     * @param totalBytes the size of the file system
     * @param freeBytes the space still available to files
     * @param reserve the reserve in bytes, or {@link Disk#AUTOMATIC_RESERVE}
     */
    public record Volume(LongSupplier totalBytes, LongSupplier freeBytes, long reserve) {
        public CopySpace copySpace() {
            return new CopySpace(freeBytes, () -> Disk.reserveBytes(totalBytes.getAsLong(), reserve));
        }
    }

    /** The members that are low on one resource. */
    private record LowMembers(String resource, Set<Member> members) {
        LowMembers(String resource) {
            this(resource, ConcurrentHashMap.newKeySet());
        }

        void note(Member member, boolean isShort) {
            if (isShort && members.add(member)) {
                LOG.warn("a member's resource is almost full resource={} member={}", resource, member.host());
            } else if (!isShort && members.remove(member)) {
                LOG.info("a member's resource has free space again resource={} member={}", resource, member.host());
            }
        }
    }

    private final Supplier<Placement> placement;
    private final Member self;
    private final Messenger messenger;
    private final Volume volume;
    private final BooleanSupplier areVectorsFull;
    private final LowMembers volumes = new LowMembers("volume");
    private final LowMembers vectors = new LowMembers("vectorMemory");
    private volatile Disk disk;
    private final PeriodicTask task;
    /** Accessed by one task at a time. */
    private int polls;

    /** The position in the rotation over the members of other cells. Accessed by one task at a time. */
    private int turn;

    /**
     * Checks this node's volume once; {@link #start} starts polling.
     *
     * @param areVectorsFull whether this node's vector memory is nearly full; always false while no table has a vector
     *     index
     */
    public ResourcePressure(
            Supplier<Placement> placement,
            Member self,
            Messenger messenger,
            Scheduler scheduler,
            Volume volume,
            BooleanSupplier areVectorsFull) {
        this.placement = placement;
        this.self = self;
        this.messenger = messenger;
        this.volume = volume;
        this.areVectorsFull = areVectorsFull;
        this.disk = poll(false);
        this.task = PeriodicTask.of("free-space-polling", POLL_MILLIS, scheduler, this::pollAgain);
    }

    /** Starts checking this node and polling the others. */
    public void start() {
        task.startNow();
    }

    /** Stops polling. */
    public void close() {
        task.close();
    }

    /** Returns this node's volume as of the last check. */
    public Disk disk() {
        return disk;
    }

    /** Returns the space that must stay free on this node's volume. */
    public long reserveBytes() {
        return Disk.reserveBytes(disk.totalBytes(), volume.reserve());
    }

    /**
     * Returns whether a group must accept no more data, because it would lose quorum if its voters with low volumes
     * filled up. A moving group needs the volumes at both ends.
     */
    public boolean areDisksTooLowFor(int group) {
        if (volumes.members().isEmpty()) {
            return false;
        }
        Placement placement = this.placement.get();
        return lacksRoomyMajority(placement.voters(group)) || lacksRoomyMajority(placement.formerVoters(group));
    }

    private boolean lacksRoomyMajority(List<Member> voters) {
        long roomy = voters.stream()
                .filter(voter -> !volumes.members().contains(voter))
                .count();
        return roomy * 2 <= voters.size();
    }

    /** Returns whether any member is low on vector memory. */
    public boolean isMemoryForVectorsLow() {
        return !vectors.members().isEmpty();
    }

    /** Returns whether any voter of a group is low on vector memory. Every voter must hold all the group's vectors. */
    public boolean isMemoryForVectorsLowFor(int group) {
        return isMemoryForVectorsLow() && placement.get().voters(group).stream().anyMatch(vectors.members()::contains);
    }

    /** Registers the handler of other members' requests for this member's shortages. */
    public void registerHandlers(MessageDispatcher messages) {
        messages.registerWithoutBody(this::handle, MessageKind.SHORTAGES);
    }

    /** Responds to a message of another member; never blocks, never fails. */
    public CompletionStage<byte[]> handle() {
        int response = (disk.low() ? VOLUME : 0) | (areVectorsFull.getAsBoolean() ? VECTORS : 0);
        return CompletableFuture.completedFuture(new byte[] {(byte) response});
    }

    private void pollAgain() {

        disk = poll(disk.low());
        volumes.note(self, disk.low());
        vectors.note(self, areVectorsFull.getAsBoolean());
        if (disk.nearlyLow() || polls % POLLS_PER_REQUEST == 0) {
            askAll();
        }
        polls++;
    }

    private void askAll() {
        List<Member> members = placement.get().allMembers();
        volumes.members().retainAll(members);
        vectors.members().retainAll(members);
        List<Member> others =
                members.stream().filter(member -> member.cell() != self.cell()).toList();
        int asked = Math.min(others.size(), ASKED_AT_ONCE);
        for (int i = 0; i < asked; i++) {
            ask(others.get(turn++ % others.size()));
        }
        members.stream()
                .filter(member -> member.cell() == self.cell() && !member.equals(self))
                .forEach(this::ask);
    }

    /** A member that does not respond is polled again in the next round. */
    private void ask(Member member) {
        messenger
                .send(member.address(), MessageKind.SHORTAGES.withoutBody(), TIMEOUT)
                .thenAccept(response -> {
                    if (response.length == 1) {
                        volumes.note(member, (response[0] & VOLUME) != 0);
                        vectors.note(member, (response[0] & VECTORS) != 0);
                    }
                });
    }

    private Disk poll(boolean wasLow) {
        return Disk.of(volume.totalBytes().getAsLong(), volume.freeBytes().getAsLong(), volume.reserve(), wasLow);
    }
}
