package dev.tepui.storage.pool;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.CopySpace;
import dev.tepui.storage.pool.integrity.copy.StateCopy;
import dev.tepui.storage.pool.integrity.poison.PoisonEntries;
import dev.tepui.storage.pool.integrity.poison.StoppedReplicas;
import dev.tepui.storage.pool.integrity.repair.ReplicaRepairs;
import dev.tepui.storage.pool.member.membership.CatchUpTracker;
import dev.tepui.storage.pool.member.membership.ForcedRecovery;
import dev.tepui.storage.pool.member.membership.Membership;
import dev.tepui.storage.pool.member.membership.Readiness;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.request.placement.Router;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;

/** Assembles the components that keep this member's replicas running, and derives its readiness from them. */
final class ReplicaSupervision implements AutoCloseable {

    final Membership membership;
    final ForcedRecovery recovery;
    final PoisonEntries poisonEntries;
    final ReplicaRepairs repairs;

    private final PoolMember.Parts parts;
    private final LocalGroups locals;
    private final ExecutorService blocking;
    private final CatchUpTracker catchUp;
    private final StoppedReplicas stopped;
    private final StateCopy copy;

    ReplicaSupervision(PoolMember.Parts parts, LocalGroups locals, Router router) {
        this.parts = parts;
        this.locals = locals;
        blocking = parts.scheduler().machine().newPool("membership", 1, Integer.MAX_VALUE);
        catchUp = new CatchUpTracker(router::barrier, locals::appliedIndex, parts.scheduler());
        locals.setCatchUpTracker(catchUp);
        stopped = new StoppedReplicas(
                locals, parts.consensus(), parts.store(), parts.directory().poison());
        CopySpace space = parts.volume().copySpace();
        copy = new StateCopy(parts.self(), parts.consensus().messenger(), parts.scheduler(), stopped, space);
        repairs = new ReplicaRepairs(
                new ReplicaRepairs.Parts(
                        parts.placements(),
                        parts.self(),
                        parts.directory(),
                        parts.consensus(),
                        stopped,
                        parts.scheduler(),
                        blocking,
                        parts.store(),
                        space,
                        locals,
                        copy,
                        router.admission().budget()),
                this::isWhole);
        membership = new Membership(
                new Membership.Parts(
                        parts.placements(),
                        parts.self(),
                        parts.directory(),
                        parts.consensus(),
                        stopped,
                        parts.scheduler(),
                        blocking,
                        parts.ready()),
                repairs.sources());
        recovery = new ForcedRecovery(
                parts.placements(),
                parts.self(),
                parts.directory(),
                parts.consensus(),
                stopped,
                parts.scheduler(),
                blocking,
                locals);
        poisonEntries = new PoisonEntries(
                parts.placements(),
                parts.self(),
                parts.consensus(),
                parts.scheduler(),
                blocking,
                stopped,
                copy,
                locals::catalogue);
        locals.onSplit(membership::onSplit);
        // While the member starts, its catalogue can be of any age.
        membership
                .complete()
                .thenRun(() -> parts.directory()
                        .incidents()
                        .followZones(() -> parts.placements().get().isReplicated()));
    }

    void registerHandlers(MessageDispatcher messages) {
        membership.registerHandlers(messages);
        poisonEntries.registerHandlers(messages);
        copy.registerHandlers(messages);
        repairs.registerHandlers(messages);
    }

    void start() {
        recovery.start();
        poisonEntries.start();
        repairs.start();
    }

    private boolean isWhole() {
        return Readiness.of(membership.phase(), membership.localGroups(), replicas(), catchUp::wasCaughtUp)
                .ready();
    }

    Readiness readiness() {
        Optional<String> isolation = recovery.isolation();
        if (isolation.isPresent()) {
            locals.stopServing();
            return Readiness.not(isolation.get());
        }
        List<Replica.Status> replicas = replicas();
        // A client may send requests as soon as this node reports ready, so the replicas must serve by then.
        locals.refresh(replicas);
        if (parts.placements().get().excludes(parts.self())) {
            return Readiness.not("the member is not in the pool's placement");
        }
        Set<Integer> poisoned = stopped.entries().keySet();
        List<Integer> expected = new ArrayList<>(membership.localGroups());
        expected.removeAll(poisoned);
        List<Replica> stalled = withoutProgress(expected);
        Readiness readiness = Readiness.of(membership.phase(), expected, replicas, catchUp::wasCaughtUp)
                .withoutProgress(
                        stalled.stream().map(Replica::group).toList(),
                        stalled.stream()
                                .anyMatch(replica -> replica.isWithdrawn()
                                        || !replica.progress().isStuck()))
                .withStopped(poisoned)
                .withDamage(parts.directory().incidents())
                .withDisk(parts.consensus().diskHealth(), expected.stream().anyMatch(locals::isWithdrawn));
        if (readiness.ready()) {
            return readiness;
        }
        locals.serveStalled(replicas, parts.consensus().recovery().stalled());
        return expected.stream().allMatch(locals::serves) ? readiness.servingReads() : readiness;
    }

    private List<Replica> withoutProgress(List<Integer> groups) {
        return groups.stream()
                .flatMap(group -> parts.consensus().replica(group).stream())
                .filter(replica -> replica.progress() != Replica.Progress.NORMAL)
                .toList();
    }

    List<String> failures() {
        if (recovery.isFenced()) {
            return List.of("a forced recovery has fenced this member; it deletes its data at the next start");
        }
        Stream<String> failed = replicas().stream()
                .filter(replica -> Readiness.isFailed(replica) && !repairs.handlesFailureOf(replica.group()))
                .map(replica -> Replica.nameOf(replica.group()) + " has failed; see the member's log");
        // A restart cannot help a disk, and all members may share its fault.
        Stream<String> hung = parts.consensus().replicas().stream()
                .filter(replica -> replica.progress() == Replica.Progress.HUNG)
                .filter(replica -> parts.consensus().diskHealth().isHealthy())
                .map(replica -> Replica.nameOf(replica.group()) + " has applied nothing for two minutes");
        return Stream.concat(failed, hung).toList();
    }

    List<Replica.Status> replicas() {
        return parts.consensus().replicas().stream()
                .map(Replica::status)
                .sorted(Comparator.comparingInt(Replica.Status::group))
                .toList();
    }

    void stop() {
        catchUp.close();
        membership.close();
        recovery.close();
        poisonEntries.close();
        repairs.close();
        copy.close();
    }

    @Override
    public void close() {
        blocking.shutdownNow();
        stopped.closeFiles();
    }
}
