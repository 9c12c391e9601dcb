package dev.tepui.storage.feature.migration.source;

/**
 * The address of a source table.
 *
 * @param endpoint null for AWS
 * @param streamsEndpoint null for {@code endpoint}
 * @param credentialsSecretName null for the pod's AWS identity, which is used only if both endpoints are null
 * @param allowsPodIdentity whether the pool allows that identity for this source
 */
public record SourceSettings(
        String tableName,
        String region,
        String endpoint,
        String streamsEndpoint,
        String credentialsSecretName,
        boolean allowsPodIdentity) {}
