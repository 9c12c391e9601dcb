package dev.tepui.storage.node;

import dev.tepui.storage.admin.AdminToken;
import dev.tepui.storage.api.insights.InsightsOperations;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.api.policy.PolicyOperations;
import dev.tepui.storage.feature.Core;
import dev.tepui.storage.feature.backup.BackupFeature;
import dev.tepui.storage.feature.backup.api.BackupOperations;
import dev.tepui.storage.feature.backup.file.ScratchSpace;
import dev.tepui.storage.feature.clone.CloneFeature;
import dev.tepui.storage.feature.dax.DaxFeature;
import dev.tepui.storage.feature.dax.server.DaxServer;
import dev.tepui.storage.feature.importexport.ImportExportFeature;
import dev.tepui.storage.feature.importexport.api.BulkOperations;
import dev.tepui.storage.feature.importexport.api.ImportExportOperations;
import dev.tepui.storage.feature.migration.MigrationFeature;
import dev.tepui.storage.feature.partiql.PartiQlFeature;
import dev.tepui.storage.feature.region.RegionFeature;
import dev.tepui.storage.feature.region.api.GlobalTableOperations;
import dev.tepui.storage.feature.region.replication.RegionWork;
import dev.tepui.storage.feature.scaling.ScalingFeature;
import dev.tepui.storage.feature.scaling.ScalingOperations;
import dev.tepui.storage.feature.sink.SinkFeature;
import dev.tepui.storage.feature.sink.lambda.RuntimeApiServer;
import dev.tepui.storage.feature.stream.StreamFeature;
import dev.tepui.storage.feature.stream.StreamOperations;
import dev.tepui.storage.feature.undo.UndoFeature;
import dev.tepui.storage.model.identity.ExternalCredentials;
import dev.tepui.storage.mounted.tls.NodeTls;
import dev.tepui.storage.objectstore.ObjectStoreProbe;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The list of a member's features. An instance has what they serve on ports of their own.
 *
 * @param regions null without global tables
 * @param functions the Lambda Runtime API; null without sinks
 * @param dax null if DAX is disabled
 */
public record Features(RegionWork regions, RuntimeApiServer.Parts functions, DaxServer.Parts dax) {
    static final Features NONE = new Features(null, null, null);

    /** What features need from the node, apart from the {@link Core}. */
    record Resources(
            Configuration configuration,
            NodeExtension extension,
            Engines engines,
            Network network,
            NodeTls tls,
            ExternalCredentials credentials,
            TableDefinitionJson definitions,
            ObjectStoreProbe storeProbe,
            AdminToken token) {}

    private static final class Model {
        private static final ApiModel INSTANCE = ApiModel.load(operationNames());
    }

    /** Returns the shapes of all operations. The first call takes some time. */
    public static ApiModel apiModel() {
        return Model.INSTANCE;
    }

    /** The names of all operations, including those of the core, as {@link ApiModel} spells them. */
    public static Set<String> operationNames() {
        return Stream.of(
                        Operations.NAMES,
                        InsightsOperations.NAMES,
                        PolicyOperations.NAMES,
                        BackupOperations.NAMES,
                        BulkOperations.NAMES,
                        GlobalTableOperations.NAMES,
                        ImportExportOperations.NAMES,
                        PartiQlFeature.NAMES,
                        ScalingOperations.NAMES,
                        StreamOperations.NAMES,
                        UndoFeature.NAMES)
                .flatMap(Set::stream)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Registers all features. Table steps and change consumers run in this order. */
    static Features register(Core core, Resources node) {
        Configuration settings = node.configuration();
        Network network = node.network();
        ScratchSpace.Factory scratch = node.engines().openScratch();
        RuntimeApiServer.Parts functions =
                SinkFeature.register(core, network.poster(), node.credentials(), node.extension()::decorateFunctions);
        RegionWork regions = RegionFeature.register(
                core,
                node.definitions(),
                settings.regions().compareMillis(),
                settings.regions().awayMillis());
        MigrationFeature.register(
                core,
                source -> network.openSource(
                        source, node.credentials(), core.pool().clock()::timestampMillis),
                settings.migrationSources());
        StreamFeature.register(core, settings.streamRetentionMillis());
        ScalingFeature.register(core);
        PartiQlFeature.register(core.operations());
        ImportExportFeature.register(core, scratch);
        UndoFeature.register(core, scratch);
        CloneFeature.register(core, node.token(), node.definitions());
        BackupFeature.register(
                core,
                new BackupFeature.Limits(settings.archiveMillis(), settings.archiveBacklogBytes()),
                new BackupFeature.Storage(node.engines().store(), scratch, network::openArchive),
                node.storeProbe());
        DaxServer.Parts dax = settings.accelerator().enabled()
                ? DaxFeature.register(
                        core,
                        ApiSettings.ofAccelerator(settings, node.tls().apiKey()),
                        settings.accelerator().cache())
                : null;
        return new Features(regions, functions, dax);
    }
}
