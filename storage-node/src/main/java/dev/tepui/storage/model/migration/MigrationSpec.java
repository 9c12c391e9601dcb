package dev.tepui.storage.model.migration;

/**
 * A migration as the user has declared it.
 *
 * @param verification a token whose change requests another verification; null if there is none
 * @param reverseReplication whether changes after the cutover are written to the source
 * @param quietSeconds how long a cutover or rollback waits for delayed changes; 0 if unspecified
 */
public record MigrationSpec(
        Source source, Copy copy, String verification, boolean reverseReplication, Primary primary, int quietSeconds) {
    /** The longest quiet period. */
    public static final int QUIET_SECONDS_MAX = 900;

    private static final int DEFAULT_QUIET_SECONDS = 10;

    /** Returns the effective quiet period. */
    public long quietMillis() {
        return 1_000L * (quietSeconds == 0 ? DEFAULT_QUIET_SECONDS : quietSeconds);
    }

    /** The table to which the application writes, or is to write. */
    public enum Primary {
        SOURCE,
        TARGET
    }

    /**
     * The table that is migrated.
     *
     * @param endpoint null for the region's endpoint at AWS
     * @param streamsEndpoint null for {@code endpoint}, or for the region's endpoint at AWS if that is null too
     * @param credentialsSecretName null for the pod's AWS identity
     */
    public record Source(
            String tableName, String region, String endpoint, String streamsEndpoint, String credentialsSecretName) {}

    /**
     * The settings of the initial copy.
     *
     * @param maxReadCapacityUnits the limit of reads from the source per second; 0 if unspecified
     * @param segments the number of Scan segments; 0 if unspecified
     * @param export the export that replaces the Scan, or null
     */
    public record Copy(long maxReadCapacityUnits, int segments, Export export) {

        /** Specifies nothing. */
        public static final Copy DEFAULT = new Copy(0, 0, null);

        /** Every segment has a key in the checkpoint, whose size is limited. */
        public static final int SEGMENTS_MAX = 64;
    }

    /** An export of the source in S3. {@code manifestKey} is the key of its {@code manifest-summary.json}. */
    public record Export(String bucket, String manifestKey) {}
}
