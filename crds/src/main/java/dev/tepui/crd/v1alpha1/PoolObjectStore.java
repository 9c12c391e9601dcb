package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The object store for a pool's backups: a bucket of one vendor, or a PVC. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolObjectStore(
        @JsonPropertyDescription(
                "Uses a bucket in Amazon S3 or in an S3-compatible store. Set one of `s3`, `azure`, `gcs` and"
                        + " `volumeClaim`.")
        S3Bucket s3,

        @JsonPropertyDescription("Uses a PersistentVolumeClaim that all members mount. If the pool has more than one"
                + " member, its access mode must be `ReadWriteMany`.")
        ObjectStoreClaim volumeClaim,

        @JsonPropertyDescription("The buckets (`bucket`) and folders (`bucket/folder`) that imports and exports may"
                + " use. `*` is every bucket that the pool can access. Defaults to the folder `<namespace>.<pool>`"
                + " below the bucket's `prefix`, or to that directory of a volume. The backup prefixes"
                + " of all pools are always excluded. A change causes a rolling restart.")
        @Size(min = 1, max = 50)
        List<String> allowedLocations,

        @JsonPropertyDescription("Controls disaster recovery when the object store has the archives of a"
                + " predecessor, which is an earlier pool with the same namespace and name. A change needs no"
                + " restart.")
        PoolRecovery recovery,

        @JsonPropertyDescription("The interval at which changes of tables with point-in-time recovery are archived,"
                + " from 5 to 300 seconds. A shorter interval lowers the RPO and causes more object store"
                + " requests. Defaults to 60. A change causes a rolling restart.")
        @Min(5)
        @Max(300)
        Integer archiveIntervalSeconds,

        @JsonPropertyDescription("Uses a container in Azure Blob Storage.")
        AzureContainer azure,

        @JsonPropertyDescription("Uses a bucket in Google Cloud Storage.")
        GcsBucket gcs) {}
