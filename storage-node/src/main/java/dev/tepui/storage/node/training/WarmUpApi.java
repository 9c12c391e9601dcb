package dev.tepui.storage.node.training;

import dev.tepui.storage.api.Api;
import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.access.AuditLog;
import dev.tepui.storage.api.access.Authentication;
import dev.tepui.storage.api.access.Authorization;
import dev.tepui.storage.api.access.Sessions;
import dev.tepui.storage.api.access.SignatureAuthentication;
import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.http.ApiServer;
import dev.tepui.storage.metrics.TableScopedMetrics;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.node.Features;
import dev.tepui.storage.node.NodeExtension;
import dev.tepui.storage.pool.control.catalogue.ReplicatedTables;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.capacity.TableCapacities;
import dev.tepui.storage.pool.request.placement.ForwardingGroups;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.Timeline;
import io.prometheus.client.CollectorRegistry;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.helpers.NOPLogger;

/** Assembles the API of a {@link RequestWarmUp}. It has one table and one access key, and metrics of its own. */
final class WarmUpApi {
    /** The catalogue assigns ascending numbers, and never reaches this one. */
    private static final int TABLE_NUMBER = Integer.MAX_VALUE - 1;

    private static final String TABLE = """
            {"TableName": "warm-up", "BillingMode": "PAY_PER_REQUEST",
             "AttributeDefinitions": [{"AttributeName": "pk", "AttributeType": "S"}],
             "KeySchema": [{"AttributeName": "pk", "KeyType": "HASH"}]}""";

    private WarmUpApi() {}

    /** Returns the parts of a server on a free port of the loopback address. */
    static ApiServer.Parts of(NodeExtension.Host node, String secret) {
        Api.Parts real = node.api();
        Groups groups = new WarmUpGroups(real.pool().groups());
        Api.Parts parts = new Api.Parts(
                real.pool(),
                real.scheduler(),
                real.provisioning(),
                TableCapacities.UNLIMITED,
                real.link(),
                access(secret),
                new TableScopedMetrics(new CollectorRegistry(), System::currentTimeMillis).requests(),
                new Api.Adaptation(UnaryOperator.identity(), tables(node, groups), groups, null));
        ApiServerConfig server =
                ApiServerConfig.of(InetAddress.getLoopbackAddress().getHostAddress(), 0, 1);
        return new Api(
                        Features.apiModel(),
                        parts,
                        new Api.Settings(server, TrainingRequests.REGION, false, Long.MAX_VALUE))
                .server();
    }

    private static Tables tables(NodeExtension.Host node, Groups groups) {
        TableDefinition definition =
                node.definitions().read(TABLE.getBytes(StandardCharsets.UTF_8)).ofExisting();
        Table table = new Table(TABLE_NUMBER, definition.name(), definition, Table.Status.ACTIVE, null, 0);
        Catalogue catalogue = new Catalogue(1, new TreeMap<>(Map.of(table.name(), table)));
        return new ReplicatedTables(
                groups,
                () -> CompletableFuture.completedFuture(0L),
                new ReplicatedTables.Follower(() -> catalogue, () -> 0),
                node.api().scheduler(),
                new ReplicatedTables.Identity(
                        UUID::randomUUID, node.pool().clock(), node.pool()::poolId, TrainingRequests.REGION));
    }

    private static AccessGate access(String secret) {
        AccessSettings settings = new AccessSettings(
                AccessSettings.Mode.REQUIRED,
                List.of(new AccessSettings.StaticKey(TrainingRequests.KEY_ID, secret, null, null)),
                List.of(),
                List.of());
        LongSupplier clock = System::currentTimeMillis;
        Authentication signatures = new SignatureAuthentication(() -> settings, Sessions.NONE, clock);
        return new AccessGate(
                new AccessGate.Parts(() -> settings, signatures, Authorization.OPEN, null, clock),
                (caller, operation, why, passes) -> {},
                new AuditLog(NOPLogger.NOP_LOGGER, TrainingRequests.REGION, clock));
    }

    /**
     * Routes the requests of a {@link RequestWarmUp} like those of a client, but turns each write into the deletion of
     * its item. The warm-up's table therefore stays empty, and no data changes.
     */
    private record WarmUpGroups(Groups groups) implements ForwardingGroups {

        @Override
        public CompletionStage<Reply> write(int group, Command command, Attempt attemptOrNull) {
            return command instanceof Command.OfItem item
                    ? groups.write(group, new Command.DeleteItem(item.write()), attemptOrNull)
                    : CompletableFuture.failedFuture(
                            new Groups.UnavailableException("the warm-up writes only single items"));
        }

        @Override
        public Groups timedBy(Timeline request) {
            return new WarmUpGroups(groups.timedBy(request));
        }
    }
}
