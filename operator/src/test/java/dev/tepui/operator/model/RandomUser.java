package dev.tepui.operator.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolStorage;
import dev.tepui.crd.volume.VolumeLabels.Content;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A user who makes random edits, mistakes and reverts, follows the advice of messages, and meets a disaster. */
final class RandomUser {
    private static final List<String> ZONES = List.of("a", "x", "abc", "abx", "bca", "xbc", "abcxy");
    private static final List<String> CLASSES = Arrays.asList(
            null, ModelVolumes.DEFAULT_CLASS, "fast", ModelVolumes.STATIC_CLASS, ModelCluster.MISTYPED_CLASS);
    private static final Pattern COPIES = Pattern.compile(".*" + Annotations.CONFIRM_COPIES + "=([0-9])");
    private static final Pattern EARLIER_ZONES = Pattern.compile("(?:volumes in|pool with) the zones ([a-z, ]+)[:.]");

    private final ModelCluster cluster;
    private final String firstZones;
    private final String firstClass;
    private int requests;

    RandomUser(long seed) {
        cluster = new ModelCluster(seed);
        firstZones = cluster.happens(25) ? "a" : "abc";
        firstClass = cluster.happens(50) ? null : ModelVolumes.DEFAULT_CLASS;
        cluster.volumes.retains = cluster.happens(70);
        cluster.mayReadClasses = cluster.happens(70);
    }

    /** Expansions beyond the first size fail until the end of the edits, or for ever if the user reverts them. */
    RandomUser withFailingExpansions() {
        cluster.volumes.limitExpansions("10Gi");
        return this;
    }

    /** Also causes accidents: one during the edits, and more when the pool has converged. */
    void runWithAccidents() {
        cluster.content = cluster.happens(30) ? Content.Protected : Content.Tables;
        run(() -> {
            // The PVCs of a dead node could not be deleted.
            if (cluster.workloads.deadZones.isEmpty() && cluster.happens(50)) {
                causeAccident();
            } else {
                meetDisaster();
            }
        });
        cluster.workloads.deadZones.clear();
        if (cluster.happens(30)) {
            Accident.downgrade(cluster);
        }
        for (int accidents = cluster.random.nextInt(3); accidents > 0; accidents--) {
            cluster.run(5);
            causeAccident();
            converge();
        }
        cluster.run(5);
        abandonPool();
    }

    private void causeAccident() {
        any(List.of(Accident.values())).happen(cluster, cluster.happens(50));
    }

    /** After the undo period, only a protected table or the class keeps a volume. */
    private void abandonPool() {
        Set<String> replicas = cluster.members.volumesWithReplicas();
        cluster.deleteNamespace();
        cluster.pass(ModelCluster.UNDO_PERIOD);
        cluster.tick();
        if (cluster.content == Content.Protected) {
            cluster.checks.requireVolumes(replicas);
        } else if (!cluster.volumes.retains) {
            assertThat(cluster.volumes.claimed())
                    .allMatch(volume ->
                            ModelVolumes.STATIC_CLASS.equals(volume.getSpec().getStorageClassName()));
        }
    }

    void run() {
        run(this::meetDisaster);
    }

    private void run(Runnable disaster) {
        cluster.start(firstZones, cluster.happens(25) ? 2 : 1, firstClass);
        if (cluster.happens(30)) {
            cluster.edit("whenScaled", spec -> spec.storage = new PoolStorage(null, firstClass, "Delete", null, null));
        }
        IntStream.range(0, cluster.random.nextInt(4)).forEach(round -> addStaticVolumes());
        cluster.hasFaults = true;
        for (int edits = 1 + cluster.random.nextInt(5); edits > 0; edits--) {
            act();
            for (int ticks = cluster.random.nextInt(cluster.happens(50) ? 12 : 60); ticks > 0; ticks--) {
                cluster.tick();
                if (cluster.happens(20)) {
                    followAdvice();
                }
            }
        }
        if (cluster.happens(60)) {
            disaster.run();
        }
        finish();
    }

    private void act() {
        PoolStorage storage = cluster.pool.getSpec().storage;
        switch (cluster.random.nextInt(11)) {
            case 0, 1 -> cluster.setZones(any(ZONES));
            case 2, 3, 4 -> cluster.setStorage(any(CLASSES), storage.size().toString());
            case 5 ->
                cluster.setStorage(
                        cluster.happens(50) ? any(CLASSES) : storage.storageClassName(),
                        any(List.of("5Gi", "10Gi", "20Gi")));
            case 6 -> {
                cluster.annotate(
                        Annotations.REPLACE_MEMBERS,
                        any(Member.of(cluster.pool)).pod() + "@" + requests++);
                if (cluster.happens(30)) {
                    cluster.workloads.withoutRoom.add(ModelCluster.STAND_IN);
                }
            }
            case 7 -> revert();
            case 8 -> cluster.edit("image", spec -> spec.image = "image-" + cluster.random.nextInt(2));
            case 9 -> cluster.edit("cells", spec -> spec.cells = 3 - spec.cells);
            default -> loseZone();
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(cluster.random.nextInt(choices.size()));
    }

    private void revert() {
        cluster.setZones(firstZones);
        cluster.setStorage(firstClass, "10Gi");
        cluster.annotate(Annotations.REPLACE_MEMBERS, null);
    }

    private void loseZone() {
        String zones = cluster.zones();
        if (cluster.workloads.deadZones.isEmpty() && zones.length() == 3) {
            String lost = any(List.of(zones.split("")));
            cluster.loseZone(lost);
            cluster.run(cluster.random.nextInt(10));
            cluster.setZones(zones.replace(lost, "z"));
        }
    }

    private void addStaticVolumes() {
        Stream.of("a", "b", "c", "x", "y", "z")
                .filter(zone -> cluster.happens(80))
                .forEach(cluster.volumes::addStaticVolume);
    }

    private void followAdvice() {
        Matcher copies = COPIES.matcher(cluster.activity());
        if (copies.lookingAt() && !copies.group(1).equals(cluster.annotation(Annotations.CONFIRM_COPIES))) {

            cluster.annotate(Annotations.CONFIRM_COPIES, copies.group(1));
        }
        Matcher zones = EARLIER_ZONES.matcher(cluster.activity());
        if (zones.find() && !cluster.zones().equals(zones.group(1).replace(", ", ""))) {
            cluster.setZones(zones.group(1).replace(", ", ""));
        }
    }

    private void meetDisaster() {
        switch (cluster.random.nextInt(3)) {
            case 0 -> cluster.loseStatus();
            case 1 -> cluster.loseCrds();
            default -> cluster.loseNamespace();
        }
        for (int ticks = 0; ticks < 20; ticks++) {
            cluster.tick();
            followAdvice();
        }
    }

    /** Reverts the edits, or makes them possible. A node stays dead if the pool can do without it. */
    private void finish() {
        cluster.hasFaults = false;
        String className = cluster.pool.getSpec().storage.storageClassName();
        if (cluster.happens(60)) {
            revert();
        } else if (ModelCluster.MISTYPED_CLASS.equals(className)) {
            cluster.setStorage(firstClass, "10Gi");
        }
        if (!cluster.pool.getSpec().storage.size().equals(new Quantity("10Gi"))) {
            cluster.volumes.limitExpansions(null);
        }
        cluster.workloads.withoutRoom.clear();
        converge();
    }

    private void converge() {
        cluster.runUntil("the pool converges", () -> {
            followAdvice();
            repairCluster();
            return cluster.looksSettled() && cluster.differenceFromSpec(true).isEmpty();
        });
    }

    private void repairCluster() {
        String activity = cluster.activity();
        if (activity.contains("Add volumes") || activity.contains("of storage class static")) {
            addStaticVolumes();
        }
        if (activity.contains("not members of this pool")) {
            cluster.annotate(Annotations.REPLACE_MEMBERS, null);
        }
        boolean needsNode = cluster.workloads.deadZones.stream().anyMatch(cluster.zones()::contains)
                || activity.contains("give other nodes its labels") && cluster.happens(5)
                || !IntStream.range(0, cluster.members.groups.size()).allMatch(cluster.members::hasQuorum)
                        && cluster.happens(5);
        if (needsNode && !cluster.workloads.deadZones.isEmpty()) {
            cluster.note("REPAIR the node is back");
            cluster.workloads.deadZones.clear();
        }
        if (activity.contains("kubectl delete pod --force")) {
            cluster.workloads
                    .pods
                    .values()
                    .removeIf(pod -> cluster.workloads.deadZones.contains(pod.zone)
                            && activity.contains(pod.name + " is still terminating"));
        }
    }
}
