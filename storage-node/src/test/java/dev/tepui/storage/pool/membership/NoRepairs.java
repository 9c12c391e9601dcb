package dev.tepui.storage.pool.membership;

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
}
