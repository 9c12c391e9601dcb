package dev.tepui.storage.feature.sink.kafka;

import dev.tepui.storage.background.delivery.Leadership;
import dev.tepui.storage.feature.sink.destination.Destination;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.table.SinkTarget;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.task.TaskFailureLog;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Writes each batch of a sink's changes to its topic in one Kafka transaction. */
final class KafkaDestination implements Destination {
    private final KafkaDestinations parts;
    private final Table table;
    private final StreamSink sink;
    private final SinkTarget.Kafka target;
    private final TopicRecords records;
    private final GroupWriters groups;
    private final TaskFailureLog bugs;

    KafkaDestination(
            KafkaDestinations parts,
            Table table,
            StreamSink sink,
            Function<TopicWriter.Settings, TopicWriter> writers) {
        this.parts = parts;
        this.table = table;
        this.sink = sink;
        this.target = (SinkTarget.Kafka) sink.endpoint().target();
        this.records = new TopicRecords(table, target, sink.selection().viewType(), parts.region());
        this.groups = new GroupWriters(parts.runner(), "kafka-sink-" + sink.name(), () -> new FencedWriter(writers));
        this.bugs = new TaskFailureLog("kafka-sink", parts.runner()::nowMillis);
    }

    @Override
    public CompletionStage<SendOutcome> send(Leadership leadership, List<Change> changes) {
        return submit(leadership, writer -> {
            long now = parts.poolTime().millisOrZero();
            List<TopicRecord> all = changes.stream()
                    .flatMap(change -> records.of(leadership.group(), change, now).stream())
                    .toList();
            SendOutcome outcome = write(writer, leadership, target.topic(), all);
            Change first = changes.getFirst();
            if (outcome instanceof SendOutcome.Rejected && changes.size() == 1 && first.kind() == Change.Kind.REMOVE) {
                // The old image is too large. Without a tombstone, the topic would keep the deleted item forever.
                SendOutcome deleted = write(writer, leadership, target.topic(), List.of(records.tombstone(first)));
                return deleted instanceof SendOutcome.Accepted ? outcome : deleted;
            }
            return outcome;
        });
    }

    @Override
    public CompletionStage<SendOutcome> deadLetter(
            Leadership leadership, List<Change> changes, SendOutcome.Failed reason) {
        return submit(leadership, writer -> {
            List<TopicRecord> letters = changes.stream()
                    .map(change -> records.deadLetter(leadership.group(), change, reason.reason()))
                    .toList();
            return write(writer, leadership, target.deadLetterTopic(), letters);
        });
    }

    private CompletionStage<SendOutcome> submit(Leadership leadership, Function<FencedWriter, SendOutcome> attempt) {
        return groups.submit(leadership.group(), attempt).exceptionally(bug -> {
            bugs.log("table=" + table.name() + " sink=" + sink.name() + " group=" + leadership.group(), bug);
            return new SendOutcome.Waiting("the Kafka sink failed unexpectedly; see the log of the group's leader");
        });
    }

    /** Reads the Secret for every transaction, so that a rotation replaces the producer. */
    private SendOutcome write(FencedWriter writer, Leadership leadership, String topic, List<TopicRecord> all) {
        String secretName = sink.endpoint().credentialsSecretName();
        Map<String, String> security = Map.of();
        if (secretName != null) {
            Map<String, String> secret = parts.credentials().find(secretName);
            if (secret == null) {
                writer.close();
                return new SendOutcome.Waiting("the Secret " + secretName
                        + " is not available; create it in the Table's namespace with the label"
                        + " tepui.dev/external-credentials: \"true\"");
            }
            try {
                security = SecuritySettings.of(secret);
            } catch (SecuritySettings.InvalidSecretException invalid) {
                writer.close();
                return new SendOutcome.Waiting("the Secret " + secretName + " is invalid: " + invalid.getMessage());
            }
        }
        TopicWriter.Settings settings = new TopicWriter.Settings(
                target, transactionalId(leadership.group()), sink.endpoint().timeoutSeconds(), security);
        return writer.write(leadership, settings, topic, all);
    }

    /** Users grant access by its prefix, and members of different releases must fence each other. Never change it. */
    private String transactionalId(int group) {
        return "tepui." + table.localName() + "." + sink.name() + "." + table.id() + "." + group;
    }

    @Override
    public void close() {
        groups.close();
    }
}
