package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.store.Damage;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** For members whose data is never damaged. */
public final class NoRepairs implements StateSources {
    @Override
    public boolean mayRejoin(int group) {
        return true;
    }

    @Override
    public CompletionStage<Void> copyState(int group, Consumer<Path> importer) {
        throw new AssertionError("group " + group + " has lost its state");
    }

    @Override
    public void reportLostWrite(Damage cause, byte[] request) {
        throw new AssertionError(cause);
    }

    @Override
    public boolean tryHandle(RuntimeException failure) {
        return false;
    }
}
