package dev.tepui.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.ExportStatus;
import software.amazon.awssdk.services.dynamodb.model.StreamViewType;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** Migrates from a real export of another pool, whose stream is later replaced. */
@Slow
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ExportAndReplacedStreamTest {
    private static final String TABLE = "exported";
    private static final String BUCKET = "exports";
    private static final int ITEMS = 2_000;

    /** The stream must be a minute older than the export. */
    private static final int STREAM_AGE_SECONDS = 65;

    @TempDir
    Path directory;

    @Test
    void shouldApplyTheChangesSinceTheExportAndRepairThoseThatNoStreamRecorded() throws IOException {
        try (MigrationPools pools =
                        new MigrationPools(directory, ProjectFiles.find().fastStartOptions());
                DynamoDbClient target = pools.connectToTarget()) {
            DynamoDbClient source = pools.source();
            pools.createSourceTable(TABLE);
            ObjectNode migration = migration(pools, export(source));
            source.deleteItem(request -> request.tableName(TABLE).key(SourceWorkload.key(0)));
            source.putItem(request -> request.tableName(TABLE).item(SourceWorkload.item(1, 1)));

            pools.declareTarget(TABLE, migration.toString());

            JsonNode copied = pools.awaitStatus(TABLE, "a verification", now -> now.has("lastVerification"));
            assertThat(copied.get("itemsCopied").asInt()).isEqualTo(ITEMS);
            assertThat(copied.at("/lastVerification/repaired").asInt()).isZero();
            assertThat(MigrationPools.items(target, TABLE)).isEqualTo(MigrationPools.items(source, TABLE));

            setStream(source, false);
            pools.awaitStatus(
                    TABLE,
                    "the problem",
                    now -> now.at("/problem/reason").asText().equals("StreamDisabled"));
            source.deleteItem(request -> request.tableName(TABLE).key(SourceWorkload.key(2)));
            source.putItem(request -> request.tableName(TABLE).item(SourceWorkload.item(3, 1)));
            pools.declareTarget(TABLE, migration.put("primary", "Target").toString());
            setStream(source, true);

            JsonNode open = pools.awaitStatus(
                    TABLE, "the cutover", now -> now.path("writable").asBoolean());
            assertThat(open.at("/lastVerification/repaired").asInt()).isEqualTo(2);
            assertThat(MigrationPools.items(target, TABLE)).isEqualTo(MigrationPools.items(source, TABLE));
        }
    }

    /** Loads and exports the source table, moves the export to the target's store, and returns its manifest key. */
    private String export(DynamoDbClient source) throws IOException {
        Instant earliest = Instant.now().plusSeconds(STREAM_AGE_SECONDS);
        Path bucket = Files.createDirectories(directory.resolve("source/objects/" + BUCKET));
        source.updateContinuousBackups(request ->
                request.tableName(TABLE).pointInTimeRecoverySpecification(it -> it.pointInTimeRecoveryEnabled(true)));
        MigrationPools.load(source, TABLE, 0, ITEMS);
        MigrationPools.eventually("a recovery point").until(() -> {
            Instant latest = source.describeContinuousBackups(request -> request.tableName(TABLE))
                    .continuousBackupsDescription()
                    .pointInTimeRecoveryDescription()
                    .latestRestorableDateTime();
            return latest != null && latest.isAfter(earliest);
        });
        TableDescription table =
                source.describeTable(request -> request.tableName(TABLE)).table();
        String arn = source.exportTableToPointInTime(
                        request -> request.tableArn(table.tableArn()).s3Bucket(BUCKET))
                .exportDescription()
                .exportArn();
        String manifest = MigrationPools.eventually("the export")
                .until(
                        () -> source.describeExport(request -> request.exportArn(arn))
                                .exportDescription(),
                        export -> export.exportStatus() == ExportStatus.COMPLETED)
                .exportManifest();
        Files.move(bucket, directory.resolve("target/objects/" + BUCKET));
        return manifest;
    }

    private static ObjectNode migration(MigrationPools pools, String manifestKey) throws IOException {
        String endpoint = pools.sourceEndpoint().toString();
        ObjectNode migration =
                (ObjectNode) Upstream.JSON.readTree(MigrationPools.migration(TABLE, endpoint, endpoint, 2, "Source"));
        migration.withObject("/copy/export").put("bucket", BUCKET).put("manifestKey", manifestKey);
        return migration;
    }

    /** The request is rejected while the previous change is in progress. */
    private static void setStream(DynamoDbClient source, boolean isEnabled) {
        MigrationPools.eventually("the change of the stream")
                .ignoreExceptionsInstanceOf(DynamoDbException.class)
                .untilAsserted(() -> source.updateTable(request -> request.tableName(TABLE)
                        .streamSpecification(stream -> stream.streamEnabled(isEnabled)
                                .streamViewType(isEnabled ? StreamViewType.NEW_IMAGE : null))));
    }
}
