package dev.tepui.crd.generator;

import static dev.tepui.crd.generator.Rule.rule;
import static dev.tepui.crd.generator.SchemaPath.addRules;
import static dev.tepui.crd.generator.SchemaPath.at;
import static dev.tepui.crd.generator.SchemaPath.enumOf;
import static dev.tepui.crd.generator.SchemaPath.mapList;

import dev.tepui.crd.v1alpha1.SinkKafka;
import dev.tepui.crd.v1alpha1.StreamSink;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;

/**
 * Adds validation rules for the stream sinks of a Table. The storage node applies the same checks. CEL reserves the
 * word {@code function}, so rules must write that field as {@code __function__}.
 */
final class SinkSchema {
    /** A DNS subdomain, as Kubernetes requires for the name of a Secret. */
    private static final String SECRET_NAME = "^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$";

    private static final String TOPIC = "^[a-zA-Z0-9._-]+$";
    private static final String RUNS_LAMBDA = "has(self.__function__) || has(self.format) && self.format == 'Lambda'";
    private static final String HAS_TOPIC = "has(self.kafka) && has(self.kafka.deadLetterTopic)";

    private SinkSchema() {}

    static void refine(JSONSchemaProps root) {
        mapList(at(root, "spec.streamSinks"), "name");
        mapList(at(root, "status.streamSinks"), "name");
        JSONSchemaProps sink = at(root, "spec.streamSinks[]");
        values(sink);
        destination(sink);
        deadLetters(sink);
        lambdaSettings(sink);
        initialSnapshot(sink);
        addRules(
                root,
                rule(
                                "!has(self.spec.streamSinks) || self.spec.streamSinks.all(s, !has(s.__function__)"
                                        + " || size(self.metadata.name) + size(s.name) <= 244)",
                                "the names of the resource and of a sink with function must have at most 244"
                                        + " characters together, because they form the name of a Secret")
                        .pointingAt("spec.streamSinks"));
    }

    /** Allows neither user info, which is secret, nor a fragment, which is never sent. */
    static Rule url(String field) {
        return rule(
                        "!has(self." + field + ") || self." + field
                                + ".matches('^https?://[^/?#@\\\\s]+([/?][^#\\\\s]*)?$')",
                        field + " must be an http or https URL with a host, and without credentials or a fragment")
                .pointingAt(field);
    }

    /** Excludes the generated Secrets, so that a Table cannot send the token of a function to a URL. */
    static void secretName(JSONSchemaProps name) {
        name.setPattern(SECRET_NAME);
        addRules(
                name,
                rule(
                        "!self.endsWith('-runtime')",
                        "the name of a Secret with credentials must not end with -runtime, which is reserved for the"
                                + " Secrets of functions"));
    }

    private static void values(JSONSchemaProps sink) {
        at(sink, "eventNames").setXKubernetesListType("set");
        at(sink, "filterCriteria.filters").setXKubernetesListType("atomic");
        at(sink, "functionResponseTypes").setXKubernetesListType("atomic");
        at(sink, "functionResponseTypes[]").setEnum(enumOf(StreamSink.REPORT_BATCH_ITEM_FAILURES));
        at(sink, "format").setEnum(enumOf(StreamSink.CLOUD_EVENTS, StreamSink.LAMBDA));
        at(sink, "function.name").setPattern("^[a-zA-Z0-9_-]+$");
        secretName(at(sink, "credentialsSecretName"));
        secretName(at(sink, "deadLetterCredentialsSecretName"));
        at(sink, "kafka.format").setEnum(enumOf(SinkKafka.DYNAMODB, SinkKafka.DEBEZIUM));
        at(sink, "kafka.compression").setEnum(enumOf("none", "gzip", "lz4"));
        at(sink, "kafka.topic").setPattern(TOPIC);
        at(sink, "kafka.deadLetterTopic").setPattern(TOPIC);
        at(sink, "kafka.bootstrapServers").setXKubernetesListType("atomic");
        at(sink, "kafka.bootstrapServers[]").setMaxLength(260L);
        addRules(
                at(sink, "kafka.bootstrapServers[]"),
                rule(
                        "self.matches('^([a-zA-Z0-9._-]+|\\\\[[0-9a-fA-F:.]+\\\\]):[1-9][0-9]{0,4}$')",
                        "each of bootstrapServers must be one host:port, without a scheme"));
        addRules(
                at(sink, "name"),
                rule(
                        "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
                        "the name of a stream sink must consist of lower-case letters, digits and hyphens, and must"
                                + " start and end with a letter or a digit"));
    }

    private static void destination(JSONSchemaProps sink) {
        addRules(
                sink,
                rule(
                        "[has(self.url), has(self.__function__), has(self.kafka)].exists_one(given, given)",
                        "a stream sink must specify exactly one of url, function and kafka"),
                url("url"),
                rule(
                                "!has(self.format) || has(self.url)",
                                "format requires url. For a Kafka sink, set kafka.format instead")
                        .pointingAt("format"),
                rule(
                                "!has(self.__function__) || !has(self.credentialsSecretName)",
                                "credentialsSecretName is not allowed with function, because the operator generates"
                                        + " the Secret of a function")
                        .pointingAt("credentialsSecretName"));
    }

    private static void deadLetters(JSONSchemaProps sink) {
        addRules(
                sink,
                url("deadLetterUrl"),
                rule(
                                "!has(self.deadLetterUrl) || !(" + HAS_TOPIC + ")",
                                "a stream sink must specify at most one of deadLetterUrl and kafka.deadLetterTopic")
                        .pointingAt("deadLetterUrl"),
                rule(
                                "!has(self.deadLetterCredentialsSecretName) || has(self.deadLetterUrl)",
                                "deadLetterCredentialsSecretName requires deadLetterUrl")
                        .pointingAt("deadLetterCredentialsSecretName"),
                rule(
                                "!has(self.maximumRetryAttempts) || self.maximumRetryAttempts == -1"
                                        + " || has(self.deadLetterUrl) || " + HAS_TOPIC,
                                "maximumRetryAttempts requires deadLetterUrl or kafka.deadLetterTopic, because failed"
                                        + " events are never dropped. Set one of them, or remove the retry limit")
                        .pointingAt("maximumRetryAttempts"),
                rule(
                                "!has(self.maximumRecordAgeInSeconds) || self.maximumRecordAgeInSeconds == -1"
                                        + " || self.maximumRecordAgeInSeconds >= 60",
                                "maximumRecordAgeInSeconds must be from 60 to 604800, or -1 for no limit")
                        .pointingAt("maximumRecordAgeInSeconds"));
        addRules(
                at(sink, "kafka"),
                rule(
                                "!has(self.deadLetterTopic) || self.deadLetterTopic != self.topic",
                                "deadLetterTopic must differ from topic")
                        .pointingAt("deadLetterTopic"));
    }

    private static void lambdaSettings(JSONSchemaProps sink) {
        addRules(
                sink,
                onlyForLambda("functionResponseTypes", "size(%s) == 0", ""),
                onlyForLambda("bisectBatchOnFunctionError", "!%s", ""),
                onlyForLambda("batchSize", "%s <= 1000", " above 1000"),
                onlyForLambda("timeoutSeconds", "%s <= 300", " above 300"));
    }

    /** @param allowed the condition for the values that every sink may have, with a placeholder for the field */
    private static Rule onlyForLambda(String field, String allowed, String otherValues) {
        return rule(
                        "!has(self." + field + ") || " + allowed.formatted("self." + field) + " || " + RUNS_LAMBDA,
                        field + otherValues + " requires function, or url with the format Lambda")
                .pointingAt(field);
    }

    private static void initialSnapshot(JSONSchemaProps sink) {
        String none = "!has(self.initialSnapshot) || !self.initialSnapshot || ";
        addRules(
                sink,
                rule(
                                none + "!has(self.startingPosition) || self.startingPosition == 'LATEST'",
                                "initialSnapshot cannot be combined with the startingPosition TRIM_HORIZON, because"
                                        + " the snapshot already reflects all earlier changes")
                        .pointingAt("initialSnapshot"),
                rule(
                                none + "!has(self.eventNames) || self.eventNames.exists(e, e == 'INSERT')",
                                "initialSnapshot requires INSERT in eventNames, because existing items are sent as"
                                        + " INSERT events")
                        .pointingAt("initialSnapshot"));
    }
}
