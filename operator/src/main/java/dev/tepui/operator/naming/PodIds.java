package dev.tepui.operator.naming;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The user of a member's process, and the group of its process and its volumes. */
public record PodIds(long user, long group) {
    public static final PodIds OF_IMAGE = new PodIds(65_532, 65_532);

    private static final Pattern FIRST_ID = Pattern.compile("(\\d{1,10})[/-].*");

    /** Returns the first IDs of the ranges in the annotations of an OpenShift namespace, or else those of the image. */
    public static PodIds of(Map<String, String> annotations) {
        return first(annotations.get("openshift.io/sa.scc.uid-range"))
                .map(user -> new PodIds(
                        user,
                        first(annotations.get("openshift.io/sa.scc.supplemental-groups"))
                                .orElse(user)))
                .orElse(OF_IMAGE);
    }

    private static Optional<Long> first(String rangesOrNull) {
        return Optional.ofNullable(rangesOrNull)
                .map(FIRST_ID::matcher)
                .filter(Matcher::matches)
                .map(range -> Long.valueOf(range.group(1)));
    }
}
