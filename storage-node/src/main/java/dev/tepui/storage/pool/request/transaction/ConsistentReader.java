package dev.tepui.storage.pool.request.transaction;

import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletionStage;

/** Executes strongly consistent reads like {@link Groups#read}, possibly charging them to a caller. */
@FunctionalInterface
public interface ConsistentReader {
    /** Returns the reply of the group's leader. */
    CompletionStage<ReadReply> read(int group, Read read);
}
