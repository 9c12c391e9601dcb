package dev.tepui.storage.node;

import dev.tepui.storage.admin.AccessState;
import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.access.AuditLog;
import dev.tepui.storage.api.access.DenialObserver;
import dev.tepui.storage.api.access.GrantCache;
import dev.tepui.storage.api.access.GrantCacheFile;
import dev.tepui.storage.api.access.PeerGrantExchange;
import dev.tepui.storage.api.access.RecentDenials;
import dev.tepui.storage.api.access.RequestAuthorizer;
import dev.tepui.storage.api.access.SignatureAuthentication;
import dev.tepui.storage.api.access.sts.StsEndpoint;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.control.provisioning.AccessReviews;
import dev.tepui.storage.pool.control.provisioning.OperatorConnection;
import dev.tepui.storage.pool.control.provisioning.OperatorReviews;
import dev.tepui.storage.pool.control.provisioning.TokenReviews;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import java.nio.file.Path;
import java.util.List;

/** Wires together the authentication and authorization of the node's client API. */
final class AccessControl {
    /** Short, because client requests wait for a review. */
    private static final long REVIEW_MILLIS = 3_000;

    private static final long POLL_MILLIS = 1_000;

    private final AccessFile file;
    private final Scheduler scheduler;
    private final PoolTime poolTime;
    private final RecentDenials rejections = new RecentDenials(this::epochMillis);
    private final GrantCache grantCache;
    private final AccessGate access;

    /** The offset of the pool's time from the scheduler's, refreshed once a second rather than per request. */
    private volatile long aheadMillis;

    /**
     * The sources of callers' permissions.
     *
     * @param operatorOrNull the operator connection, which resolves Kubernetes RBAC roles; without it, roles grant
     *     nothing
     * @param grantCacheFile the file of cached grants, see {@link GrantCacheFile}
     * @param pool the pool member, which provides the tables' policies and the peers that know grants which this node
     *     lacks
     * @param region the region in ARNs
     */
    record Roles(OperatorConnection operatorOrNull, Path grantCacheFile, PoolMember pool, String region) {
        private GrantCache grantCache(Scheduler scheduler) {
            // Uses the system clock, because the pool's time is not known yet when the file is read.
            GrantCacheFile file = new GrantCacheFile(
                    grantCacheFile,
                    scheduler.machine()::epochMillis,
                    scheduler,
                    scheduler.machine().waitingThreads("grant-cache"));
            return new GrantCache(
                    operatorOrNull == null
                            ? AccessReviews.NONE
                            : new OperatorReviews(operatorOrNull, REVIEW_MILLIS, this::tenants),
                    new PeerGrantExchange(this::others, pool.consensus().messenger()),
                    scheduler,
                    file);
        }

        private TokenReviews tokenReviews() {
            return operatorOrNull == null
                    ? TokenReviews.NONE
                    : new OperatorReviews(operatorOrNull, REVIEW_MILLIS, this::tenants);
        }

        private Tenants tenants() {
            return pool.tables().current().tenants();
        }

        private List<String> others() {
            return pool.placements().get().allMembers().stream()
                    .filter(member -> !member.equals(pool.self()))
                    .map(MemberList.Member::address)
                    .toList();
        }
    }

    /**
     * Reads the settings.
     *
     * @param settings the path of the {@link AccessFile}
     * @param counted the observer that is notified of each denial
     * @throws Configuration.InvalidException if the settings cannot be read
     */
    AccessControl(Path settings, Scheduler scheduler, PoolTime poolTime, Roles roles, DenialObserver counted) {
        this.scheduler = scheduler;
        this.poolTime = poolTime;
        this.file = Configuration.load(() -> new AccessFile(settings));
        this.grantCache = roles.grantCache(scheduler);
        RequestAuthorizer authorizer = new RequestAuthorizer(
                grantCache,
                roles.pool().tables()::current,
                roles.pool().tables()::latest,
                roles.region(),
                this::epochMillis);
        StsEndpoint logins = new StsEndpoint(file, roles.tokenReviews(), this::epochMillis, authorizer.roles());
        this.access = new AccessGate(
                new AccessGate.Parts(
                        file,
                        new SignatureAuthentication(file, logins.sessions(), this::epochMillis),
                        authorizer,
                        logins,
                        this::epochMillis),
                (caller, operation, why, passes) -> {
                    counted.rejected(caller, operation, why, passes);
                    rejections.rejected(caller, operation, why, passes);
                },
                new AuditLog(roles.region(), this::epochMillis));
        file.watch(scheduler);
        PeriodicTask.of("signature-clock", POLL_MILLIS, scheduler, this::refreshClockOffset)
                .startNow();
    }

    /** Returns the gate that every API request passes. */
    AccessGate access() {
        return access;
    }

    /** Returns the cache of callers' permissions, which also serves other members. */
    GrantCache grantCache() {
        return grantCache;
    }

    /** Returns the state that is reported to the operator. */
    AccessState state() {
        return new AccessState(file.get(), rejections.latest());
    }

    private void refreshClockOffset() {
        aheadMillis = poolTime.millis().orElseGet(scheduler.machine()::epochMillis) - scheduler.nowMillis();
    }

    private long epochMillis() {
        return scheduler.nowMillis() + aheadMillis;
    }
}
