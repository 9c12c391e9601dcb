package dev.tepui.storage.group.consensus.raft;

import dev.tepui.storage.group.consensus.Consensus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.io.TempDir;

class RaftContractTest extends ConsensusContract {
    /** Few enough that a wiped member needs a Raft snapshot. */
    private static final long PURGE_ENTRIES = 10;

    @TempDir
    private Path directory;

    private Pool pool;

    @Override
    void run(Runnable test) {
        try (Pool opened = new Pool(directory, MEMBERS.size(), 1, PURGE_ENTRIES)) {
            pool = opened;
            test.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    void wipe(int member) {
        try {
            pool.wipe(pool.members.get(member));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    void await(BooleanSupplier condition) {
        Awaitility.await()
                .atMost(Pool.PATIENCE)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .until(condition::getAsBoolean);
    }

    @Override
    void start(int member, List<String> voters) {
        pool.start(pool.members.get(member), voters);
    }

    @Override
    void kill(int member) {
        pool.kill(pool.members.get(member));
    }

    @Override
    String address(int member) {
        return pool.members.get(member).address;
    }

    @Override
    Consensus engine(int member) {
        return pool.members.get(member).consensus;
    }

    @Override
    RegisterMachine machine(int member) {
        return pool.members.get(member).machines.get(0);
    }
}
