package dev.tepui.storage.api.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplicas;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.control.region.ReplicaErrors;
import dev.tepui.testing.IntegrationTest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exact responses of UpdateTable for replica updates, and the requests that it sends to other regions. */
@Timeout(60)
@IntegrationTest
class ReplicaUpdatesTest {
    private static final String ONLY = "One or more parameter values were invalid: ";
    private static final TestServer SERVER = new TestServer();

    private final Others others = new Others();

    /** Fake regions that record the requests that they receive. */
    private static final class Others implements RegionLink {
        private final List<String> asked = new ArrayList<>();
        private RegionRequest.Outcome response = new RegionRequest.Outcome(null, null);
        private boolean isAway;

        @Override
        public String here() {
            return "us-east-1";
        }

        @Override
        public List<String> others() {
            return List.of("us-west-2", "eu-west-1");
        }

        @Override
        public CompletionStage<ItemBatch.Outcome> send(String region, ItemBatch batch) {
            throw new IllegalStateException("this test sends no changes");
        }

        @Override
        public CompletionStage<RegionHandshake> exchangeHandshake(String region, RegionHandshake handshake) {
            throw new IllegalStateException("this test performs no handshake");
        }

        @Override
        public CompletionStage<RegionRequest.Outcome> ask(String region, RegionRequest demand) {
            asked.add(region + " "
                    + switch (demand) {
                        case RegionRequest.Fenced fenced -> "fenced " + fenced.request();
                        case RegionRequest.Create create -> "create " + create.regions();
                        case RegionRequest.Name name -> (name.joins() ? "name " : "forget ") + name.region();
                        case RegionRequest.Delete ignored -> "delete";
                    });
            return isAway
                    ? CompletableFuture.failedFuture(new UnreachableException("connection refused"))
                    : CompletableFuture.completedFuture(response);
        }
    }

    @BeforeAll
    static void createTables() {
        create("single", "\"BillingMode\":\"PAY_PER_REQUEST\"");
        create("units", "\"ProvisionedThroughput\":{\"ReadCapacityUnits\":5,\"WriteCapacityUnits\":6}");
    }

    private static void create(String table, String capacity) {
        SERVER.call(
                "CreateTable",
                "{\"TableName\":\"" + table + "\",\"AttributeDefinitions\":[{\"AttributeName\":\"id\","
                        + "\"AttributeType\":\"S\"}],\"KeySchema\":[{\"AttributeName\":\"id\",\"KeyType\":\"HASH\"}],"
                        + capacity + "}");
    }

    @BeforeEach
    void connect() {
        SERVER.pool().link().connect(others);
        if (SERVER.pool().current().get("shared") == null) {
            create("shared", "\"BillingMode\":\"PAY_PER_REQUEST\"");
            update("shared", "\"ReplicaUpdates\":[{\"Create\":{\"RegionName\":\"us-west-2\"}}]");
            others.asked.clear();
        }
    }

    @AfterAll
    static void stop() {
        SERVER.close();
    }

    private static String update(String table, String members) {
        return SERVER.call("UpdateTable", "{\"TableName\":\"" + table + "\"," + members + "}")
                .body();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            value = {
                "single | {Create:eu-west-1}],\"TableClass\":\"STANDARD\" | " + ONLY
                        + "Replica modification must be the only operation in the request",
                "single | {Create:eu-west-1},{Create:us-west-2}] | Update table operation with more than one create or"
                        + " delete replica actions not allowed",
                "single | {Create:eu-west-1,Delete:us-west-2}] | Update table operation with more than one type of"
                        + " replica actions not allowed.",
                "shared | {Update:us-west-2}] | There are no actions specified in the Replica Update Action of the"
                        + " request.",
                "shared | {}] | There are no actions specified in the Replica Update Action of the request.",
                "single | {Create:us-east-1}] | Cannot add or delete the local region through ReplicaUpdates. Use"
                        + " CreateTable, DeleteTable, or UpdateTable as required.",
                "single | {Create:EU-WEST-1}] | Region EU-WEST-1 is not supported. The latest version of global tables"
                        + " are only supported in the following regions: [eu-west-1, us-east-1, us-west-2]",
                "shared | {Create:us-west-2}] | Failed to create a the new replica of table with name: ‘shared’ because"
                        + " one or more replicas already existed as tables.",
                "single | {Delete:us-west-2}] | Replica specified in the Replica Update or Replica Delete action of the"
                        + " request was not found.",
                "units | {Create:us-west-2}] | Table write capacity should either be Pay-Per-Request or AutoScaled.",
                "single | {Create:us-west-2}],\"MultiRegionConsistency\":\"STRONG\" | Unsupported Region(s) specified"
                        + " for global tables with MultiRegionConsistency set to STRONG: [us-west-2].",
                "shared | {Delete:us-west-2}],\"MultiRegionConsistency\":\"EVENTUAL\" | MultiRegionConsistency"
                        + " parameter is unsupported on existing global table",
            })
    void shouldRejectAsDynamoDbDoes(String table, String updates, String message) {
        String json = updates.replaceAll("(Create|Update|Delete):([A-Za-z0-9-]+)", "\"$1\":{\"RegionName\":\"$2\"}");

        assertThat(update(table, "\"ReplicaUpdates\":[" + json))
                .contains("ValidationException")
                .contains("\"message\":\"" + message + "\"");
        assertThat(others.asked).isEmpty();
    }

    /** All regions share the same settings, so only those can be requested. */
    @Test
    void shouldAcceptOnlyOverridesThatChangeNothing() {
        String update = "\"ReplicaUpdates\":[{\"Update\":{\"RegionName\":\"us-west-2\",%s}}]";

        assertThat(update("shared", update.formatted("\"TableClassOverride\":\"STANDARD\"")))
                .contains("\"TableStatus\":\"UPDATING\"");
        assertThat(update("shared", update.formatted("\"GlobalSecondaryIndexes\":[{\"IndexName\":\"none\"}]")))
                .contains("\"TableStatus\":\"UPDATING\"");
        assertThat(update("shared", update.formatted("\"TableClassOverride\":\"STANDARD_INFREQUENT_ACCESS\"")))
                .contains("The parameter TableClassOverride is not supported");
        assertThat(update("shared", update.formatted("\"ProvisionedThroughputOverride\":{\"ReadCapacityUnits\":5}")))
                .contains("The parameter ProvisionedThroughputOverride is not supported");
        assertThat(update("shared", update.formatted("\"KMSMasterKeyId\":\"alias/mine\"")))
                .contains("The parameter KMSMasterKeyId is not supported");
    }

    @Test
    void shouldRejectWitnessesAndDisablingTheStream() {
        assertThat(update("shared", "\"GlobalTableWitnessUpdates\":[{\"Create\":{\"RegionName\":\"eu-west-1\"}}]"))
                .contains("MultiRegionConsistency must be set as STRONG when GlobalTableWitnessUpdates parameter is"
                        + " present.");
        assertThat(update("shared", "\"StreamSpecification\":{\"StreamEnabled\":false}"))
                .contains(ONLY + "Disabling Stream is not allowed for a Global Table replica.");
        assertThat(update(
                        "shared",
                        "\"StreamSpecification\":{\"StreamEnabled\":true,\"StreamViewType\":\"NEW_AND_OLD_IMAGES\"}"))
                .contains("Table already has an enabled stream: TableName: shared");
    }

    @Test
    void shouldDescribeReplicasOnlyIfThereAreAny() {
        assertThat(describe("single")).doesNotContain("Replica").doesNotContain("GlobalTable");
        assertThat(describe("shared"))
                .contains("\"GlobalTableVersion\":\"2019.11.21\"")
                .contains("\"GlobalTableSettingsReplicationMode\":\"ENABLED_WITH_OVERRIDES\"")
                .contains("\"Replicas\":[{\"RegionName\":\"us-west-2\",\"ReplicaStatus\":\"CREATING\"")
                .contains("\"StreamSpecification\":{\"StreamEnabled\":true,\"StreamViewType\":\"NEW_AND_OLD_IMAGES\"}");
    }

    private static String describe(String table) {
        return SERVER.call("DescribeTable", "{\"TableName\":\"" + table + "\"}").body();
    }

    /** Every region with a replica is notified of the new region, and the local table is updated last. */
    @Test
    void shouldAskOtherRegionsInOrder() {
        create("third", "\"BillingMode\":\"PAY_PER_REQUEST\"");
        update("third", "\"ReplicaUpdates\":[{\"Create\":{\"RegionName\":\"us-west-2\"}}]");
        update("third", "\"ReplicaUpdates\":[{\"Create\":{\"RegionName\":\"eu-west-1\"}}]");
        update("third", "\"ReplicaUpdates\":[{\"Delete\":{\"RegionName\":\"us-west-2\"}}]");

        assertThat(others.asked)
                .containsExactly(
                        "us-west-2 create [us-east-1, us-west-2]",
                        "eu-west-1 create [us-west-2, us-east-1, eu-west-1]",
                        "us-west-2 name eu-west-1",
                        "us-west-2 delete",
                        "eu-west-1 forget us-west-2");
        assertThat(definition("third").definition().replicas()).containsExactly("eu-west-1");
    }

    private static Table definition(String table) {
        return SERVER.pool().current().get(table);
    }

    @Test
    void shouldChangeNothingLocallyIfTheOtherRegionRejectsOrIsDown() {
        String create = "\"ReplicaUpdates\":[{\"Create\":{\"RegionName\":\"us-west-2\"}}]";
        others.response = new RegionRequest.Outcome("VALIDATION", "there is one");

        assertThat(update("single", create)).contains("ValidationException").contains("there is one");

        others.isAway = true;

        assertThat(update("single", create))
                .contains("InternalServerError")
                .contains("Region us-west-2 cannot be reached: connection refused");
        assertThat(definition("single").definition().options().replicas()).isNull();
        assertThat(definition("single").definition().streamViewType()).isNull();
    }

    /** That region's table has left or is a different table. Otherwise clients could never remove the replica. */
    @Test
    void shouldForgetARegionWhoseTableDoesNotNameThisOne() {
        create("left", "\"BillingMode\":\"PAY_PER_REQUEST\"");
        update("left", "\"ReplicaUpdates\":[{\"Create\":{\"RegionName\":\"us-west-2\"}}]");
        String delete = "\"ReplicaUpdates\":[{\"Delete\":{\"RegionName\":\"us-west-2\"}}]";
        others.response = new RegionRequest.Outcome("VALIDATION", "it is protected");

        assertThat(update("left", delete)).contains("ValidationException").contains("it is protected");

        others.response = new RegionRequest.Outcome("VALIDATION", ReplicaErrors.unknownPeers("us-west-2"));

        assertThat(update("left", delete)).contains("\"TableStatus\":");
        assertThat(definition("left").definition().replicas()).isEmpty();
    }

    @Test
    void shouldWaitForAStepInProgress() {
        create("busy", "\"BillingMode\":\"PAY_PER_REQUEST\"");
        update("busy", "\"ReplicaUpdates\":[{\"Create\":{\"RegionName\":\"us-west-2\"}}]");
        note("busy", new TableReplica("us-west-2", "their-id", false, TableReplica.Status.CREATING, null));

        assertThat(update("busy", "\"ReplicaUpdates\":[{\"Create\":{\"RegionName\":\"eu-west-1\"}}]"))
                .contains("ResourceInUseException")
                .contains("The resource which you are attempting to change is in use.");
    }

    /** A region that was lost during its backfill would otherwise block all others forever. */
    @Test
    void shouldNotWaitForARegionThatIsNoLongerAPeer() {
        create("lost", "\"BillingMode\":\"PAY_PER_REQUEST\"");
        update("lost", "\"ReplicaUpdates\":[{\"Create\":{\"RegionName\":\"us-west-2\"}}]");
        note("lost", new TableReplica("ap-south-1", "their-id", false, TableReplica.Status.CREATING, null));

        update("lost", "\"ReplicaUpdates\":[{\"Create\":{\"RegionName\":\"eu-west-1\"}}]");

        assertThat(definition("lost").definition().replicas()).containsExactly("us-west-2", "eu-west-1");
    }

    @Test
    void shouldLeaveTheOthersWhenThatIsAllowed() {
        String disassociate = "\"ReplicaUpdates\":[{\"Disassociate\":{\"RegionName\":\"us-east-1\"}}]";
        create("leaving", "\"BillingMode\":\"PAY_PER_REQUEST\"");
        update("leaving", "\"ReplicaUpdates\":[{\"Create\":{\"RegionName\":\"us-west-2\"}}]");
        Table table = definition("leaving");
        SERVER.pool()
                .write(Replica.CATALOGUE, new Command.BeginStamps(table.number(), "us-east-1"))
                .toCompletableFuture()
                .join();

        assertThat(update("leaving", disassociate)).contains("disassociation protection");
        update("leaving", "\"DisassociationProtectionEnabled\":false");
        assertThat(update("leaving", disassociate)).contains("\"TableStatus\":\"UPDATING\"");
        assertThat(definition("leaving").definition().replicas()).isEmpty();
    }

    private static void note(String name, TableReplica replica) {
        Table table = definition(name);
        TableReplicas before = table.consumers().replicas();
        TableReplicas after = new TableReplicas(
                before.versioning(),
                false,
                false,
                true,
                true,
                true,
                before.settings(),
                List.of(replica),
                before.watermark());
        SERVER.pool()
                .write(Replica.CATALOGUE, new Command.ReplaceReplicas(table.number(), before, after))
                .toCompletableFuture()
                .join();
    }
}
