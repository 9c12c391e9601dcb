package dev.tepui.operator.naming;

import dev.tepui.crd.v1alpha1.PoolVersionStatus;
import dev.tepui.crd.v1alpha1.ResourceStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One member of a pool: the storage node of one cell in one zone.
 *
 * @param zone the name of the zone
 * @param cell the index within the zone, equal to the pod's ordinal unless it is a stand-in
 * @param host the host name at which other members and the operator reach it
 */
public record Member(String zone, int cell, String host) {

    /** The pool version of the previous release. The operator only upgrades a pool with an older version. */
    public static final int OLDEST_SUPPORTED_VERSION = 15;

    /** The first pool version that keeps deleted tables and backups, and drains the sinks of a deleted table. */
    private static final int UNDO = 16;

    public String pod() {
        return podOf(host);
    }

    /** The name of the member's PVC. */
    public String claim() {
        return PoolNames.DATA_VOLUME + "-" + pod();
    }

    /** The host names of the running members, in zone-major order. */
    public static List<String> hosts(StoragePool pool) {
        return of(pool).stream().map(Member::host).toList();
    }

    /** The name of the pod that has a host name. */
    public static String podOf(String host) {
        int dot = host.indexOf('.');
        return dot < 0 ? host : host.substring(0, dot);
    }

    /** The members that run, in zone-major order. Those that a change adds come last. */
    public static List<Member> of(StoragePool pool) {
        return PoolShape.of(pool).runningMembers();
    }

    /** The members that would run with the given number of cells. */
    public static List<Member> of(StoragePool pool, int cells) {
        return PoolShape.of(pool).withCells(cells).runningMembers();
    }

    /**
     * The number of cells with running members. It can differ from the spec, because a shrinking pool keeps members
     * until they hold no data.
     */
    public static int cells(StoragePool pool) {
        Integer running = pool.getStatus() == null ? null : pool.getStatus().cells;
        return running == null ? pool.getSpec().cells : running;
    }

    /** Whether the pool's spec requests hibernation. */
    public static boolean areHibernated(StoragePool pool) {
        return Boolean.TRUE.equals(pool.getSpec().hibernated);
    }

    /** Whether the pool has ever been bootstrapped, according to its status. */
    public static boolean areBootstrapped(StoragePool pool) {
        return pool.getStatus() != null && Boolean.TRUE.equals(pool.getStatus().formed);
    }

    /**
     * Whether the pool has started and reported a supported version. Until then, the operator leaves its data alone.
     */
    public static boolean haveSupportedVersion(StoragePool pool) {
        return haveVersion(pool, OLDEST_SUPPORTED_VERSION);
    }

    /** Whether all members can keep deleted tables and backups. */
    public static boolean supportUndo(StoragePool pool) {
        return haveVersion(pool, UNDO);
    }

    private static boolean haveVersion(StoragePool pool, int since) {
        return Optional.ofNullable(pool.getStatus())
                .map(status -> status.version)
                .map(PoolVersionStatus::current)
                .filter(version -> version >= since)
                .isPresent();
    }

    /** Whether the members use the object store in the spec. A newly added store first requires a restart. */
    public static boolean haveObjectStore(StoragePool pool) {
        return pool.getSpec().objectStore != null
                && ResourceStatus.conditionOf(pool.getStatus(), ConditionType.OBJECT_STORE_REACHABLE)
                        .isPresent();
    }

    /** The zones of a {@link #list}, in order. */
    public static List<String> zonesIn(String list) {
        return Stream.of(list.split(","))
                .map(member -> member.split("/")[0])
                .distinct()
                .toList();
    }

    /** The hosts of a {@link #list}, in order. */
    public static List<String> hostsIn(String list) {
        return Stream.of(list.split(","))
                .map(member -> member.substring(member.indexOf('/') + 1))
                .toList();
    }

    /** Formats members as the nodes do: {@code zone/host,…}. */
    public static String list(List<Member> members) {
        return members.stream()
                .map(member -> member.zone() + "/" + member.host())
                .collect(Collectors.joining(","));
    }
}
