package dev.tepui.storage.feature.region.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.RandomCases;
import dev.tepui.storage.model.region.RegionHandshake.SharedTable;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplica.Status;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaJoinPlannerPropertyTest {
    private static final String EAST = "us-east-1";
    private static final String WEST = "us-west-2";
    private static final String EUROPE = "eu-west-1";

    /** In any order of events, exactly the compatible tables end up joined. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldJoinWhatFitsInAnyOrder(long seed) {
        Random random = new Random(seed);
        for (int run = 0; run < RandomCases.of(100); run++) {
            check(random, "seed " + seed + ", run " + run);
        }
    }

    private static void check(Random random, String run) {
        List<String> regions = List.of(EAST, WEST, EUROPE);
        JoinSimulation world = new JoinSimulation(EAST, WEST, EUROPE);
        for (int step = 0; step < 30; step++) {
            String region = regions.get(random.nextInt(3));
            List<String> others =
                    regions.stream().filter(other -> !other.equals(region)).toList();
            boolean isThere = world.table(region) != null;
            switch (random.nextInt(10)) {
                case 0 -> {
                    if (!isThere) {
                        world.create(region, KeyType.S, others);
                    }
                }
                case 1 -> {
                    if (!isThere) {
                        world.createSingle(region, random.nextBoolean());
                    }
                }
                case 2 -> {
                    if (isThere && world.table(region).status() == Table.Status.ACTIVE) {
                        world.name(region, random.nextInt(4) == 0 ? List.of() : others);
                    }
                }
                case 3 -> world.delete(region);
                case 4 -> world.cut(region, others.get(random.nextInt(2)));
                case 5 -> world.sendNothing(region);
                case 6 -> world.changeLeader(region);
                case 7 -> world.restore(region, others);
                case 8 -> {
                    if (isThere && world.table(region).status() == Table.Status.ACTIVE && world.isAlone(region)) {
                        world.write(region);
                    }
                }
                default -> world.mend();
            }
            world.rounds(random.nextInt(4));
            checkNothingMerged(world, regions, run);
        }
        world.mend();
        for (String region : regions) {
            if (world.table(region) == null) {
                world.create(
                        region,
                        KeyType.S,
                        regions.stream().filter(other -> !other.equals(region)).toList());
            }
        }
        world.rounds(5);
        for (String region : regions) {
            world.name(
                    region,
                    regions.stream().filter(other -> !other.equals(region)).toList());
        }
        world.rounds(10);
        checkNothingMerged(world, regions, run);
        checkJoined(world, regions, run);
    }

    private static void checkNothingMerged(JoinSimulation world, List<String> regions, String run) {
        regions.stream()
                .filter(region -> world.table(region) != null)
                .forEach(region -> assertThat(world.origins(region)).as(run).hasSizeLessThan(2));
    }

    private static void checkJoined(JoinSimulation world, List<String> regions, String run) {
        List<String> withFirstItems = new ArrayList<>();
        for (String region : regions) {
            if (world.table(region).consumers().replicas().hasFirstItems()) {
                withFirstItems.add(region);
            }
        }
        Set<Set<String>> joined = new HashSet<>();
        for (String region : regions) {
            for (TableReplica replica :
                    world.table(region).consumers().replicas().all()) {
                if (replica.status() == Status.ACTIVE) {
                    assertThat(world.replica(replica.region(), region).status())
                            .as("%s: %s and %s", run, region, replica.region())
                            .isEqualTo(Status.ACTIVE);
                    joined.add(Set.of(region, replica.region()));
                }
            }
        }
        assertThat(joined).as(run).doesNotContain(Set.copyOf(withFirstItems));
        List<Set<String>> parted = Stream.of(Set.of(EAST, WEST), Set.of(EAST, EUROPE), Set.of(WEST, EUROPE))
                .filter(pair -> haveParted(world, pair))
                .toList();
        assertThat(joined).as(run).noneMatch(parted::contains);
        long histories = regions.stream()
                .flatMap(region -> world.origins(region).stream())
                .distinct()
                .count();
        if (withFirstItems.size() < 2 && histories < 2 && parted.isEmpty()) {
            assertThat(joined).as(run).hasSize(3);
            assertThat(regions).as(run).allMatch(region -> world.table(region).status() == Table.Status.ACTIVE);
        }
    }

    private static boolean haveParted(JoinSimulation world, Set<String> pair) {
        List<SharedTable> tables = pair.stream()
                .map(region -> LocalTableAdvertiser.shared(world.table(region)))
                .toList();
        return tables.getFirst().hasPartedFrom(tables.getLast());
    }
}
