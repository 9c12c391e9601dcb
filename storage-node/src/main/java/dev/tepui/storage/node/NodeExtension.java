package dev.tepui.storage.node;

import dev.tepui.storage.api.Api;
import dev.tepui.storage.background.delivery.DeliveryScheduler;
import dev.tepui.storage.feature.sink.destination.Destination;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.control.provisioning.Provisioning;
import dev.tepui.storage.pool.request.capacity.TableCapacities;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The behaviour that the standalone server or a warm-up adds to a {@link Node}. */
public interface NodeExtension {
    /** Changes nothing. */
    NodeExtension NONE = new NodeExtension() {};

    /**
     * The components of the node that an extension may use.
     *
     * @param runNow begins the next run of the named periodic task at once
     */
    record Host(Api.Parts api, TableDefinitionJson definitions, Consumer<String> runNow, DeliveryScheduler deliveries) {
        public PoolMember pool() {
            return api.pool();
        }
    }

    /** Whether the node registers its {@link Features}. Without them, it serves only tables and items. */
    default boolean hasFeatures() {
        return true;
    }

    /** Called once, before the node starts. */
    default void attach(Host host) {}

    /** Called once with the client-facing servers, before they listen. */
    default void attach(Api.Servers servers) {}

    /** Called when all replicas run. The client ports open when the stage completes. Must not block. */
    default CompletionStage<Void> prepare() {
        return CompletableFuture.completedFuture(null);
    }

    /** Whether a ready node takes part in the balancing of leaderships. It can always be elected. */
    default boolean isWarm() {
        return true;
    }

    /** Returns the provisioning that API requests use. */
    default Provisioning decorate(Provisioning provisioning) {
        return provisioning;
    }

    /** Returns the capacity limits that API requests are subject to. */
    default TableCapacities decorate(TableCapacities capacities) {
        return capacities;
    }

    /** Returns the destinations of function sinks. */
    default Destination.Factory decorateFunctions(Destination.Factory functions) {
        return functions;
    }

    /** Whether a stopping node waits until its last writes are in the object store. */
    default boolean archivesAtShutdown() {
        return true;
    }

    /** Returns what the API does differently. */
    default Api.Adaptation adaptation(Tables tables, Groups groups) {
        return new Api.Adaptation(UnaryOperator.identity(), tables, groups, null);
    }
}
