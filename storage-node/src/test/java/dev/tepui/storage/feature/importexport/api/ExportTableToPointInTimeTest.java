package dev.tepui.storage.feature.importexport.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.pool.MemberList;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests an export that meets a split. The golden files cover the rest of the operation. */
class ExportTableToPointInTimeTest {
    private static final String ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/orders";

    private final TestServer server = new TestServer();
    private final InMemoryPool pool = server.pool();

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void shouldWaitForTheLayoutAfterASplit() {
        perform("CreateTable", """
                {'TableName':'orders','AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}],
                 'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],'BillingMode':'PAY_PER_REQUEST'}""");
        perform(
                "UpdateContinuousBackups",
                "{'TableName':'orders','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}");
        // A change advances the pool's time, which creates recovery points.
        perform("UpdateTable", "{'TableName':'orders','DeletionProtectionEnabled':true}");
        int groups = pool.count();
        splitWithoutUpdatingTheLayout();

        perform("ExportTableToPointInTime", "{'TableArn':'" + ARN + "','S3Bucket':'mine'}");

        assertThat(pool.current().jobs().values()).extracting(Job::parts).containsExactly(groups + 1);
    }

    private void splitWithoutUpdatingTheLayout() {
        pool.write(Replica.CATALOGUE, new Command.PlacePool(MemberList.parse("a/a0", 8010), 1, pool.count()));
        pool.write(Replica.CATALOGUE, new Command.BeginSplit(0, 1));
        pool.split(0, 1);
        ReadReply.InventoryIs inventory = (ReadReply.InventoryIs) pool.read(0, new Read.GetInventory(), true)
                .toCompletableFuture()
                .join();
        pool.write(Replica.CATALOGUE, new Command.FinishSplit(inventory.splits().getFirst()));
    }

    private void perform(String operation, String body) {
        HttpResponse<String> response = server.call(operation, body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }
}
