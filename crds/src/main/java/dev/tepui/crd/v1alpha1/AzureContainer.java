package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A container of Azure Blob Storage and its connection settings. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AzureContainer(
        @Required
        @Pattern("^[a-z0-9]{3,24}$")
        @JsonPropertyDescription("The name of the storage account. It must not have a hierarchical namespace.")
        String account,

        @Required
        @Size(min = 3, max = 63)
        @Pattern("^[a-z0-9]+(-[a-z0-9]+)*$")
        @JsonPropertyDescription("The name of an existing container. Imports and exports name containers as buckets.")
        String container,

        @JsonPropertyDescription("The name prefix of the pool's backups. The pool's namespace and name are appended"
                + " to it. Defaults to no prefix.")
        @Size(min = 1, max = 200)
        String prefix,

        @JsonPropertyDescription(
                "The URL of the account's Blob service. Defaults to `https://<account>.blob.core.windows.net`.")
        @Size(max = 512)
        String endpoint,

        @JsonPropertyDescription("A Secret with the key `accountKey`. Members reload it without a restart. If omitted,"
                + " members use the Microsoft Entra Workload ID of their ServiceAccount.")
        LocalReference credentialsSecretRef) {}
