package dev.tepui.cli.view;

import dev.tepui.crd.kept.KeptList;
import java.util.List;

/** Shows the deleted tables and backups that pools keep. */
public final class KeptScreen {
    private KeptScreen() {}

    /** One row for each entry, below a heading; the empty string if there are none. */
    public static String of(List<KeptList> lists) {
        if (lists.isEmpty()) {
            return "";
        }
        TextTable table = new TextTable().row("KIND", "NAME", "POOL", "TENANT", "DELETED", "KEPT UNTIL", "ID");
        for (KeptList list : lists) {
            for (KeptList.Entry entry : list.entries()) {
                table.row(
                        entry.kind(),
                        entry.name(),
                        list.pool(),
                        entry.tenant(),
                        entry.deletedAt(),
                        entry.evictedAt() == null ? entry.keptUntil() : entry.evictedAt() + " (evicted)",
                        entry.id());
            }
        }
        return table.text();
    }
}
