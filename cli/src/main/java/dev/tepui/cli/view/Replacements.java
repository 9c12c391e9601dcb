package dev.tepui.cli.view;

import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.manifest.Names;
import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolMembership.Request;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The annotation that replaces some members, and the progress of that request. Entries for other members are kept.
 *
 * @param before the pool before the request
 */
public record Replacements(StoragePool before, List<String> pods) {
    /** Returns the annotation without these members; null if nothing is left. */
    public String cancelled() {
        List<String> others =
                entries(before).stream().filter(entry -> !isOwn(entry)).toList();
        return others.isEmpty() ? null : String.join(",", others);
    }

    /** Returns the annotation with an unfinished entry for each member. Throws if a pod is no member. */
    public String requested(Instant now) {
        List<String> members = before.getStatus().membership.zones().stream()
                .flatMap(zone -> IntStream.range(0, before.getStatus().cells)
                        .mapToObj(cell -> Names.of(before) + "-" + zone.name() + "-" + cell))
                .toList();
        List<String> entries = new ArrayList<>(entries(before));
        entries.removeIf(entry -> isOwn(entry) && isFinished(entry, before));
        for (String pod : pods) {
            if (!members.contains(pod)) {
                throw new CommandException("The pool " + Names.of(before) + " has no member " + pod
                        + ". Specify one of: " + String.join(", ", members) + ".");
            }
            if (entries.stream().map(Request::podOf).noneMatch(pod::equals)) {
                entries.add(pod + "@" + now.truncatedTo(ChronoUnit.SECONDS));
            }
        }
        return String.join(",", entries);
    }

    /** @param annotation the result of {@link #requested} */
    public Progress progress(String annotation, StoragePool pool) {
        List<String> own = entries(annotation).stream().filter(this::isOwn).toList();
        Conditions conditions = new Conditions(pool.getStatus().conditions);
        if (own.stream().allMatch(entry -> isFinished(entry, pool))) {
            return new Progress(Progress.State.DONE, null, conditions.message(ConditionType.READY));
        }
        boolean isOutdated = Objects.equals(
                pool.getMetadata().getResourceVersion(), before.getMetadata().getResourceVersion());
        if (!isOutdated && !entries(pool).containsAll(own)) {
            return new Progress(Progress.State.FAILED, null, "Another client has withdrawn the request.");
        }
        if (conditions.isTrue(ConditionType.PAUSED)) {
            return new Progress(Progress.State.REJECTED, null, conditions.message(ConditionType.PAUSED));
        }
        PoolMembership state = pool.getStatus().membership;
        boolean isAccepted =
                state.requests().stream().map(Request::entry).toList().containsAll(own);
        return Progress.running(
                null,
                isAccepted
                        ? Objects.requireNonNullElse(state.message(), conditions.message(ConditionType.READY))
                        : Progress.WAITING_FOR_OPERATOR);
    }

    private boolean isOwn(String entry) {
        return pods.contains(Request.podOf(entry));
    }

    private static boolean isFinished(String entry, StoragePool pool) {
        return pool.getStatus().membership.requests().stream()
                .anyMatch(request -> request.finished() && request.entry().equals(entry));
    }

    private static List<String> entries(StoragePool pool) {
        return entries(pool.getMetadata().getAnnotations().getOrDefault(Names.REPLACE_MEMBERS, ""));
    }

    private static List<String> entries(String annotation) {
        return Stream.of(annotation.split("[,\\s]+"))
                .filter(entry -> !entry.isEmpty())
                .toList();
    }
}
