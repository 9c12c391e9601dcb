package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The pool's time: the median of the clocks in this member's cell, one per zone. One wrong clock out of three has no
 * effect, even if it is this member's own.
 *
 * <p>Each clock is compared with this member's monotonic clock, and a comparison stays valid for a while after its
 * member becomes unreachable. With an even number of clocks there is no majority between the two middle ones, so the
 * readings of {@link PoolTime} differ. Thread-safe.
 */
public final class PoolClock implements PoolTime {
    private static final long ASK_MILLIS = 1_000;

    /**
     * The polling interval while the time is unknown. A member that has just started should know it before it handles
     * requests.
     */
    private static final long ASK_SOON_MILLIS = 100;

    /** A slower response is too imprecise. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** Two monotonic clocks drift apart by less than a tenth of a second in this time, at 100 parts per million. */
    private static final long OFFSET_TTL_MILLIS = 600_000;

    /** Two clocks that differ by more do not confirm each other. */
    private static final long AGREEMENT_MILLIS = 60_000;

    /** The offset of a member's clock from this node's monotonic clock, measured at monotonic time {@code atMillis}. */
    private record ClockOffset(long aheadMillis, long atMillis) {}

    private final Supplier<Placement> placement;
    private final Member self;
    private final Messenger messenger;
    private final Scheduler scheduler;
    private final LongSupplier epochMillis;

    private final PeriodicTask task;
    private final Map<Member, ClockOffset> comparisons = new ConcurrentHashMap<>();

    /** The members whose clocks count. */
    private volatile List<Member> cell;

    /** The offset of the pool time from this node's monotonic clock. Cached, because every request reads it. */
    private volatile OptionalLong ahead = OptionalLong.empty();

    /** The offset for {@link #estimateMillis}. */
    private volatile OptionalLong estimateAhead = OptionalLong.empty();

    /** Whether a majority of the clocks has ever agreed. Until then, the estimate may be one wrong clock. */
    private volatile boolean hasAgreed;

    /**
     * Creates the clock; {@link #start} starts polling.
     *
     * @param epochMillis this node's wall clock
     */
    public PoolClock(
            Supplier<Placement> placement,
            Member self,
            Messenger messenger,
            Scheduler scheduler,
            LongSupplier epochMillis) {
        this.placement = placement;
        this.self = self;
        this.messenger = messenger;
        this.scheduler = scheduler;
        this.epochMillis = epochMillis;
        this.cell = cellIn(placement.get()).orElseThrow();
        this.task = PeriodicTask.of("pool-clock", ASK_MILLIS, scheduler, this::askAll)
                .withDelay(() -> ahead.isEmpty() ? ASK_SOON_MILLIS : ASK_MILLIS);
        compareOwn();
    }

    /** Starts polling the other members. */
    public void start() {
        task.startNow();
    }

    /** Stops polling. */
    public void close() {
        task.close();
    }

    @Override
    public OptionalLong millis() {
        return epochMillis(ahead);
    }

    @Override
    public OptionalLong estimateMillis() {
        return hasAgreed ? epochMillis(estimateAhead) : OptionalLong.empty();
    }

    @Override
    public long timestampMillis() {
        OptionalLong estimate = epochMillis(estimateAhead);
        return estimate.isPresent() ? estimate.getAsLong() : this.epochMillis.getAsLong();
    }

    private OptionalLong epochMillis(OptionalLong offset) {
        return offset.isEmpty() ? offset : OptionalLong.of(scheduler.nowMillis() + offset.getAsLong());
    }

    /** Returns how far this node's wall clock is ahead of the pool time. Empty whenever {@link #millis} is. */
    public OptionalLong ownAheadMillis() {
        OptionalLong now = millis();
        return now.isEmpty() ? now : OptionalLong.of(this.epochMillis.getAsLong() - now.getAsLong());
    }

    private synchronized void update(long now) {
        long[] known = cell.stream()
                .map(comparisons::get)
                .filter(Objects::nonNull)
                .filter(comparison -> now - comparison.atMillis() <= OFFSET_TTL_MILLIS)
                .mapToLong(ClockOffset::aheadMillis)
                .sorted()
                .toArray();
        if (known.length * 2 <= cell.size()) {
            ahead = OptionalLong.empty();
            return;
        }
        long lowerMedian = known[(known.length - 1) / 2];
        long upperMedian = known[known.length / 2];
        // The previous estimate breaks the tie. Without one, a timestamp that is too late is the safer error.
        estimateAhead = OptionalLong.of(Math.clamp(estimateAhead.orElse(upperMedian), lowerMedian, upperMedian));
        hasAgreed |= upperMedian - lowerMedian <= AGREEMENT_MILLIS;
        ahead = OptionalLong.of(lowerMedian);
    }

    /** Registers the handler of other members' requests for the time. */
    public void registerHandlers(MessageDispatcher messages) {
        messages.registerWithoutBody(this::handle, MessageKind.CLOCK);
    }

    /** Responds to a message of another member; never blocks, never fails. */
    public CompletionStage<byte[]> handle() {
        return CompletableFuture.completedFuture(ByteBuffer.allocate(Long.BYTES)
                .putLong(this.epochMillis.getAsLong())
                .array());
    }

    /** New members are polled before their clocks count, so that the time stays known. */
    private void askAll() {
        Placement placement = this.placement.get();
        cell = cellIn(placement).orElse(cell);
        compareOwn();
        Stream.concat(cell.stream(), placement.members().cell(self.cell()).stream())
                .distinct()
                .filter(member -> !member.equals(self))
                .forEach(this::ask);
    }

    /** Empty for a placement from before this member joined, which its catalogue may replay. */
    private Optional<List<Member>> cellIn(Placement placement) {
        return Stream.of(placement.formerMembers(), placement.members())
                .filter(members -> members.contains(self))
                .findFirst()
                .map(members -> members.cell(self.cell()));
    }

    /** A member that does not respond is polled again in the next round. */
    private void ask(Member member) {
        long asked = scheduler.nowMillis();
        messenger
                .send(member.address(), MessageKind.CLOCK.withoutBody(), TIMEOUT)
                .thenAccept(response -> {
                    if (response.length == Long.BYTES) {
                        compare(member, ByteBuffer.wrap(response).getLong(), asked);
                    }
                });
    }

    private void compareOwn() {
        compare(self, this.epochMillis.getAsLong(), scheduler.nowMillis());
    }

    /** The other clock was read between request and response; assume the midpoint. */
    private void compare(Member member, long epochMillis, long askedMillis) {
        long now = scheduler.nowMillis();
        if (now - askedMillis <= TIMEOUT.toMillis()) {
            comparisons.put(member, new ClockOffset(epochMillis - (askedMillis + now) / 2, now));
            update(now);
        }
    }
}
