package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.pool.VersionState;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.Placements;
import dev.tepui.storage.task.PeriodicWorker;
import dev.tepui.storage.task.Scheduler;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the pool version, on the catalogue's leader, once every member has just reported that it supports a newer one.
 * A member that does not respond counts as one of the previous release, so it prevents only the newest version. No
 * queries are sent while the pool has the newest version that this binary supports.
 *
 * <p>A member that is downgraded between its response and the version change stops its catalogue replica, and starts
 * only with a binary that supports the version. The same applies to every member that is downgraded later.
 */
public final class PoolVersionUpgrader extends PeriodicWorker {
    private static final Logger LOG = LoggerFactory.getLogger(PoolVersionUpgrader.class);

    private static final long PERIOD_MILLIS = 500;

    /** A new pool serves nothing until its version is raised. */
    private static final long STARTUP_PERIOD_MILLIS = 50;

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Groups groups;
    private final Placements placements;
    private final IntPredicate leads;
    private final Member self;
    private final Messenger messenger;
    private volatile List<String> keptBackBy = List.of();

    /** @param leads whether this node leads a group */
    public PoolVersionUpgrader(
            Groups groups,
            Placements placements,
            IntPredicate leads,
            Member self,
            Messenger messenger,
            Scheduler scheduler) {
        super("pool-version-upgrade", PERIOD_MILLIS, scheduler);
        this.groups = groups;
        this.placements = placements;
        this.leads = leads;
        this.self = self;
        this.messenger = messenger;
        task.withDelay(() -> placements.supportedVersion().isDone() ? PERIOD_MILLIS : STARTUP_PERIOD_MILLIS);
    }

    /** Returns the pool's version state as this node sees it. */
    public VersionState state() {
        return new VersionState(placements.poolVersion(), PoolVersion.NEWEST, keptBackBy);
    }

    /** Registers the handler of the leader's requests for the newest supported pool version. */
    public void registerHandlers(MessageDispatcher messages) {
        messages.register(message -> handle(), MessageKind.NEWEST_VERSION);
    }

    /** Responds to a message of another member; never blocks, never fails. */
    public CompletionStage<byte[]> handle() {
        return CompletableFuture.completedFuture(
                ByteBuffer.allocate(Integer.BYTES).putInt(PoolVersion.NEWEST).array());
    }

    @Override
    protected CompletionStage<Void> round() {
        if (!leads.test(Replica.CATALOGUE) || placements.poolVersion() >= PoolVersion.NEWEST) {
            keptBackBy = List.of();
            return CompletableFuture.completedFuture(null);
        }
        Map<String, CompletableFuture<Integer>> responses = new TreeMap<>();
        for (Member member : placements.get().allMembers()) {
            responses.put(member.host(), queryVersion(member).toCompletableFuture());
        }
        return CompletableFuture.allOf(responses.values().toArray(CompletableFuture[]::new))
                .thenCompose(all -> {
                    Map<String, Integer> known = new TreeMap<>();
                    responses.forEach((host, response) -> known.put(host, response.join()));
                    return raise(known);
                });
    }

    /** Returns the newest version that a member is known to support; never fails. */
    private CompletionStage<Integer> queryVersion(Member member) {
        if (member.equals(self)) {
            return CompletableFuture.completedFuture(PoolVersion.NEWEST);
        }
        return messenger
                .send(member.address(), MessageKind.NEWEST_VERSION.withoutBody(), TIMEOUT)
                .thenApply(response -> ByteBuffer.wrap(response).getInt())
                .exceptionally(silent -> PoolVersion.PREVIOUS);
    }

    private CompletionStage<Void> raise(Map<String, Integer> known) {
        int version = PoolVersion.NEWEST;
        for (int knows : known.values()) {
            version = Math.min(version, knows);
        }
        note(known.entrySet().stream()
                .filter(member -> member.getValue() < PoolVersion.NEWEST)
                .map(Map.Entry::getKey)
                .toList());
        if (version <= placements.poolVersion()) {
            return CompletableFuture.completedFuture(null);
        }
        LOG.info("raising the pool version, which all members support version={}", version);
        return groups.write(Replica.CATALOGUE, new Command.RaiseVersion(version))
                .thenApply(reply -> null);
    }

    private void note(List<String> members) {
        if (!members.equals(keptBackBy) && !members.isEmpty()) {
            LOG.info(
                    "pool version not raised because members run an older release or are unreachable version={}"
                            + " members={}",
                    placements.poolVersion(),
                    members);
        }
        keptBackBy = members;
    }
}
