package dev.tepui.admin;

/**
 * A backup in the catalogue of a pool, as the admin API reports it.
 *
 * @param id the last part of its ARN
 * @param name the backup name, which is not unique
 * @param type USER, or SYSTEM for a backup that the pool created of a deleted or lost table
 * @param status CREATING, AVAILABLE, DAMAGED or FAILED
 * @param tableName the source table, which may have been deleted
 * @param createdAt the time of the request, in fractional seconds since 1970
 * @param time the recovery point, in seconds since 1970; null until it is fixed
 * @param expiresAt the time of its automatic deletion, in seconds since 1970; null if it never expires
 * @param resource the UID of the Backup resource that requested it; null if there is none
 * @param failure the reason why it is stalled or has failed; null if no problem is known
 */
public record BackupState(
        String id,
        String arn,
        String name,
        String type,
        String status,
        String tableName,
        String tableArn,
        double createdAt,
        Double time,
        Double expiresAt,
        long itemCount,
        long sizeBytes,
        String resource,
        String failure) {
    public static final String AVAILABLE = "AVAILABLE";
    public static final String CREATING = "CREATING";
    /** The backup was complete, but objects of it are missing. */
    public static final String DAMAGED = "DAMAGED";
    /** The state at its request cannot be produced. */
    public static final String FAILED = "FAILED";

    /** Appears only in the status of a resource whose backup no longer exists in the pool. */
    public static final String DELETED = "DELETED";

    public boolean isAvailable() {
        return AVAILABLE.equals(status);
    }

    /** Whether a status is that of a backup which has been completed, even if it is damaged now. */
    public static boolean isCompleted(String status) {
        return AVAILABLE.equals(status) || DAMAGED.equals(status);
    }

    /** Whether a user requested the backup. */
    public boolean isOfUser() {
        return "USER".equals(type);
    }
}
