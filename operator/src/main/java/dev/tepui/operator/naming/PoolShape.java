package dev.tepui.operator.naming;

import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePool;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The members that a pool runs. After the bootstrap they follow the status, because the spec is only their goal.
 *
 * @param zones the zones that hold the data
 * @param nextZones the zones to which the pool is changing; empty if it is not
 * @param replacing the pod for which a stand-in runs; null if there is none
 */
public record PoolShape(PoolNames names, int cells, List<PoolZone> zones, List<PoolZone> nextZones, String replacing) {
    /** Takes the place of a zone in the names and labels of the stand-in. */
    public static final String STAND_IN = "stand-in";

    /** No cell has this number, so a constraint that spreads a cell over nodes does not count the stand-in. */
    public static final int STAND_IN_ORDINAL = 100;

    public static PoolShape of(StoragePool pool) {
        PoolNames names = PoolNames.of(pool);
        int cells = Member.cells(pool);
        return recorded(pool)
                .map(state -> new PoolShape(names, cells, state.zones(), state.nextZones(), state.replacing()))
                .orElseGet(() -> new PoolShape(names, cells, pool.getSpec().zones, List.of(), null));
    }

    /** Empty until the pool has bootstrapped. */
    public static Optional<PoolMembership> recorded(StoragePool pool) {
        return Optional.ofNullable(pool.getStatus()).map(status -> status.membership);
    }

    /** The class for new volumes; null for the cluster's default. A reverted change returns to the former class. */
    public static String storageClass(StoragePool pool) {
        String named = pool.getSpec().storage.storageClassName();
        return named != null
                ? named
                : recorded(pool).map(PoolMembership::formerStorageClassName).orElse(null);
    }

    public PoolShape withCells(int count) {
        return new PoolShape(names, count, zones, nextZones, replacing);
    }

    public PoolShape changingTo(List<PoolZone> next) {
        return new PoolShape(names, cells, zones, next, null);
    }

    public PoolShape withStandInFor(Member member) {
        return new PoolShape(names, cells, zones, List.of(), member.pod());
    }

    public PoolShape settledIn(List<PoolZone> last) {
        return new PoolShape(names, cells, last, List.of(), null);
    }

    public boolean isChanging() {
        return !nextZones.isEmpty() || replacing != null;
    }

    /** The zones that have a StatefulSet. */
    public List<PoolZone> runningZones() {
        List<String> present = namesOf(zones);
        return Stream.concat(zones.stream(), nextZones.stream().filter(zone -> !present.contains(zone.name())))
                .toList();
    }

    public static List<String> namesOf(List<PoolZone> zones) {
        return zones.stream().map(PoolZone::name).toList();
    }

    /** The members before the change, in zone-major order. Nodes derive the cells from this order. */
    public List<Member> members() {
        return membersIn(zones);
    }

    /** The members in the next zones, or with the stand-in. */
    public List<Member> nextMembers() {
        return membersIn(nextZones.isEmpty() ? zones : nextZones).stream()
                .map(member -> member.pod().equals(replacing)
                        ? new Member(member.zone(), member.cell(), standInHost())
                        : member)
                .toList();
    }

    public List<Member> runningMembers() {
        return isChanging()
                ? Stream.concat(members().stream(), nextMembers().stream())
                        .distinct()
                        .toList()
                : members();
    }

    /** The member for which a stand-in runs. */
    public Optional<Member> replaced() {
        return members().stream()
                .filter(member -> member.pod().equals(replacing))
                .findFirst();
    }

    /** The pods that one of the pool's StatefulSets has while it runs. */
    public List<String> podsOf(String statefulSet) {
        return statefulSet.equals(names.statefulSet(STAND_IN))
                ? List.of(Member.podOf(standInHost()))
                : IntStream.range(0, cells)
                        .mapToObj(cell -> statefulSet + "-" + cell)
                        .toList();
    }

    /** The stand-in as the member of its own StatefulSet. */
    public Member standInMember() {
        return new Member(STAND_IN, 0, standInHost());
    }

    public String standInHost() {
        return names.host(STAND_IN, STAND_IN_ORDINAL);
    }

    private List<Member> membersIn(List<PoolZone> some) {
        return namesOf(some).stream()
                .flatMap(zone ->
                        IntStream.range(0, cells).mapToObj(cell -> new Member(zone, cell, names.host(zone, cell))))
                .toList();
    }
}
