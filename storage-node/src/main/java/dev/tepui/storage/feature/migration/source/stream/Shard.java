package dev.tepui.storage.feature.migration.source.stream;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A shard, and how far it has been read.
 *
 * @param parentId null if it has no parent, or if the parent is unknown because the shard has never been listed
 * @param firstSequence the start of its sequence number range; null if that is unknown or no longer needed
 * @param lastSequence the last record that has been read; null if there is none
 * @param recordMillis the latest time of a record that has been read from it or its ancestors; 0 if there is none
 * @param finishedMillis when the follower finished it; 0 if it has not
 * @param isUnlisted whether it is known only as the parent of another shard
 */
record Shard(
        String id,
        String parentId,
        String firstSequence,
        String lastSequence,
        long recordMillis,
        long finishedMillis,
        boolean isUnlisted) {
    private static final Pattern ID = Pattern.compile("shardId-0{7}(\\d{13})-.*");

    static Shard unread(StreamApi.ListedShard listed) {
        return new Shard(listed.id(), listed.parentId(), listed.firstSequence(), null, 0, 0, false);
    }

    /** A parent that the stream does not list, and that need not be read. */
    static Shard unlisted(String id, long nowMillis) {
        return new Shard(id, null, null, null, 0, nowMillis, true);
    }

    /**
     * The creation time in a shard's ID, or {@code fallback}. DynamoDB and Tepui both put it there, but the API does
     * not promise that.
     */
    static long createdMillis(String id, long fallback) {
        Matcher time = ID.matcher(id);
        return time.matches() ? Long.parseLong(time.group(1)) : fallback;
    }

    boolean isFinished() {
        return finishedMillis != 0;
    }

    Shard readTo(String sequence, long millis) {
        return new Shard(id, parentId, null, sequence, millis, 0, false);
    }

    Shard childOf(Shard parent) {
        return new Shard(
                id, parentId, firstSequence, lastSequence, Math.max(recordMillis, parent.recordMillis), 0, false);
    }

    Shard finished(long nowMillis) {
        return new Shard(id, parentId, null, null, recordMillis, nowMillis, false);
    }
}
