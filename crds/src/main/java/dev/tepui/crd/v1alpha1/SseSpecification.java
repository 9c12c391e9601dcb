package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Encryption at rest of a table. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SseSpecification(
        @JsonPropertyDescription("Requires encryption at rest, which `spec.encryption` of the StoragePool enables."
                + " In a pool without it, a new table is not created, and an existing one is `Stalled`.")
        Boolean enabled,

        @JsonPropertyDescription(
                "Accepted for compatibility with ACK, but has no effect. All tables use the pool's key.")
        String kmsMasterKeyID,

        @JsonPropertyDescription(
                "Accepted for compatibility with ACK, but has no effect. All tables use the pool's key.")
        ResourceReference kmsMasterKeyRef,

        @JsonPropertyDescription("Accepted for compatibility with ACK, but has no effect.")
        SseType sseType) {}
