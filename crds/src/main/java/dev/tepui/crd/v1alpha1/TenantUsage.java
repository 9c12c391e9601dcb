package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The quotas of a namespace in a shared pool, and what all its tables use of them. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TenantUsage(
        @JsonPropertyDescription("The number of the namespace's tables.")
        Integer tables,

        @JsonPropertyDescription("The most tables that it may have. Absent without a quota.")
        Long tablesQuota,

        @JsonPropertyDescription("The bytes of its tables, indexes, streams and sinks, rounded down to two digits.")
        Long storageBytes,

        @JsonPropertyDescription("The most bytes that it may store. Absent without a quota.")
        Long storageBytesQuota,

        @JsonPropertyDescription("The read capacity units that it may consume per second. Absent without a quota.")
        Long readCapacityUnitsQuota,

        @JsonPropertyDescription("The write capacity units that it may consume per second. Absent without a quota.")
        Long writeCapacityUnitsQuota) {}
