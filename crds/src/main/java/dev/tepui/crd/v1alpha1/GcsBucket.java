package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A bucket of Google Cloud Storage and its connection settings. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record GcsBucket(
        @Required
        @Size(min = 3, max = 222)
        @Pattern("^[a-z0-9][a-z0-9_.-]*[a-z0-9]$")
        @JsonPropertyDescription("The name of an existing bucket, without `gs://`.")
        String bucket,

        @JsonPropertyDescription("The name prefix of the pool's backups. The pool's namespace and name are appended"
                + " to it. Defaults to no prefix.")
        @Size(min = 1, max = 200)
        String prefix,

        @JsonPropertyDescription(
                "The URL of a regional or private endpoint. Defaults to `https://storage.googleapis.com`.")
        @Size(max = 512)
        String endpoint,

        @JsonPropertyDescription(
                "A Secret whose key `key.json` is the key of a service account. Members reload it without"
                        + " a restart. If omitted, members use Workload Identity Federation for GKE.")
        LocalReference credentialsSecretRef) {}
