package dev.tepui.storage.background.delivery;

import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.task.FailureReason;
import dev.tepui.storage.task.TaskFailureLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the failures of one delivery in the metrics, the log and its group. Used by one round at a time. */
final class DeliveryFailures {
    private static final Logger LOG = LoggerFactory.getLogger(Delivery.class);

    /** Shorter failures are not recorded in the group. */
    private static final long NOTE_AFTER_MILLIS = 5_000;

    /** Minimum interval between recording different failure reasons in the group. */
    private static final long NOTE_MILLIS = 10_000;

    /** Interval at which an unchanged failure is logged again. */
    private static final long LOG_MILLIS = 60_000;

    private static final int REASON_MAX_LENGTH = 300;

    private final DeliveryScheduler.Parts parts;
    private final Table table;
    private final int group;
    private final ChangeConsumer consumer;
    private final TaskFailureLog bugs;

    /** 0 while nothing has failed. */
    private long failingSinceMillis;

    private long notedAtMillis;
    private String noted;
    private long loggedAtMillis;
    private String logged;

    DeliveryFailures(DeliveryScheduler.Parts parts, Table table, int group, ChangeConsumer consumer) {
        this.parts = parts;
        this.table = table;
        this.group = group;
        this.consumer = consumer;
        this.bugs = new TaskFailureLog("change-delivery", parts.runner()::nowMillis);
    }

    void report(Throwable cause) {
        String reason = FailureReason.of(cause);
        parts.observer().failed(table.name(), consumer);
        if (TaskFailureLog.isExpected(cause)) {
            log(reason);
        } else {
            bugs.log("table=" + table.name() + " consumer=" + consumer.name() + " group=" + group, cause);
        }
        record(reason.length() > REASON_MAX_LENGTH ? reason.substring(0, REASON_MAX_LENGTH) : reason);
    }

    /** Ends the current failure, because changes have been delivered. */
    void clear() {
        failingSinceMillis = 0;
        noted = null;
    }

    /** Logs with a rate limit, because a consumer may be unavailable for days. */
    private void log(String reason) {
        long now = parts.runner().nowMillis();
        if (!reason.equals(logged) || now - loggedAtMillis >= LOG_MILLIS) {
            loggedAtMillis = now;
            logged = reason;
            LOG.info(
                    "delivery failed and will be retried table={} kind={} consumer={} group={} reason={}",
                    table.name(),
                    consumer.kind(),
                    consumer.name(),
                    group,
                    reason);
        }
    }

    /** Records the failure in the group, so that every node can report it. */
    private void record(String reason) {
        long now = parts.runner().nowMillis();
        if (failingSinceMillis == 0) {
            failingSinceMillis = now;
        }
        if (now - failingSinceMillis < NOTE_AFTER_MILLIS || reason.equals(noted) || now - notedAtMillis < NOTE_MILLIS) {
            return;
        }
        notedAtMillis = now;
        noted = reason;
        parts.groups()
                .write(group, new Command.NoteFailure(table.number(), consumer.capture(), reason))
                .thenAccept(Delivery::check)
                .exceptionally(failure -> {
                    LOG.debug(
                            "cannot record a delivery failure table={} consumer={} group={} reason={}",
                            table.name(),
                            consumer.name(),
                            group,
                            failure.toString());
                    return null;
                });
    }
}
