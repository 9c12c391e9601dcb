package dev.tepui.storage.feature;

import dev.tepui.storage.admin.AdminPort;
import dev.tepui.storage.api.Api;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.background.BackgroundWork;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.metrics.TableScopedMetrics;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import java.util.function.Consumer;

/**
 * The core of a member, as its features see it. A feature registers its parts before the member starts.
 *
 * @param provisioning creates and updates tables on behalf of background work
 * @param work takes workers, table steps, change consumers, jobs and the last work before a shutdown
 * @param api takes operations
 * @param admin takes routes, and sections of the member's status and of a table's state
 * @param metrics takes collectors
 * @param closing takes what must be closed after the ports
 */
public record Core(
        PoolMember pool,
        BackgroundRunner runner,
        ObjectStores objectStores,
        Backups backups,
        Provisioning provisioning,
        BackgroundWork work,
        Api api,
        AdminPort admin,
        TableScopedMetrics metrics,
        Consumer<AutoCloseable> closing) {
    /** The region in ARNs. */
    public String region() {
        return operations().environment().encryption().region();
    }

    public Operations operations() {
        return api.operations();
    }
}
