package dev.tepui.storage.node;

import dev.tepui.storage.api.access.Access;
import dev.tepui.storage.api.access.AuditLog;
import dev.tepui.storage.api.access.KeptRights;
import dev.tepui.storage.api.access.MemberRights;
import dev.tepui.storage.api.access.Permissions;
import dev.tepui.storage.api.access.RecentRefusals;
import dev.tepui.storage.api.access.Refusals;
import dev.tepui.storage.api.access.Rights;
import dev.tepui.storage.api.access.SignedRequests;
import dev.tepui.storage.api.access.login.LoginRequests;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.node.admin.AccessState;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.placement.PeriodicTask;
import dev.tepui.storage.pool.placement.Scheduler;
import dev.tepui.storage.pool.provisioning.AccessReviews;
import dev.tepui.storage.pool.provisioning.OperatorConnection;
import dev.tepui.storage.pool.provisioning.OperatorReviews;
import dev.tepui.storage.pool.provisioning.TokenReviews;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** What decides who may use the node's API, put together. */
final class AccessControl {
    private static final long LOOK_MILLIS = 1_000;

    private final AccessFile file;
    private final Scheduler scheduler;
    private final Supplier<OptionalLong> poolMillis;
    private final RecentRefusals refusals = new RecentRefusals(this::epochMillis);
    private final Rights rights;
    private final Access access;

    /** How much the pool's time is ahead of the scheduler's: found out once a second, not for each request. */
    private volatile long aheadMillis;

    /**
     * Where it is said what callers may do.
     *
     * @param operatorOrNull knows what roles in Kubernetes allow; without one they allow nothing
     * @param kept see {@link KeptRights}
     * @param pool has the tables' policies, and members that know what this one does not
     * @param region part of ARNs
     */
    record Roles(OperatorConnection operatorOrNull, Path kept, PoolMember pool, String region) {
        private Rights rights(Scheduler scheduler) {
            // Not the pool's time, which is not known yet when the file is read.
            KeptRights file = new KeptRights(
                    kept,
                    System::currentTimeMillis,
                    scheduler,
                    task -> Thread.ofVirtual().start(task));
            return new Rights(
                    operatorOrNull == null ? AccessReviews.NONE : new OperatorReviews(operatorOrNull),
                    new MemberRights(this::others, pool.consensus().messenger()),
                    scheduler,
                    file,
                    pool.placements()::poolVersion);
        }

        private TokenReviews tokenReviews() {
            return operatorOrNull == null ? TokenReviews.NONE : new OperatorReviews(operatorOrNull);
        }

        private List<String> others() {
            return pool.placements().get().members().members().stream()
                    .filter(member -> !member.equals(pool.self()))
                    .map(MemberList.Member::address)
                    .toList();
        }
    }

    /**
     * Reads the settings.
     *
     * @param settings see {@link AccessFile}
     * @param poolMillis the time by most clocks; empty while it is not known
     * @param counted is told of each refusal
     * @throws Configuration.InvalidException when they cannot be read
     */
    AccessControl(
            Path settings, Scheduler scheduler, Supplier<OptionalLong> poolMillis, Roles roles, Refusals counted) {
        this.scheduler = scheduler;
        this.poolMillis = poolMillis;
        this.file = open(settings);
        this.rights = roles.rights(scheduler);
        LoginRequests logins = new LoginRequests(file, roles.tokenReviews(), this::epochMillis);
        this.access = new Access(
                new Access.Parts(
                        file,
                        new SignedRequests(file, logins.sessions(), this::epochMillis),
                        new Permissions(
                                rights,
                                roles.pool().tables()::current,
                                roles.pool().tables()::latest,
                                roles.region(),
                                this::epochMillis),
                        logins,
                        this::epochMillis),
                (caller, operation, why, passes) -> {
                    counted.refused(caller, operation, why, passes);
                    refusals.refused(caller, operation, why, passes);
                },
                new AuditLog(roles.region(), this::epochMillis));
        file.watch(scheduler);
        PeriodicTask.of("signature-clock", LOOK_MILLIS, scheduler, this::lookAtTheTime)
                .startNow();
    }

    private static AccessFile open(Path settings) {
        try {
            return new AccessFile(settings);
        } catch (IllegalArgumentException unusable) {
            throw new Configuration.InvalidException(List.of(unusable.getMessage()));
        }
    }

    /** The door. */
    Access access() {
        return access;
    }

    /** What callers may do; answers other members, too. */
    Rights rights() {
        return rights;
    }

    /** What the operator is told. */
    AccessState state() {
        return new AccessState(file.get(), refusals.latest());
    }

    private void lookAtTheTime() {
        aheadMillis = poolMillis.get().orElseGet(System::currentTimeMillis) - scheduler.nowMillis();
    }

    private long epochMillis() {
        return scheduler.nowMillis() + aheadMillis;
    }
}
