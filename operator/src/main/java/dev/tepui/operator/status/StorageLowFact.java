package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.observe.MemberRoom;
import dev.tepui.operator.observe.ObservedPool;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether the volume of a member is almost full, and whose data fills it. */
final class StorageLowFact {
    private static final String OTHER_DATA = " Other data fills the disks of ";

    private StorageLowFact() {}

    /** A member exits when its volume is full, so an unreachable member keeps what was reported about it before. */
    static Optional<Fact> of(ObservedPool observed, List<Condition> before) {
        String previous = Conditions.find(before, ConditionType.STORAGE_LOW)
                .map(Condition::getMessage)
                .orElse("");
        List<String> low = Stream.concat(observed.lowOnStorage().stream(), unreachableIn(previous, observed))
                .sorted()
                .toList();
        List<String> crowded = Stream.concat(
                        observed.statuses().stream()
                                .filter(member -> new MemberRoom(observed, member).hasMostlyOtherData())
                                .map(NodeStatus::node),
                        Stream.of(previous.split(OTHER_DATA)).skip(1).flatMap(rest -> unreachableIn(rest, observed)))
                .filter(low::contains)
                .sorted()
                .toList();
        return low.isEmpty()
                ? Optional.empty()
                : Optional.of(Fact.isTrue(
                        ConditionType.STORAGE_LOW, ConditionReason.VOLUMES_ALMOST_FULL, message(low, crowded)));
    }

    private static Stream<String> unreachableIn(String text, ObservedPool observed) {
        return observed.unreachableMembers().stream().filter(List.of(text.split("[, ]+"))::contains);
    }

    private static String message(List<String> low, List<String> crowded) {
        return "The volumes of " + String.join(", ", low)
                + " are almost full. A replication group without free space on a majority of its members rejects new"
                + " data."
                + (crowded.size() < low.size() ? " Increase spec.storage.size or delete items." : "")
                + (crowded.isEmpty()
                        ? ""
                        : OTHER_DATA + String.join(", ", crowded)
                                + ", so larger PVCs would not help. Free space on those disks.");
    }
}
