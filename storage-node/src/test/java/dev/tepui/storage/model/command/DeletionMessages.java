package dev.tepui.storage.model.command;

import static dev.tepui.storage.model.command.CommandCodecTest.request;

import dev.tepui.storage.model.catalogue.Kept;
import java.util.Map;

/** The messages of an undoable deletion, one of each kind. */
final class DeletionMessages {
    private static final long MILLIS = 1_764_000_000_000L;

    private DeletionMessages() {}

    static void add(Map<String, Object> all) {
        Kept.Term term = new Kept.Term(MILLIS, MILLIS + 604_800_000, "a note");
        Command.AdvanceDeletion keep = new Command.AdvanceDeletion(7, Command.DeletionAction.KEEP, MILLIS);
        all.put("request-defer-table-deletion", request(new Command.DeferTableDeletion("orders", "a-resource", term)));
        all.put(
                "request-defer-backup-deletion",
                request(new Command.DeferBackupDeletion("b1", new Kept.Term(MILLIS, MILLIS + 1, null))));
        all.put("request-undo-deletion", request(new Command.UndoDeletion("an-id", "a-resource")));
        all.put("request-purge", request(new Command.Purge("an-id", Command.PurgeCause.EVICTED, MILLIS)));
        all.put("request-advance-deletion", request(keep));
        all.put("request-if-consumers-are", request(new Command.IfConsumersAre(7, 3, keep)));
        all.put("request-set-table-access", request(new Command.SetTableAccess(7, 2, 3, true)));
        all.put("request-drop-items", request(new Command.DropItems(7, 2)));
    }
}
