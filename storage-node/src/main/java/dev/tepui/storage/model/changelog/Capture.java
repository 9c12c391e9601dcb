package dev.tepui.storage.model.changelog;

/**
 * One consumer's subscription to the changes of a table, as stored in one group.
 *
 * @param name distinguishes the captures of a table
 * @param from the position after which changes are captured
 * @param to the position up to which changes are captured; null while the capture is open
 * @param progress the consumer's progress; null for consumers that pull changes and track their own positions
 */
public record Capture(String name, Images images, Position from, Position to, Progress progress) {
    /** The prefix of the names of all sinks' captures. */
    public static final String SINK_PREFIX = "sink ";

    /** How a consumer gets the changes. */
    public enum Use {
        /** The consumer pulls changes at any time, and may miss those already trimmed. */
        READ,
        /** Changes are pushed to the consumer, and none is trimmed before delivery. */
        DELIVER,
        /** Like {@link #DELIVER}, but existing items are also delivered, as if they were put now. */
        DELIVER_ALL,
        /**
         * Like {@link #DELIVER}, but starting with the changes that the open {@link #READ} capture retains, if there is
         * one. From pool version 12.
         */
        DELIVER_RETAINED
    }

    /**
     * The desired state of a capture.
     *
     * @param name distinguishes the captures of a table
     */
    public record Spec(String name, Images images, Use use) {}

    /** Opens a capture of the changes after {@code from}. */
    static Capture open(Spec wish, Position from) {
        Progress progress = switch (wish.use()) {
            case READ -> null;
            case DELIVER, DELIVER_RETAINED -> Progress.ofChanges(from);
            case DELIVER_ALL -> Progress.ofItemsAndChanges(from);
        };
        return new Capture(wish.name(), wish.images(), from, null, progress);
    }

    /** Whether changes are still captured. */
    public boolean isOpen() {
        return to == null;
    }

    /** Whether the capture is open and the group tracks its consumer's progress. */
    public boolean isDelivered() {
        return isOpen() && progress != null;
    }

    /**
     * Whether existing items are recorded with their images. Records without them would be sent to other regions, so a
     * sink's snapshot has images even if its view type does not. Sinks have snapshots from pool version 12.
     */
    public boolean backfillsImages() {
        return images.newItem() || name.startsWith(SINK_PREFIX);
    }

    Capture with(Images changed) {
        return new Capture(name, changed, from, to, progress);
    }

    Capture with(Progress changed) {
        return new Capture(name, images, from, to, changed);
    }

    Capture closedAt(Position now) {
        return new Capture(name, images, from, now, progress);
    }
}
