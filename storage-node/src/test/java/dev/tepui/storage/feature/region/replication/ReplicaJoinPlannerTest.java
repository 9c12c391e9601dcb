package dev.tepui.storage.feature.region.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplica.Status;
import dev.tepui.storage.model.table.TableReplicas;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaJoinPlannerTest {
    private static final String EAST = "us-east-1";
    private static final String WEST = "us-west-2";
    private static final String EUROPE = "eu-west-1";

    private final JoinSimulation world = new JoinSimulation(EAST, WEST, EUROPE);

    @Test
    void shouldFillANewTableBeforeClientsUseIt() {
        world.createSingle(EAST, true);
        world.round();
        world.create(WEST, KeyType.S, List.of(EAST));
        world.sendNothing(EAST);
        world.rounds(3);

        assertThat(world.table(WEST).status()).isEqualTo(Table.Status.CREATING);

        world.name(EAST, List.of(WEST));
        world.rounds(100);

        assertThat(world.table(WEST).status()).isEqualTo(Table.Status.CREATING);
        assertThat(world.replica(EAST, WEST).status()).isEqualTo(Status.CREATING);

        world.mend();
        world.rounds(5);

        assertThat(world.table(WEST).status()).isEqualTo(Table.Status.ACTIVE);
        assertThat(world.replica(EAST, WEST))
                .isEqualTo(new TableReplica(WEST, world.table(WEST).id(), true, Status.ACTIVE, null));
        assertThat(world.replica(WEST, EAST).status()).isEqualTo(Status.ACTIVE);
    }

    @Test
    void shouldOpenTwoNewTablesOnceTheyReachEachOther() {
        world.cut(EAST, WEST);
        world.create(EAST, KeyType.S, List.of(WEST));
        world.create(WEST, KeyType.S, List.of(EAST));
        world.rounds(200);
        assertThat(world.table(EAST).status()).isEqualTo(Table.Status.CREATING);
        assertThat(world.replica(EAST, WEST).reason()).isEqualTo("us-west-2 has not responded");

        world.mend();
        world.rounds(5);

        for (String region : List.of(EAST, WEST)) {
            assertThat(world.table(region).status()).isEqualTo(Table.Status.ACTIVE);
        }
        assertThat(world.replica(EAST, WEST).status()).isEqualTo(Status.ACTIVE);
        assertThat(world.replica(WEST, EAST).status()).isEqualTo(Status.ACTIVE);
    }

    @Test
    void shouldOpenANewTableWhenTheOtherRegionHasNone() {
        world.create(EAST, KeyType.S, List.of(WEST));
        world.rounds(3);

        assertThat(world.table(EAST).status()).isEqualTo(Table.Status.ACTIVE);
    }

    @Test
    void shouldKeepANewTableClosedWhileARegionIsNoPeerOrDoesNotNameIt() {
        world.createSingle(EAST, true);
        world.removePeer(EAST);
        world.create(WEST, KeyType.S, List.of(EAST));
        world.rounds(200);
        assertThat(world.table(WEST).status()).isEqualTo(Table.Status.CREATING);

        world.mend();
        world.rounds(200);

        assertThat(world.table(WEST).status()).isEqualTo(Table.Status.CREATING);
        assertThat(world.replica(WEST, EAST).reason())
                .isEqualTo("The table in us-east-1 does not list us-west-2 as a replica");
    }

    /** The writes that it acknowledges without the other region's items must never overwrite these. */
    @Test
    void shouldOpenAPartlyFilledTableOnlyWithoutItsSourceAndForGood() {
        world.createSingle(EAST, true);
        world.name(EAST, List.of(WEST));
        world.create(WEST, KeyType.S, List.of(EAST));
        world.sendNothing(EAST);
        world.rounds(5);
        world.cut(EAST, WEST);
        world.rounds(200);
        assertThat(world.table(WEST).status()).isEqualTo(Table.Status.CREATING);

        world.name(WEST, List.of());
        world.rounds(1);

        assertThat(world.table(WEST).status()).isEqualTo(Table.Status.ACTIVE);
        assertThat(world.table(WEST).consumers().replicas().joined()).isEmpty();
    }

    @Test
    void shouldKeepPartlyFilledTablesClosedWhenTheirSourceIsWiped() {
        world.createSingle(EAST, true);
        world.name(EAST, List.of(WEST, EUROPE));
        world.create(WEST, KeyType.S, List.of(EAST, EUROPE));
        world.create(EUROPE, KeyType.S, List.of(EAST, WEST));
        world.sendNothing(EAST);
        world.rounds(10);
        assertThat(world.replica(WEST, EAST).isJoined()).isTrue();

        world.delete(EAST);
        world.rounds(10);

        assertThat(world.table(WEST).status()).isEqualTo(Table.Status.CREATING);
        assertThat(world.replica(WEST, EAST)).isEqualTo(TableReplica.missing(EAST));

        world.name(WEST, List.of(EUROPE));
        world.rounds(3);

        assertThat(world.table(WEST).status()).isEqualTo(Table.Status.ACTIVE);
    }

    @Test
    void shouldNotJoinARestoredTableWithOneThatGotItsItemsAsAGlobalTable() {
        joinTwo();
        world.write(EAST);
        world.cut(EAST, WEST);
        world.restore(WEST, List.of(EAST));
        world.rounds(5);

        world.mend();
        world.rounds(5);

        assertThat(world.replica(EAST, WEST).status()).isEqualTo(Status.CREATION_FAILED);
        assertThat(world.replica(WEST, EAST).status()).isEqualTo(Status.CREATION_FAILED);
        assertThat(world.table(WEST).status()).isEqualTo(Table.Status.CREATING);
        assertThat(world.origins(EAST)).containsExactly(world.table(EAST).id());
    }

    @Test
    void shouldNotJoinARestoredTableWithTwoThatHaveItemsTogether() {
        world.create(EAST, KeyType.S, List.of(WEST, EUROPE));
        world.create(WEST, KeyType.S, List.of(EAST, EUROPE));
        world.rounds(5);
        world.write(EAST);
        world.rounds(2);

        world.restore(EUROPE, List.of(EAST, WEST));
        world.rounds(10);

        assertThat(world.isAlone(EUROPE)).isTrue();
        assertThat(world.table(EUROPE).status()).isEqualTo(Table.Status.CREATING);
        assertThat(world.replica(WEST, EUROPE).status()).isEqualTo(Status.CREATION_FAILED);
    }

    @Test
    void shouldFillEmptyTablesFromARestoredOne() {
        world.create(EAST, KeyType.S, List.of(WEST, EUROPE));
        world.create(WEST, KeyType.S, List.of(EAST, EUROPE));
        world.rounds(5);

        world.restore(EUROPE, List.of(EAST, WEST));
        world.rounds(10);

        assertThat(world.table(EUROPE).status()).isEqualTo(Table.Status.ACTIVE);
        for (String region : List.of(EAST, WEST)) {
            assertThat(world.origins(region))
                    .containsExactly(world.table(EUROPE).id());
            assertThat(world.replica(region, EUROPE).status()).isEqualTo(Status.ACTIVE);
        }
    }

    /** For example, the Table was applied before its GlobalTable. */
    @Test
    void shouldNotJoinATableThatWasWrittenWhileItCouldNotReachTheOther() {
        world.createSingle(EAST, true);
        world.name(EAST, List.of(WEST));
        world.cut(EAST, WEST);
        world.createSingle(WEST, false);
        world.name(WEST, List.of(EAST));
        world.rounds(5);
        world.write(WEST);

        world.mend();
        world.rounds(5);

        assertThat(world.isAlone(WEST)).isTrue();
        assertThat(world.replica(EAST, WEST).status()).isEqualTo(Status.CREATION_FAILED);
    }

    @Test
    void shouldJoinNoTablesThatBothHadItems() {
        world.createSingle(EAST, true);
        world.createSingle(WEST, true);
        world.name(EAST, List.of(WEST));
        world.name(WEST, List.of(EAST));
        world.rounds(5);

        TableReplica rejected = world.replica(EAST, WEST);
        assertThat(rejected.status()).isEqualTo(Status.CREATION_FAILED);
        assertThat(rejected.tableId()).isNull();
        assertThat(rejected.reason())
                .isEqualTo("The tables in us-east-1 and us-west-2 have items of their own and are never merged:"
                        + " keep one, and recreate the others empty");
        assertThat(world.replica(WEST, EAST).reason()).isEqualTo(rejected.reason());
    }

    @Test
    void shouldNotJoinAThirdTableWithItemsToAnyReplica() {
        world.createSingle(EAST, true);
        world.name(EAST, List.of(WEST, EUROPE));
        world.create(WEST, KeyType.S, List.of(EAST, EUROPE));
        world.rounds(5);
        world.createSingle(EUROPE, true);
        world.name(EUROPE, List.of(EAST, WEST));
        world.rounds(5);

        assertThat(world.replica(EAST, WEST).status()).isEqualTo(Status.ACTIVE);
        for (String region : List.of(EAST, WEST)) {
            assertThat(world.replica(region, EUROPE).status()).isEqualTo(Status.CREATION_FAILED);
            assertThat(world.replica(EUROPE, region).status()).isEqualTo(Status.CREATION_FAILED);
        }
    }

    /** It would resurrect items that the others have since deleted and whose tombstones they have purged. */
    @Test
    void shouldNotRejoinAFormerReplica() {
        world.create(EAST, KeyType.S, List.of(WEST, EUROPE));
        world.create(WEST, KeyType.S, List.of(EAST, EUROPE));
        world.create(EUROPE, KeyType.S, List.of(EAST, WEST));
        world.rounds(5);
        world.name(EAST, List.of());
        world.rounds(5);
        world.name(EAST, List.of(WEST, EUROPE));
        world.rounds(5);

        assertThat(world.replica(WEST, EUROPE).status()).isEqualTo(Status.ACTIVE);
        assertThat(world.replica(WEST, EAST))
                .isEqualTo(new TableReplica(
                        EAST,
                        null,
                        false,
                        Status.CREATION_FAILED,
                        "The tables in us-west-2 and us-east-1 were replicas of each other and have been separated:"
                                + " delete one of them, so that it is filled again from the other"));
        assertThat(world.replica(EAST, WEST).status()).isEqualTo(Status.CREATION_FAILED);

        world.delete(EAST);
        world.create(EAST, KeyType.S, List.of(WEST, EUROPE));
        world.rounds(5);

        assertThat(world.replica(WEST, EAST).status()).isEqualTo(Status.ACTIVE);
        assertThat(world.replica(EAST, WEST).status()).isEqualTo(Status.ACTIVE);
    }

    /** Even if each has been a standalone table in between. */
    @Test
    void shouldNotRejoinTwoSeparatedTables() {
        joinTwo();
        world.name(EAST, List.of());
        world.name(WEST, List.of());
        world.rounds(10);
        assertThat(world.table(EAST).consumers().replicas().versioning()).isNull();
        assertThat(world.table(WEST).consumers().replicas().versioning()).isNull();

        world.name(EAST, List.of(WEST));
        world.name(WEST, List.of(EAST));
        world.rounds(10);

        assertThat(world.replica(EAST, WEST).status()).isEqualTo(Status.CREATION_FAILED);
        assertThat(world.replica(WEST, EAST).status()).isEqualTo(Status.CREATION_FAILED);
    }

    @Test
    void shouldNotJoinTablesWithDifferentKeys() {
        world.create(EAST, KeyType.S, List.of(WEST));
        world.create(WEST, KeyType.N, List.of(EAST));
        world.rounds(5);

        assertThat(world.table(EAST).status()).isEqualTo(Table.Status.ACTIVE);
        assertThat(world.replica(EAST, WEST))
                .isEqualTo(new TableReplica(
                        WEST,
                        null,
                        false,
                        Status.CREATION_FAILED,
                        "The table in us-west-2 has a different key schema"));
    }

    @Test
    void shouldRefillARecreatedTable() {
        joinTwo();
        String before = world.table(WEST).id();

        world.delete(WEST);
        world.rounds(3);

        assertThat(world.replica(EAST, WEST))
                .isEqualTo(new TableReplica(WEST, null, false, Status.CREATING, "us-west-2 has no table of that name"));

        world.create(WEST, KeyType.S, List.of(EAST));
        world.rounds(5);

        assertThat(world.replica(EAST, WEST).tableId())
                .isEqualTo(world.table(WEST).id())
                .isNotEqualTo(before);
        assertThat(world.replica(EAST, WEST).status()).isEqualTo(Status.ACTIVE);
    }

    @Test
    void shouldRemoveARegionOnlyWhenItHasAllChanges() {
        joinTwo();
        world.sendNothing(EAST);
        world.name(EAST, List.of());
        world.rounds(100);

        assertThat(world.replica(EAST, WEST).status()).isEqualTo(Status.DELETING);
        assertThat(world.replica(EAST, WEST).isJoined()).isTrue();

        world.mend();
        world.rounds(5);

        assertThat(world.table(EAST).consumers().replicas().versioning()).isNull();
        assertThat(world.replica(WEST, EAST).reason())
                .isEqualTo("The table in us-east-1 does not list us-west-2 as a replica");
    }

    @Test
    void shouldChangeNothingDuringARegionOutageOrFailover() {
        joinTwo();
        TableReplicas before = world.table(EAST).consumers().replicas();

        world.cut(EAST, WEST);
        world.rounds(200);
        world.changeLeader(EAST);
        world.rounds(5);

        assertThat(world.table(EAST).consumers().replicas()).isEqualTo(before);
    }

    /** An accidental change of the peer list must not force a full copy. */
    @Test
    void shouldKeepTheStateOfAFormerPeerWhileTheTableListsIt() {
        joinTwo();
        TableReplica before = world.replica(EAST, WEST);

        world.removePeer(WEST);
        world.rounds(5);

        assertThat(world.replica(EAST, WEST))
                .isEqualTo(new TableReplica(
                        WEST, before.tableId(), true, Status.ACTIVE, "The pool has no peer us-west-2"));

        world.mend();
        world.rounds(2);
        assertThat(world.replica(EAST, WEST)).isEqualTo(before);

        world.removePeer(WEST);
        world.name(EAST, List.of());
        world.rounds(3);
        assertThat(world.table(EAST).consumers().replicas().versioning()).isNull();
    }

    private void joinTwo() {
        world.create(EAST, KeyType.S, List.of(WEST));
        world.create(WEST, KeyType.S, List.of(EAST));
        world.rounds(5);
        assertThat(world.replica(EAST, WEST).status()).isEqualTo(Status.ACTIVE);
    }
}
