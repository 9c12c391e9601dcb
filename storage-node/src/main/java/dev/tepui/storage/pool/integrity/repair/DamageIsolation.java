package dev.tepui.storage.pool.integrity.repair;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.integrity.damage.Incidents;
import dev.tepui.storage.pool.member.membership.NodeDirectory;
import dev.tepui.storage.task.Stages;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps reads and leadership away from this member while it has damage and others do not. Non-blocking. */
final class DamageIsolation {

    private static final Logger LOG = LoggerFactory.getLogger(DamageIsolation.class);

    private final NodeDirectory directory;
    private final Supplier<Placement> placement;
    private final Consensus consensus;
    private final RepairableGroups groups;
    private final Incidents incidents;
    private final OtherCopies copies;

    /** The damaged groups of which no other member had an intact replica at the last poll. */
    private Set<Integer> withoutAlternative = Set.of();

    private int rounds;

    DamageIsolation(
            NodeDirectory directory,
            Supplier<Placement> placement,
            Consensus consensus,
            RepairableGroups groups,
            OtherCopies copies) {
        this.directory = directory;
        this.placement = placement;
        this.consensus = consensus;
        this.groups = groups;
        incidents = directory.incidents();
        this.copies = copies;
    }

    DamageScope scope() {
        SortedMap<Integer, Optional<Shard>> replicas = new TreeMap<>();
        Stream.concat(Stream.of(Replica.CATALOGUE), directory.node().replicas().stream())
                .forEach(group -> replicas.put(group, groups.owned(group)));
        return new DamageScope(replicas, placement.get().layout());
    }

    /** The replicas that cannot be read completely, or have diverged. */
    Set<Integer> damagedGroups() {
        return incidents.present().stream()
                .flatMap(found -> scope().unreadableGroups(found).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The replicas that a repair of this damage discards. */
    Set<Integer> groupsOf(Stream<Damage> damage) {
        return damage.flatMap(found -> scope().groups(found).stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Without an alternative, a replica serves what its checksums confirm. A diverged one has no such protection. */
    synchronized void redirectReads() {
        Set<Integer> avoided = incidents.hasOtherCopies() ? damagedGroups() : new TreeSet<>();
        withoutAlternative = avoided.isEmpty() ? Set.of() : withoutAlternative;
        avoided.removeAll(withoutAlternative);
        avoided.addAll(groupsOf(incidents.present().stream().filter(damage -> damage.file() == null)));
        groups.avoidReads(Set.copyOf(avoided));
    }

    /** Polls the other members and transfers leaderships, if there is damage. One call at a time. */
    CompletionStage<Void> run() {
        if (incidents.present().isEmpty() || !incidents.hasOtherCopies()) {
            return CompletableFuture.completedFuture(null);
        }
        rounds++;
        return copies.poll().thenCompose(health -> {
            Set<Integer> damaged = damagedGroups();
            synchronized (this) {
                withoutAlternative = damaged.stream()
                        .filter(group -> health.intact(group).isEmpty())
                        .collect(Collectors.toSet());
            }
            redirectReads();
            return Stages.all(consensus.replicas().stream()
                    .filter(Replica::isLeader)
                    .map(replica -> transfer(
                            replica, health.betterLeaders(replica.status(), damaged.contains(replica.group())))));
        });
    }

    /** The candidates take turns, because one may be too far behind. */
    private CompletableFuture<Void> transfer(Replica replica, List<Member> candidates) {
        if (candidates.isEmpty() || replica.stepDownIfAdding()) {
            return CompletableFuture.completedFuture(null);
        }
        Member next = candidates.get(Math.floorMod(rounds + replica.group(), candidates.size()));
        LOG.info("transferring leadership away from damaged data group={} member={}", replica.group(), next.host());
        return replica.transferLeadership(next.address()).toCompletableFuture().exceptionally(failure -> {
            LOG.info("cannot transfer leadership group={} reason={}", replica.group(), FailureText.of(failure));
            return null;
        });
    }
}
