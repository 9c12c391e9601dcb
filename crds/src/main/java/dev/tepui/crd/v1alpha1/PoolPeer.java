package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import java.util.Optional;

/** A peer pool in another region. A pool ignores an entry that names its own region. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolPeer(
        @Required
        @JsonPropertyDescription("The `spec.region` of the peer pool. An entry with this pool's own region is ignored.")
        String region,

        @JsonPropertyDescription("The address of the peer's Service `<pool>-regions`, as `host:port`. You can omit"
                + " it until the address is known. The peer is unreachable until then.")
        String endpoint,

        @Required
        @JsonPropertyDescription("A Secret whose key `ca.crt` holds the peer's CA certificate, copied from the"
                + " peer's ConfigMap `<pool>-region-ca`. You can create the Secret later. Changes to it take"
                + " effect without a restart.")
        LocalReference caSecretRef) {

    /** Whether a pool's spec lists any peers. */
    public static boolean areWanted(StoragePool pool) {
        return pool.getSpec().peers != null && !pool.getSpec().peers.isEmpty();
    }

    /** Returns the peers in other regions, in the order of the spec. */
    public static List<PoolPeer> others(StoragePool pool) {
        return Optional.ofNullable(pool.getSpec().peers).orElse(List.of()).stream()
                .filter(peer -> !peer.region().equals(pool.getSpec().region))
                .toList();
    }
}
