package dev.tepui.storage.node;

import dev.tepui.storage.admin.AdminToken;
import dev.tepui.storage.feature.migration.source.SourceSettings;
import dev.tepui.storage.feature.migration.source.SourceTable;
import dev.tepui.storage.feature.migration.source.sdk.SdkSourceTable;
import dev.tepui.storage.feature.sink.consumer.HttpPoster;
import dev.tepui.storage.feature.sink.consumer.Poster;
import dev.tepui.storage.model.catalogue.RemoteArchive;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.mounted.tls.NodeTls;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.remote.SourcePool;
import dev.tepui.storage.pool.control.provisioning.OperatorConnection;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.Scheduler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The real {@link Network}, on Vert.x and the AWS SDK. */
final class SocketNetwork implements Network {
    private final Configuration configuration;
    private final NodeExtension extension;
    private final NodeTls tls;
    private final ShutdownSequence closing = new ShutdownSequence();
    private final Vertx vertx =
            Vertx.vertx(new VertxOptions().setWorkerPoolSize(2).setInternalBlockingPoolSize(2));
    private final HttpPoster poster;
    private RegionPort regions;

    SocketNetwork(Configuration configuration, NodeExtension extension, NodeTls tls) {
        this.configuration = configuration;
        this.extension = extension;
        this.tls = tls;
        closing.add(() -> vertx.close().await(5, TimeUnit.SECONDS));
        poster = closing.add(new HttpPoster(vertx));
    }

    @Override
    public ObjectStores openObjectStores() {
        return configuration.objectStore().open();
    }

    @Override
    public ObjectStores openArchive(RemoteArchive archive) {
        return new SourcePool(vertx, archive);
    }

    @Override
    public Poster poster() {
        return poster;
    }

    @Override
    public SourceTable openSource(SourceSettings settings, ExternalCredentials credentials, LongSupplier epochMillis) {
        return SdkSourceTable.open(settings, credentials, epochMillis);
    }

    @Override
    public OperatorConnection connectToOperator(AdminToken token) {
        return configuration.provisioningUrl() == null
                ? null
                : closing.add(new OperatorConnection(vertx, configuration.provisioningUrl(), token, tls.operator()));
    }

    @Override
    public RegionLink connectToRegions(Scheduler scheduler, PoolTime poolTime) {
        regions = closing.add(new RegionPort(configuration, vertx, scheduler, poolTime));
        return regions.link();
    }

    @Override
    public Listeners listen(Endpoints endpoints) {
        SocketListeners ports = new SocketListeners(configuration, vertx, tls, regions, endpoints);
        extension.attach(ports.servers());
        return ports;
    }

    @Override
    public void close() {
        closing.closeAll();
    }
}
