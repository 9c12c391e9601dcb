package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.crd.v1alpha1.Table;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ExportDescription;
import software.amazon.awssdk.services.dynamodb.model.ExportStatus;
import software.amazon.awssdk.services.dynamodb.model.InvalidExportTimeException;
import software.amazon.awssdk.services.dynamodb.model.PointInTimeRecoveryDescription;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/** The newest change file of one group disappears from the object store. It held a part of a transaction. */
@SystemTest
class MissingArchiveFileTest {
    private static final Duration SOON = Duration.ofMinutes(2);

    /** Enough for every group to own some. */
    private static final int ITEMS = 100;

    @ClusterTest
    void shouldNeverRestoreOrExportHalfATransaction(TestCluster cluster) throws IOException {
        String name = cluster.uniqueName("gap");
        String restored = cluster.uniqueName("gap-restored");
        cluster.apply(Manifests.table(name) + "  continuousBackups: {pointInTimeRecoveryEnabled: true}\n");
        cluster.awaitReady(name);
        try (DynamoDbClient client = cluster.dynamoDb()) {
            TableDescription table =
                    client.describeTable(request -> request.tableName(name)).table();
            await().atMost(SOON)
                    .until(() -> window(client, name).latestRestorableDateTime().isAfter(table.creationDateTime()));
            writeInOneTransaction(client, name);
            ExportDescription intact = export(client, table, null);
            assertThat(intact.itemCount()).isEqualTo(ITEMS);
            Instant damaged = intact.exportTime();

            Files.delete(newestChangeFile(cluster, table));

            cluster.apply(restore(restored, name, damaged));
            await().atMost(SOON)
                    .untilAsserted(
                            () -> assertThat(ready(cluster.table(restored))).contains("False", "missing objects"));
            ExportDescription repaired = await("an export after the new full copy")
                    .atMost(SOON)
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreException(InvalidExportTimeException.class)
                    .until(
                            () -> export(client, table, null),
                            export -> export.exportStatus() == ExportStatus.COMPLETED);
            assertThat(repaired.itemCount()).isEqualTo(ITEMS);
            await().atMost(SOON)
                    .until(() ->
                            window(client, name).earliestRestorableDateTime().isAfter(damaged));
            assertThatThrownBy(() -> export(client, table, damaged))
                    .isInstanceOf(InvalidExportTimeException.class)
                    .hasMessageContaining("or missing objects");

            cluster.delete(restored);
            cluster.awaitGone(restored);
            cluster.apply(restore(restored, name, window(client, name).earliestRestorableDateTime()));
            cluster.awaitReady(restored);
            assertThat(client.scan(request -> request.tableName(restored)).count())
                    .isEqualTo(ITEMS);
        }
        cluster.delete(restored);
        cluster.delete(name);
        cluster.awaitGone(restored);
        cluster.awaitGone(name);
    }

    private static void writeInOneTransaction(DynamoDbClient client, String table) {
        List<TransactWriteItem> puts = IntStream.range(0, ITEMS)
                .mapToObj(id -> TransactWriteItem.builder()
                        .put(put -> put.tableName(table).item(Map.of("pk", AttributeValue.fromS("account-" + id))))
                        .build())
                .toList();
        client.transactWriteItems(request -> request.transactItems(puts));
    }

    /** An export makes the groups archive their changes immediately. */
    private static ExportDescription export(DynamoDbClient client, TableDescription table, Instant timeOrNull) {
        String arn = client.exportTableToPointInTime(request ->
                        request.tableArn(table.tableArn()).s3Bucket("exports").exportTime(timeOrNull))
                .exportDescription()
                .exportArn();
        return await().atMost(SOON)
                .until(
                        () -> client.describeExport(request -> request.exportArn(arn))
                                .exportDescription(),
                        export -> export.exportStatus() != ExportStatus.IN_PROGRESS);
    }

    private static PointInTimeRecoveryDescription window(DynamoDbClient client, String table) {
        return client.describeContinuousBackups(request -> request.tableName(table))
                .continuousBackupsDescription()
                .pointInTimeRecoveryDescription();
    }

    private static String restore(String name, String source, Instant time) {
        return Manifests.table(name) + "  restoreFrom: {tableName: " + source + ", time: \"" + time + "\"}\n";
    }

    private static String ready(Table table) {
        return Stream.ofNullable(table.getStatus())
                .flatMap(status -> Stream.ofNullable(status.conditions))
                .flatMap(List::stream)
                .filter(condition -> condition.getType().equals("Ready"))
                .map(condition -> condition.getStatus() + ": " + condition.getMessage())
                .collect(Collectors.joining());
    }

    private static Path newestChangeFile(TestCluster cluster, TableDescription table) throws IOException {
        NavigableSet<Path> files = new TreeSet<>();
        Files.walkFileTree(cluster.kubeconfig().getParent(), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().contains(table.tableId())
                        && file.getParent().endsWith("changes")) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            /** Members delete their own files meanwhile. */
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException gone) {
                return FileVisitResult.CONTINUE;
            }
        });
        return files.last();
    }
}
