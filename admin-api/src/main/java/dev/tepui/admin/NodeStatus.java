package dev.tepui.admin;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The status that a storage node reports.
 *
 * @param poolId the ID under which the pool was bootstrapped; null before bootstrap
 * @param poolVersion the format version that members write and send to each other; null if the node's release does not
 *     report it
 * @param disk the node's data volume; null if its release does not report it
 * @param timeToLive the node's TTL sweep settings; null if its release does not report them
 * @param quotas the pool's capacity quotas; null if the pool version does not support quotas
 * @param load the node's load; null in its first minute, or if its release does not report it
 * @param provisioned the provisioned capacity of all tables in the pool; null if the node's release does not report it
 * @param placement the node's view of the placement of groups on members; null if its release does not report it
 * @param objectStore the state of the object store for backups; null if the node's release does not report it
 * @param tls the certificates in use; null if there are none, or if the node's release does not report them
 * @param access the node's client authentication state; null if its release does not report it
 * @param encryption the encryption state of the node's files; null if they are unencrypted, or if its release does not
 *     report it
 * @param regions the pools in other regions; null if there are none, or if the node's release does not report them
 * @param quorum the state needed to detect quorum loss; null if the node's release does not report it
 * @param integrity the verification and repair of the node's data; null if its release does not report them
 * @param restrictions where users may use the node's credentials; null if its release does not report it
 * @param ready whether the node can serve requests: it is bootstrapped, and every local group has a known leader and is
 *     caught up
 * @param notReady the reasons why the node is not ready; null if it is ready
 * @param indexMemory whether the store's index and filter blocks fit its cache; null if the node does not report it
 */
public record NodeStatus(
        String node,
        String zone,
        String pool,
        boolean formed,
        String poolId,
        boolean ready,
        String version,
        PoolVersion poolVersion,
        Disk disk,
        SweepSettings timeToLive,
        Quotas quotas,
        Load load,
        Provisioned provisioned,
        Placement placement,
        ObjectStore objectStore,
        Tls tls,
        Access access,
        Encryption encryption,
        List<Region> regions,
        QuorumState quorum,
        IntegrityState integrity,
        List<Group> groups,
        Restrictions restrictions,
        List<String> notReady,
        IndexMemory indexMemory) {

    /** Number of the group that holds the catalogue of tables. */
    public static final int CATALOGUE_GROUP = -1;

    private static final String LEADER = "LEADER";

    public NodeStatus {
        groups = groups == null ? List.of() : List.copyOf(groups);
    }

    /** Whether this node has damage that it has yet to repair from other members. It may be ready meanwhile. */
    public boolean needsRepair() {
        return integrity != null
                && integrity.unrepaired().stream()
                        .anyMatch(damage -> !IntegrityState.Damage.NO_OTHER_COPY.equals(damage.state()));
    }

    /** The groups that poison entries have stopped on this node. */
    public List<StoppedGroup> stoppedGroups() {
        return quorum == null ? List.of() : quorum.stopped();
    }

    public boolean leadsCatalogue() {
        return groups.stream().anyMatch(group -> group.group() == CATALOGUE_GROUP && group.isLeader());
    }

    /**
     * Where migrations, imports and exports may use a node's credentials.
     *
     * @param locations each ends with a slash
     */
    public record Restrictions(List<String> migrationSources, List<String> locations) {}

    /**
     * The node's view of the pool's format version.
     *
     * @param current the version in effect
     * @param known the newest version that the node's release supports
     * @param keptBackBy the hosts of the members that prevent it from rising; reported by the catalogue's leader
     */
    public record PoolVersion(
            int current, int known, @JsonInclude(NON_EMPTY) List<String> keptBackBy) {
        public PoolVersion {
            keptBackBy = keptBackBy == null ? List.of() : List.copyOf(keptBackBy);
        }
    }

    /**
     * A node's data volume.
     *
     * @param low whether it is almost full
     * @param fault {@code slow} or {@code stalled}; null if it is healthy, and from earlier releases
     * @param keptBytes the space of kept tables, which the pool frees before the volume becomes low
     * @param ownBytes the size of the node's files, which may share the file system with other data; null until it has
     *     been measured, and from earlier releases
     */
    public record Disk(long totalBytes, long freeBytes, boolean low, String fault, long keptBytes, Long ownBytes) {}

    /**
     * The index and filter blocks of a node's store. If they exceed the capacity, a read takes several disk reads.
     *
     * @param capacityBytes the part of the block cache that they may use
     * @param neededMemoryBytes the memory limit at which they would fit with room to grow, in whole GiB
     */
    public record IndexMemory(long bytes, long capacityBytes, long neededMemoryBytes) {}

    /**
     * A node's load in the last minute, and its capacity. Units are counted where a request enters the pool, so only
     * sums over all members are meaningful.
     *
     * @param processors the CPUs available to the node, such as 1.5
     * @param processorShare the CPU utilization, 0 to 1
     * @param readUnitsCeiling the read units per second that it could serve with no other load; null until it has an
     *     estimate
     * @param writeUnitsCeiling the corresponding limit for write units
     * @param diskShare the utilization of its data volume, 0 to 1
     * @param refused the number of requests that it rejected because of overload
     * @param idleProcessors the idle CPUs of its machine; null if unknown, and from earlier releases
     * @param storeBytes the size of its store's files, without kept tables; only from releases that lack
     *     {@link Disk#ownBytes}
     * @param clientCost the estimated cost of client requests, in CPUs
     * @param jobCost the same estimate for background work that ends, such as a bulk put; 0 from earlier releases
     */
    public record Load(
            double processors,
            double processorShare,
            double readUnitsPerSecond,
            double writeUnitsPerSecond,
            Double readUnitsCeiling,
            Double writeUnitsCeiling,
            double diskShare,
            long refused,
            Double idleProcessors,
            Long storeBytes,
            double clientCost,
            double jobCost) {}

    /** The provisioned units of all tables and global secondary indexes, excluding on-demand ones. */
    public record Provisioned(long readUnits, long writeUnits) {}

    /**
     * The state of a node's encryption at rest.
     *
     * @param key the pool's active key, by name and fingerprint
     * @param percent the percentage of files that are encrypted
     * @param removable the names of the keys that the node no longer needs
     * @param problem the reason why it cannot use the current keys; null if it can
     */
    public record Encryption(
            String key, int percent, @JsonInclude(NON_EMPTY) List<String> removable, String problem) {
        public Encryption {
            removable = removable == null ? List.of() : List.copyOf(removable);
        }
    }

    /**
     * The node's view of the object store.
     *
     * @param configured whether the node has an object store configured
     * @param failure the reason why the node's last attempt to reach it failed; null if it succeeded
     * @param rpo null on all members but the catalogue's leader, and if no table has point-in-time recovery
     * @param missingKey an encryption key that some backups need and the node lacks; null if none is missing
     * @param recovery null unless the pool holds tables back or has not yet determined whether it must
     */
    public record ObjectStore(boolean configured, String failure, Rpo rpo, String missingKey, RecoveryState recovery) {}

    /**
     * The recovery point objective (RPO): the data that a total loss would cost, as verified from the object store.
     *
     * @param seconds null if no table has a recovery point
     * @param unprotectedTables tables with point-in-time recovery that could not be restored at all
     */
    public record Rpo(Long seconds, List<String> unprotectedTables) {}

    /**
     * The certificates in use.
     *
     * @param api the certificate that applications see; null without TLS
     * @param members the certificate that other members and the operator see; null without TLS
     * @param operator the CAs with which the node verifies the operator; null if there are none
     */
    public record Tls(Certificate api, Certificate members, Certificate operator) {}

    /**
     * A certificate in use.
     *
     * @param certificate the SHA-256 of the certificate file, in hexadecimal
     * @param expiresAt the end of the certificate's validity, in seconds since 1970
     * @param ca the SHA-256 of the file with the trusted certificates
     * @param plain whether plaintext connections are also accepted: Open or Closed; null for the API
     * @param plainTo the members that this one could reach only in plaintext
     * @param failure the reason why newer files cannot be used; null if they can
     */
    public record Certificate(
            String certificate,
            Long expiresAt,
            String ca,
            String plain,
            @JsonInclude(NON_EMPTY) List<String> plainTo,
            String failure) {
        public Certificate {
            plainTo = plainTo == null ? List.of() : List.copyOf(plainTo);
        }
    }

    /**
     * A node's client authentication state.
     *
     * @param authentication None, Observe or Required
     * @param sessionKeys the numbers of the keys that the node accepts in session tokens
     * @param refusals the latest denials of the last hour, including requests that would have been denied
     * @param accounts the tenants of which the node has an access key
     */
    public record Access(
            String authentication,
            List<Long> sessionKeys,
            List<Rejection> refusals,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> accounts) {
        public Access {
            accounts = accounts == null ? List.of() : List.copyOf(accounts);
            refusals = refusals == null ? List.of() : List.copyOf(refusals);
        }
    }

    /**
     * The denied requests of one client.
     *
     * @param principal null if the client was not authenticated
     * @param accessKeyId null if the request had none
     * @param address null if it is unknown
     * @param reason the error type
     * @param lastAt in seconds since 1970
     */
    public record Rejection(
            String principal,
            String accessKeyId,
            String address,
            String operation,
            String reason,
            long times,
            long lastAt) {}

    /**
     * A node's view of the pool in another region.
     *
     * @param reachable whether it responded to the last poll
     * @param lastContactAt the time of its last response, in seconds since 1970; null if it has never responded
     * @param clockAheadMillis how far its clocks are ahead of this pool's; null if unknown
     * @param failure the reason why it is unreachable; null if it is reachable
     */
    public record Region(
            String region, boolean reachable, Double lastContactAt, Long clockAheadMillis, String failure) {}

    /**
     * The placement of groups on members.
     *
     * @param version increases with every change; 0 until a placement has been stored
     * @param members all members as {@code zone/host,…} in zone-major order
     * @param cells the number of cells that should hold groups
     * @param left the number of groups that are moving or still have to move or split; null if not reported
     * @param groups the groups' locations, by group number
     * @param split the planned split; null if there is none
     * @param change the change that leads to {@code members}; null if there is none
     */
    public record Placement(
            long version,
            String members,
            int cells,
            Integer left,
            List<Place> groups,
            Split split,
            MemberChange change) {
        public Placement {
            groups = groups == null ? List.of() : List.copyOf(groups);
        }
    }

    /** A change of zones, or the replacement of a member. {@code former} is the previous member list. */
    public record MemberChange(String former, int groupsLeft) {}

    /** A split of a group, whose child begins at {@code firstHash}. */
    public record Split(int group, int firstHash) {}

    /**
     * The location of a group.
     *
     * @param cell the cell that holds it, or the target of its move
     * @param from the source cell of its move; null if it is not moving
     */
    public record Place(int cell, Integer from, int firstHash, int lastHash) {
        public boolean isMoving() {
            return from != null;
        }
    }

    /**
     * The node's replica of one replication group.
     *
     * @param role LEADER, FOLLOWER, LEARNER, CANDIDATE or ERROR; a string, because a newer node may have more roles
     * @param leader the host:port of the leader known to this replica, or null
     */
    public record Group(
            int group,
            String role,
            String leader,
            long term,
            long appliedIndex,
            long committedIndex,
            List<String> peers) {
        public Group {
            peers = peers == null ? List.of() : List.copyOf(peers);
        }

        /** The hosts of {@link #peers}. */
        public List<String> voterHosts() {
            return peers.stream().map(peer -> peer.replaceFirst(":[0-9]+$", "")).toList();
        }

        public boolean isLeader() {
            return LEADER.equals(role);
        }
    }
}
