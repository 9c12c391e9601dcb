package dev.tepui.operator.observe;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;

/**
 * What is known about volumes besides the PVCs of the running members.
 *
 * @param formerClaims the PVCs of members that no longer run
 * @param supply of the class to which the volumes are changing
 */
public record PoolVolumes(List<PersistentVolumeClaim> formerClaims, VolumeSupply supply) {
    public static final PoolVolumes NONE = new PoolVolumes(List.of(), VolumeSupply.UNKNOWN);
}
