package dev.tepui.storage.node;

import dev.tepui.storage.admin.AdminRoutes;
import dev.tepui.storage.admin.AdminServer;
import dev.tepui.storage.api.http.ApiServer;
import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.pool.member.membership.ServiceReadiness;
import dev.tepui.storage.task.Scheduler;
import io.prometheus.client.CollectorRegistry;
import java.util.List;
import java.util.function.Supplier;

/**
 * What a node serves on its {@link Listeners}.
 *
 * @param admin null for the standalone server
 * @param failures the known failures that only a restart can fix; never blocks
 * @param consensus the source of the disk's health
 */
public record Endpoints(
        Admin admin,
        ApiServer.Parts api,
        Features features,
        Supplier<List<String>> failures,
        Consensus consensus,
        Scheduler scheduler,
        CollectorRegistry metrics) {
    /** The admin API. */
    public record Admin(AdminRoutes routes, AdminServer.Guard guard, ServiceReadiness service) {}
}
