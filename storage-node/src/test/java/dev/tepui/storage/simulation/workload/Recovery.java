package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.World;
import java.util.function.BooleanSupplier;

/** Backs up and restores the tables of one account. Every method blocks. */
public final class Recovery {
    private final World world;
    private final Client client;
    private final Tables tables;

    public Recovery(World world, SimulatedPool pool) {
        this(world, pool.client());
    }

    public Recovery(World world, Client client) {
        this.world = world;
        this.client = client;
        tables = new Tables(world, client);
    }

    /** Returns the ARN of a complete backup. */
    public String backUp(String table) {
        String arn = beginBackup(table);
        awaitBackup(arn);
        return arn;
    }

    /** Returns the ARN of a backup as soon as its request has succeeded. */
    public String beginBackup(String table) {
        return world.await(
                        "a backup of " + table + " to begin",
                        () -> client.persistently("CreateBackup", "{'TableName': '%s', 'BackupName': 'backup'}", table)
                                .expecting(
                                        "TableInUseException",
                                        "BackupInUseException",
                                        "ContinuousBackupsUnavailableException"),
                        Response::isSuccess)
                .text("/BackupDetails/BackupArn");
    }

    public void awaitBackup(String arn) {
        world.await("the backup " + arn, () -> backupStatus(arn).equals("AVAILABLE"));
    }

    public String backupStatus(String arn) {
        return describeBackup(arn).at("/BackupDetails/BackupStatus").asText();
    }

    public JsonNode describeBackup(String arn) {
        return client.persistently("DescribeBackup", "{'BackupArn': '%s'}", arn)
                .expecting()
                .body()
                .get("BackupDescription");
    }

    /**
     * Repeats the request until the table's ID changes, as the operator does. Returns false if the restore has failed
     * after crashes.
     *
     * @param source the members of {@code restoreFrom}
     */
    public boolean restoreInPlace(String table, String source) {
        BooleanSupplier mayFail = world.watchCrashes();
        JsonNode id = tables.state(table).get("id");
        String request = "{'tableId': %s, 'restoreFrom': {%s}}".formatted(id, source);
        world.await(
                "the switch of " + table,
                () -> client.change("PUT", "/v1/restores/" + table, request)
                                        .text("/message")
                                        .contains("crashed twice")
                                && mayFail.getAsBoolean()
                        || !tables.state(table).get("id").equals(id));
        return !tables.state(table).get("id").equals(id);
    }

    public void enable(String table) {
        tables.change(
                "UpdateContinuousBackups",
                "{'TableName': '%s', 'PointInTimeRecoverySpecification': {'PointInTimeRecoveryEnabled': true}}"
                        .formatted(table));
    }

    /** Returns the description of a table's recovery window. */
    public JsonNode window(String table) {
        return client.persistently("DescribeContinuousBackups", "{'TableName': '%s'}", table)
                .expecting()
                .body()
                .at("/ContinuousBackupsDescription/PointInTimeRecoveryDescription");
    }

    /** Waits until a table's recovery window has a second after all writes so far, and returns that second. */
    public long awaitRecoveryPoint(String table) {
        return awaitRecoveryPoint(table, world.loop().main().epochMillis() / 1_000 + 1);
    }

    /** Returns the latest recovery point of a table, as soon as it is after that epoch second. */
    long awaitRecoveryPoint(String table, long second) {
        return world.await(
                        "a recovery point of " + table,
                        () -> window(table),
                        window -> window.path("LatestRestorableDateTime").asLong() > second
                                && window.path("EarliestRestorableDateTime").asLong()
                                        < window.path("LatestRestorableDateTime")
                                                .asLong())
                .path("LatestRestorableDateTime")
                .asLong();
    }

    /** Returns the error of a restore to an epoch second that must be in a gap. */
    public String rejectedRestore(String table, long second) {
        Response response = client.persistently(
                "RestoreTableToPointInTime",
                "{'SourceTableName': '%s', 'TargetTableName': 'rejected', 'RestoreDateTime': %d}",
                table,
                second);
        assertThat(response.error()).isEqualTo("InvalidRestoreTimeException");
        return response.body().toString();
    }

    /** Starts to restore a table to an epoch second, as a new table. */
    public void restore(String table, long second, String copy) {
        tables.change(
                "RestoreTableToPointInTime",
                "{'SourceTableName': '%s', 'TargetTableName': '%s', 'RestoreDateTime': %d}"
                        .formatted(table, copy, second),
                "TableAlreadyExistsException",
                "TableInUseException");
    }

    /** Starts to restore a backup as a new table. */
    public void restore(String backupArn, String copy) {
        tables.change(
                "RestoreTableFromBackup",
                "{'BackupArn': '%s', 'TargetTableName': '%s'}".formatted(backupArn, copy),
                "TableAlreadyExistsException",
                "TableInUseException");
    }

    /** Runs a restore to its end. Returns false if it has failed after crashes, which deletes the table. */
    boolean awaitRestore(String table, Runnable start) {
        BooleanSupplier mayFail = world.watchCrashes();
        start.run();
        return world.await(
                        "the restore of " + table,
                        () -> tables.describe(table),
                        described -> described.text("/Table/TableStatus").equals("ACTIVE")
                                || !described.isSuccess() && mayFail.getAsBoolean())
                .isSuccess();
    }
}
