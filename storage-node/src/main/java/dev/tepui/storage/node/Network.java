package dev.tepui.storage.node;

import dev.tepui.storage.admin.AdminToken;
import dev.tepui.storage.feature.migration.source.SourceSettings;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.feature.sink.consumer.Poster;
import dev.tepui.storage.model.catalogue.RemoteArchive;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.pool.control.provisioning.OperatorConnection;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.Scheduler;
import java.util.function.LongSupplier;

/** A node's connections to everything but the other members of its pool. */
public interface Network extends AutoCloseable {
    /** Opens the object stores, which the caller closes. */
    ObjectStores openObjectStores();

    /** Opens the archive of a clone's source, as the store {@link ObjectStores#ofPool}. The caller closes it. */
    ObjectStores openArchive(RemoteArchive archive);

    /** Returns the HTTP client of stream sinks. */
    Poster poster();

    /** Opens the source table of a migration. */
    SourceTable openSource(SourceSettings settings, ExternalCredentials credentials, LongSupplier epochMillis);

    /** Returns the connection to the operator, or null if the pool has none. Called once. */
    OperatorConnection connectToOperator(AdminToken token);

    /** Returns the link to other regions. Called once. {@code poolTime} is empty while the pool's time is unknown. */
    RegionLink connectToRegions(Scheduler scheduler, PoolTime poolTime);

    /** Opens the admin port, and prepares the others. Blocks. Called once, after {@link #connectToRegions}. */
    Listeners listen(Endpoints endpoints);

    @Override
    void close();
}
