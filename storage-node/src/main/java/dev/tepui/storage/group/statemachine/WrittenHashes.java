package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.statemachine.state.RequiredHashes;
import dev.tepui.storage.model.command.Command;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * An in-memory sample of the key hashes that a group has written most recently, which shows how its writes are
 * distributed. One thread writes; any thread may read.
 */
final class WrittenHashes {
    /** The sampling interval, in commands. */
    private static final int STRIDE = 16;

    private static final int SIZE = 512;
    private static final int NONE = -1;

    private final AtomicIntegerArray last = new AtomicIntegerArray(none());
    private int commands;
    private int hashes;
    private final AtomicLong clientWrites = new AtomicLong();

    /** Records an applied command. */
    void record(Command command) {
        clientWrites.lazySet(clientWrites.get() + clientWritesOf(command));
        if (++commands % STRIDE == 0) {
            RequiredHashes.of(command).forEach(hash -> last.set(hashes++ & SIZE - 1, hash));
        }
    }

    /** Other regions write on behalf of clients. */
    private static int clientWritesOf(Command command) {
        return switch (command) {
            case Command.OfItem _ -> 1;
            case Command.WriteItems batch -> batch.writes().size();
            case Command.PrepareTransaction prepare -> prepare.actions().size();
            case Command.CommitTransaction commit -> commit.actions().size();
            case Command.ReplicateItems replicate -> replicate.items().size();
            default -> 0;
        };
    }

    /** The number of items that clients have written. */
    long clientWrites() {
        return clientWrites.get();
    }

    /** Returns the most recently sampled hashes, in no particular order. */
    List<Integer> sample() {
        return IntStream.range(0, SIZE)
                .map(last::get)
                .filter(hash -> hash != NONE)
                .boxed()
                .toList();
    }

    private static int[] none() {
        int[] hashes = new int[SIZE];
        Arrays.fill(hashes, NONE);
        return hashes;
    }
}
