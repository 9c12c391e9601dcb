package dev.tepui.crd.volume;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.crd.v1alpha1.PoolMembership;
import dev.tepui.crd.v1alpha1.PoolZone;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The part of a pool's status that a new StoragePool needs in order to run the same members. Its JSON is a stored
 * format: fields may only be added.
 *
 * @param epochMillis when it was written; the newest record of a pool applies
 * @param standIn the pod of the stand-in; null if there is none
 * @param spec the JSON of the spec if the operator has created the StoragePool, which then has no manifest; or null
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PoolRecord(
        long epochMillis,
        String poolID,
        int cells,
        String standIn,
        PoolMembership membership,
        @JsonInclude(JsonInclude.Include.NON_NULL) String spec) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Returns the record of a PVC or PersistentVolume; empty if it has none, or an edit has made it invalid. */
    public static Optional<PoolRecord> of(HasMetadata volume) {
        Map<String, String> annotations = volume.getMetadata().getAnnotations();
        String json = annotations == null ? null : annotations.get(VolumeLabels.RECORD);
        try {
            return Optional.ofNullable(json == null ? null : JSON.readValue(json, PoolRecord.class))
                    .filter(found -> found.poolID != null && found.membership != null && found.cells > 0)
                    .filter(found -> !found.membership.zones().isEmpty());
        } catch (JsonProcessingException invalid) {
            return Optional.empty();
        }
    }

    public static Optional<PoolRecord> newest(Stream<PoolRecord> records) {
        return records.max(Comparator.comparingLong(PoolRecord::epochMillis));
    }

    /** The value of {@link #spec} for a spec. */
    public static String encode(StoragePoolSpec spec) {
        return JSON.valueToTree(spec).toString();
    }

    /** Empty if the pool had a manifest, or an edit has made the spec invalid. */
    public Optional<StoragePoolSpec> decodeSpec() {
        try {
            return Optional.ofNullable(spec == null ? null : JSON.readValue(spec, StoragePoolSpec.class));
        } catch (JsonProcessingException invalid) {
            return Optional.empty();
        }
    }

    public String toJson() {
        return JSON.valueToTree(this).toString();
    }

    /** Whether both records differ only in their time. */
    public boolean hasContentOf(PoolRecord other) {
        return equals(
                new PoolRecord(epochMillis, other.poolID, other.cells, other.standIn, other.membership, other.spec));
    }

    /** The pods of all members, including those that a change adds. */
    public List<String> pods(String pool) {
        Stream<String> inZones = Stream.concat(membership.zones().stream(), membership.nextZones().stream())
                .map(PoolZone::name)
                .distinct()
                .flatMap(zone -> IntStream.range(0, cells).mapToObj(cell -> pool + "-" + zone + "-" + cell));
        return Stream.concat(inZones, Stream.ofNullable(standIn)).toList();
    }

    /** The zones that the StoragePool most likely had in its spec. */
    public List<PoolZone> latestZones() {
        return membership.nextZones().isEmpty() ? membership.zones() : membership.nextZones();
    }
}
