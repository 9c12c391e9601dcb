package dev.tepui.e2e.damage;

import static dev.tepui.e2e.damage.DiskFaultScenario.oneOf;

import dev.tepui.testing.Slow;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Damages a random file of a real member under load. No acknowledged write may be lost, no client with default retries
 * may see an error, and the pool must heal without intervention. CONTRIBUTING.md describes the options.
 */
class RandomDamageTest {

    @TempDir
    Path directory;

    /** The state of the member when its file is damaged. */
    private enum Timing {
        RUNNING,
        STOPPED,
        KILLED
    }

    @SystemTest
    @Test
    @Timeout(600)
    void shouldRepairAFile() throws IOException {
        run(true, 4, 1);
    }

    @Slow
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void shouldRepairManyFiles(boolean encrypted) throws IOException {
        int rounds = Integer.getInteger("tepui.damage.rounds", 200) / 2;
        run(encrypted, Long.getLong("tepui.seed", 1) + (encrypted ? rounds : 0), rounds);
    }

    /** Unlike damage to one file, these faults may make requests fail. */
    @Slow
    @SystemTest
    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void shouldRecoverFromDiskFaults() throws Exception {
        DiskFaultMatrix.play("RandomDamageTest#shouldRecoverFromDiskFaults", directory, round -> {
            round.beginFault();
            round.endFault();
            round.assertRecovered();
        });
    }

    private void run(boolean encrypted, long firstSeed, int rounds) throws IOException {
        System.out.println("The logs and data are in " + directory);
        try (SupervisedPool pool =
                        new SupervisedPool(directory, PoolSetup.ofSize(3).withEncryption(encrypted));
                Application application = new Application(pool.addresses())) {
            pool.splitFirstGroup();
            application.startLoad();
            for (long seed = firstSeed; seed < firstSeed + rounds; seed++) {
                play(seed, pool, application);
            }
            application.assertUnharmed();
        }
    }

    private static void play(long seed, SupervisedPool pool, Application application) throws IOException {
        RandomGenerator random = new SplittableRandom(seed);
        int member = random.nextInt(3);
        Timing timing = oneOf(List.of(Timing.values()), random);
        System.out.printf("%s seed=%d member=%d %s ", Instant.now(), seed, member, timing);
        if (timing == Timing.RUNNING) {
            damage(pool, member, random);
        } else {
            pool.whileStopped(List.of(member), timing == Timing.STOPPED, () -> damage(pool, member, random));
        }
        // First the start and the requests get their chance to meet the damage, and then the scrubber.
        pool.awaitHealthy();
        application.assertCounters();
        pool.scrub(member);
        pool.awaitHealthy();
        try (DynamoDbClient own = pool.clientOf(member)) {
            SupervisedPool.patiently("the member has all documents")
                    .untilAsserted(() -> application.assertCounters(own, false));
        }
        pool.awaitHealthy();
        application.assertNoErrors();
    }

    /** Half of the rounds choose by size, as a disk would, and the others choose among the kinds of file. */
    private static void damage(SupervisedPool pool, int member, RandomGenerator random) throws IOException {
        List<Path> files = pool.files(member);
        Map<String, List<Path>> kinds = files.stream()
                .collect(Collectors.groupingBy(
                        file -> file.toString().replaceAll("-?\\d+", ""), TreeMap::new, Collectors.toList()));
        List<Path> bySize = files.stream()
                .flatMap(file -> Collections.nCopies((int) (file.toFile().length() >> 16), file).stream())
                .toList();
        Path file = oneOf(random.nextBoolean() ? bySize : oneOf(List.copyOf(kinds.values()), random), random);
        FileFault fault = oneOf(List.of(FileFault.values()), random);
        System.out.println(fault + " " + pool.volume(member).relativize(file));
        try {
            fault.inject(file, random.nextDouble());
        } catch (NoSuchFileException obsolete) {
            damage(pool, member, random);
        }
    }
}
