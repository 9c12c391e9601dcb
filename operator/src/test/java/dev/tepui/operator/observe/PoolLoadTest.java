package dev.tepui.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.PoolAutoscaling;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.operator.nodeclient.NodeResponse;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PoolLoadTest {
    private static final String MEMBER = "{'zone':'%s','ready':true,'provisioned':{'readUnits':1000,'writeUnits':50},"
            + "'placement':{'version':1,'members':'a/a,b/b','cells':1,'groups':[{'cell':0%s}]}%s}";
    private static final String LOAD_OF_A = ",'load':{'processors':2,'processorShare':0.5,'readUnitsPerSecond':300,"
            + "'writeUnitsPerSecond':20,'readUnitsCeiling':1000,'writeUnitsCeiling':100,'diskShare':0.25,'refused':0}";
    private static final String LOAD_OF_B = ",'load':{'processors':1,'processorShare':0.75,'readUnitsPerSecond':100,"
            + "'writeUnitsPerSecond':0,'diskShare':0.5,'refused':1}";

    private final Map<String, NodeResponse<NodeStatus>> members = new LinkedHashMap<>();

    private void reports(String zone, String moving, String load) {
        String status = MEMBER.formatted(zone, moving, load).replace('\'', '"');
        members.put(zone, new NodeResponse.Ok<>(Serialization.unmarshal(status, NodeStatus.class)));
    }

    private PoolLoad load() {
        StoragePool pool = new StoragePool();
        pool.setSpec(new StoragePoolSpec());
        return PoolLoad.of(
                new ObservedPool(
                        pool,
                        Map.of(),
                        Map.of(),
                        true,
                        Optional.empty(),
                        members,
                        List.of(),
                        Map.of(),
                        PoolVolumes.NONE,
                        List.of(),
                        ObservedGrowth.NONE),
                Instant.EPOCH);
    }

    /** A self-managed member with a PVC of 10Gi, on a node with 16 CPUs. */
    private static PoolLoad.Shares selfManaged(
            double usedCpus, double idleCpus, long diskGib, long usedGib, long ownGib) {
        NodeStatus status = Serialization.unmarshal(
                """
                {"node": "a", "zone": "a", "ready": true, "disk": {"totalBytes": %d, "freeBytes": %d},
                 "load": {"processors": 16, "processorShare": %s, "idleProcessors": %s,
                          "diskShare": %s, "storeBytes": %d}}
                """.formatted(
                                diskGib << 30,
                                diskGib - usedGib << 30,
                                usedCpus / 16,
                                idleCpus,
                                (double) usedGib / diskGib,
                                ownGib << 30),
                NodeStatus.class);
        PersistentVolumeClaim claim = new PersistentVolumeClaimBuilder()
                .withNewStatus()
                .addToCapacity("storage", new Quantity("10Gi"))
                .endStatus()
                .build();
        StoragePool pool = new StoragePool();
        pool.setSpec(new StoragePoolSpec());
        pool.getSpec().autoscaling = new PoolAutoscaling(1, 8, true, null);
        ObservedPool observed = new ObservedPool(
                pool,
                Map.of(),
                Map.of("data-a", claim),
                true,
                Optional.empty(),
                Map.of("a", new NodeResponse.Ok<>(status)),
                List.of(),
                Map.of(),
                PoolVolumes.NONE,
                List.of(),
                ObservedGrowth.NONE);
        return PoolLoad.of(observed, Instant.EPOCH).shares();
    }

    @Test
    void shouldMeasureTheCpuAgainstWhatAMemberCanGet() {
        assertThat(selfManaged(1.5, 0.5, 10, 1, 1).processors())
                .as("a busy node")
                .isEqualTo(0.75);
        assertThat(selfManaged(3, 13, 10, 1, 1).processors())
                .as("more CPUs than it can use")
                .isEqualTo(0.75);
        assertThat(selfManaged(0.05, 0, 10, 1, 1).processors())
                .as("idle on a saturated node")
                .isEqualTo(0.2);
    }

    @Test
    void shouldCountOnlyItsOwnDataOnASharedDisk() {
        assertThat(selfManaged(0, 1, 10, 7, 7).data()).as("its own volume").isCloseTo(1, within(0.001));
        assertThat(selfManaged(0, 1, 500, 499, 1).data()).as("filled by others").isLessThan(0.2);
        assertThat(selfManaged(0, 1, 15, 14, 1).data()).as("a small disk").isLessThan(0.2);
        assertThat(selfManaged(0, 1, 500, 50, 8).data()).as("filled by itself").isGreaterThan(1);
    }

    @Test
    void shouldMeasureKeptTablesSeparately() {
        reports("a", "", LOAD_OF_A + ",'disk':{'totalBytes':100,'freeBytes':30,'ownBytes':70,'keptBytes':45}");

        assertThat(load().shares().disks()).isCloseTo(0.25, within(0.001));
        assertThat(load().withKeptTables().shares().disks()).isCloseTo(0.7, within(0.001));
    }

    @Test
    void shouldDiscountOnlyTheCpuThatAJobCanExplain() {
        reports("a", "", LOAD_OF_A.replace("'refused':", "'jobCost':0.3,'refused':"));
        reports("b", "", LOAD_OF_B.replace("'refused':", "'clientCost':0.1,'refused':"));
        assertThat(load().shares().processors()).as("a job on another member").isCloseTo(0.75 / 4, within(0.001));

        reports("a", "", LOAD_OF_A.replace("'refused':", "'jobCost':0.001,'refused':"));
        reports("b", "", LOAD_OF_B);
        assertThat(load().shares().processors()).as("load without an estimate").isGreaterThan(0.74);
    }

    /** The second member has no capacity estimate yet, so the first member's is used. */
    @Test
    void shouldTakeTheBusiestZoneAndAddUpUnits() {
        reports("a", "", LOAD_OF_A);
        reports("b", "", LOAD_OF_B);

        PoolLoad.Shares shares = new PoolLoad.Shares(0.75, 400 / 2000.0 + 20 / 200.0, 0.5 + 0.25, 0.5, null, 0, true);
        assertThat(load()).isEqualTo(new PoolLoad(Instant.EPOCH, 1, false, shares));
    }

    /** Otherwise a pool would drop its tables' provisioned capacity whenever its members restart. */
    @Test
    void shouldCountProvisionedUnitsBeforeMembersEstimateCapacity() {
        reports("a", "", LOAD_OF_B);
        reports("b", "", LOAD_OF_B);
        assertThat(load().shares().provisioned()).isCloseTo(150 / 860.0, within(0.001));
        assertThat(load().shares().units()).as("not measured").isNull();

        reports("a", "", LOAD_OF_B.replace("'processors':1", "'processors':0.1"));
        reports("b", "", LOAD_OF_B.replace("'processors':1", "'processors':0.1"));
        assertThat(load().shares().provisioned()).as("no reason to grow").isEqualTo(1.0);
    }

    @Test
    void shouldHaveNoUtilizationUnlessAllMembersRespond() {
        reports("a", ",'from':1", LOAD_OF_A);
        reports("b", "", "");
        assertThat(load()).isEqualTo(new PoolLoad(Instant.EPOCH, 1, true, null));

        members.put("b", new NodeResponse.Unreachable<>("refused"));
        assertThat(load().shares()).isNull();
    }
}
