package dev.tepui.operator.plan.pool;

import java.util.List;

/** Formats names for a message. */
public final class NameList {
    /** The maximum number of names that a message lists. The rest are only counted. */
    private static final int NAMES_MAX = 5;

    private NameList() {}

    public static String of(List<String> names) {
        String listed = String.join(", ", names.subList(0, Math.min(NAMES_MAX, names.size())));
        return names.size() <= NAMES_MAX ? listed : listed + " and " + (names.size() - NAMES_MAX) + " more";
    }
}
