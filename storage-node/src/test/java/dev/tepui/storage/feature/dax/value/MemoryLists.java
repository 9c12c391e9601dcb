package dev.tepui.storage.feature.dax.value;

import java.util.ArrayList;
import java.util.List;

/** In-memory attribute lists, numbered sequentially. The first has number 2, as in the tests' bytes. */
public final class MemoryLists implements AttributeLists {
    private final List<List<String>> lists = new ArrayList<>(List.of(List.of(), List.of()));

    @Override
    public List<String> names(long number) {
        return lists.get((int) number);
    }

    @Override
    public long number(List<String> names) {
        if (!lists.contains(names)) {
            lists.add(names);
        }
        return lists.lastIndexOf(names);
    }
}
