package dev.tepui.storage.api.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.feature.migration.session.MigrationSession;
import dev.tepui.storage.feature.migration.session.MigrationWrite;
import dev.tepui.storage.feature.migration.session.Migrations;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.BulkProgress;
import dev.tepui.storage.model.catalogue.BulkPut;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.migration.MigrationChange;
import dev.tepui.storage.model.migration.MigrationGate;
import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.migration.MigrationSpec.Primary;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.node.Features;
import dev.tepui.storage.pool.control.catalogue.Backups;
import dev.tepui.storage.pool.control.catalogue.ReplicatedTables;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.shape.ApiModel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What clients see of a table that is the target of a live migration. */
class MigratingTableTest {

    private static final ApiModel MODEL = Features.apiModel();

    private static final String CREATE = "{'TableName':'%s','BillingMode':'PAY_PER_REQUEST',"
            + "'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}],"
            + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}]}";

    private static final String PUT = "{'TableName':'%s','Item':{'id':{'S':'b'}}}";

    private final InMemoryPool pool = new InMemoryPool();
    private final Operations operations =
            TestOperations.of(MODEL, pool.environment(pool, ItemSize.COLLECTION_MAX_BYTES));
    private final Tables tables = new ReplicatedTables(
            pool,
            () -> CompletableFuture.completedFuture(0L),
            new ReplicatedTables.Follower(() -> done(pool.latest()), () -> 0),
            new VirtualTime(),
            new ReplicatedTables.Identity(
                    UUID::randomUUID, FakePoolTime.of(pool::nowMillis), () -> "pool", "us-east-1"));

    private MigrationSession session;

    @BeforeEach
    void migrateAnItem() {
        call("CreateTable", CREATE.formatted("other"));
        declare("items", Primary.TARGET, null);
        session = done(new Migrations(pool, tables).claim(pool.current().get("items")));
        done(session.write(List.of(MigrationWrite.put(new Item(Map.of("id", new AttributeValue.S("a"))), 1))));
    }

    private void declare(String name, Primary primaryOrNull, RestoreSource sourceOrNull) {
        TableDefinition other = pool.current().get("other").definition();
        TableDefinition definition = new TableDefinition(
                name,
                other.attributes(),
                other.keySchema(),
                List.of(),
                List.of(),
                other.billingMode(),
                null,
                other.options());
        MigrationSpec.Source source = new MigrationSpec.Source("source", "eu-west-1", null, null, null);
        MigrationChange change = primaryOrNull == null
                ? null
                : new MigrationChange(
                        new MigrationSpec(source, MigrationSpec.Copy.DEFAULT, null, true, primaryOrNull, 0));
        assertThat(done(tables.migratedAs(change).declare(definition, null, "resource", sourceOrNull)))
                .isInstanceOf(Reply.TableIs.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PutItem | {'TableName':'items','Item':{'id':{'S':'b'}}}",
                "UpdateItem | {'TableName':'items','Key':{'id':{'S':'b'}}}",
                "DeleteItem | {'TableName':'items','Key':{'id':{'S':'a'}}}",
                "BatchWriteItem | {'RequestItems':{'items':[{'PutRequest':{'Item':{'id':{'S':'b'}}}}]}}",
                "TransactWriteItems | {'TransactItems':[{'Put':{'TableName':'other','Item':{'id':{'S':'b'}}}},"
                        + "{'Delete':{'TableName':'items','Key':{'id':{'S':'a'}}}}]}",
                "ExecuteStatement | {'Statement':'DELETE FROM items WHERE id = ~a~'}",
                "ExecuteTransaction | {'TransactStatements':[{'Statement':'DELETE FROM items WHERE id = ~a~'}]}"
            })
    void shouldAcceptAWriteOnlyBetweenCutoverAndRollbackOnAMemberWithAStaleCatalogue(String operation, String request) {
        assertThatThrownBy(() -> call(operation, request))
                .hasMessage(MigrationGate.WRITE_PROTECTED + " Table: items")
                .extracting(error -> ((ApiError) error).type())
                .isEqualTo(ApiError.Type.VALIDATION);
        assertThat(call("Scan", "{'TableName':'items'}")).contains("'Items':[{'id':{'S':'a'}}]");

        pool.freezeCurrent(true);
        done(session.cutOver(pool.nowMillis()));
        call(operation, request);

        pool.freezeCurrent(false);
        pool.freezeCurrent(true);
        declare("items", Primary.SOURCE, null);
        assertThat(((ApiError) catchThrowable(() -> call(operation, request))).type())
                .isEqualTo(
                        operation.contains("Transact") ? ApiError.Type.TRANSACTION_CANCELED : ApiError.Type.VALIDATION);
    }

    @Test
    void shouldApplyNoPartOfABatch() {
        String puts = "[{'PutRequest':{'Item':{'id':{'S':'b'}}}}]";

        assertThatThrownBy(() -> call("BatchWriteItem", "{'RequestItems':{'other':" + puts + ",'items':" + puts + "}}"))
                .hasMessageContaining("read-only");

        assertThat(call("Scan", "{'TableName':'other'}")).contains("'Count':0");
    }

    @Test
    void shouldReportTheRejectionForEachStatementOfABatch() {
        String response =
                call("BatchExecuteStatement", "{'Statements':[{'Statement':'DELETE FROM items WHERE id = ~a~'}]}");

        assertThat(response).contains("'Code':'ValidationError'").contains("read-only");
    }

    @Test
    void shouldNotStartABulkPut() {
        BulkPut put = new BulkPut(
                "items", session.table().id(), "token", "STANDARD", "{}", new Bytes(new byte[1]), BulkProgress.NONE);
        Job job = new Job("j1", put, 1, new TreeSet<>(), Job.Status.RUNNING, 1, 0, Job.Counts.NONE, null);

        assertThat(done(pool.write(Replica.CATALOGUE, new Command.BeginBulkPut(job))))
                .isEqualTo(new Reply.Rejected(
                        Reply.Rejected.Kind.VALIDATION, "Invalid Request: " + MigrationGate.WRITE_PROTECTED));
    }

    @Test
    void shouldRestoreABackupAsAnOrdinaryTableUnlessItsDeclarationMigrates() {
        Backups backups = new Backups(
                pool, () -> "pool", true, () -> PoolVersion.NEWEST, FakePoolTime.of(pool::nowMillis), () -> 1);
        Reply begun = done(backups.begin(pool, pool.current().get("items"), "backup", null, null));
        String arn = "arn:aws:dynamodb:us-east-1:000000000000:table/items/backup/"
                + ((Reply.BackupIs) begun).backup().id();
        RestoreSource source = new RestoreSource(arn, null, null, 0);

        declare("copy", null, source);
        declare("following", Primary.SOURCE, source);
        declare("ambiguous", Primary.TARGET, source);

        assertThat(pool.current().get("copy").migration()).isNull();
        call("PutItem", PUT.formatted("copy"));
        assertThat(pool.current().get("following").migration().isRunnable()).isTrue();
        assertThat(pool.current().get("ambiguous").migration().stage()).isEqualTo(Migration.Stage.HALTED);
        for (String name : List.of("following", "ambiguous")) {
            assertThatThrownBy(() -> call("PutItem", PUT.formatted(name))).hasMessageContaining("read-only");
        }
    }

    private static <T> T done(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private String call(String operation, String body) {
        byte[] json = body.replace('\'', '"').replace('~', '\'').getBytes(StandardCharsets.UTF_8);
        Operations.Entry entry = operations.named(operation);
        Call call = TestOperations.call(entry, json);
        JsonText out = new JsonText();
        try {
            done(entry.operation().handle(call)).write(out);
        } catch (CompletionException failed) {
            throw ApiErrorMapper.toApiError(failed).orElseThrow();
        }
        return new String(out.toBytes(), StandardCharsets.UTF_8).replace('"', '\'');
    }
}
