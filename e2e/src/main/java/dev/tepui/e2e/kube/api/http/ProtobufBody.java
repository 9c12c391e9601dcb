package dev.tepui.e2e.kube.api.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import dev.tepui.e2e.kube.api.error.ApiError;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the few kinds that kubectl and Helm insist on sending as protobuf. The field numbers are those of the
 * {@code generated.proto} files of k8s.io/api and k8s.io/apimachinery.
 */
final class ProtobufBody {
    private static final byte[] MAGIC = {'k', '8', 's', 0};

    /** The encoding of a field: its JSON name and its message type, or one of the scalar type names below. */
    private record Field(String name, String type, boolean repeated) {}

    private static final Map<String, Map<Integer, Field>> MESSAGES = new HashMap<>();

    static {
        MESSAGES.put("Namespace", Map.of(1, one("metadata", "ObjectMeta"), 2, one("spec", "NamespaceSpec")));
        MESSAGES.put("NamespaceSpec", Map.of(1, many("finalizers", "string")));
        MESSAGES.put("ServiceAccount", Map.of(1, one("metadata", "ObjectMeta")));
        MESSAGES.put(
                "Secret",
                Map.of(
                        1, one("metadata", "ObjectMeta"),
                        2, many("data", "bytes map"),
                        3, one("type", "string"),
                        4, many("stringData", "string map"),
                        5, one("immutable", "bool")));
        MESSAGES.put(
                "ConfigMap",
                Map.of(
                        1, one("metadata", "ObjectMeta"),
                        2, many("data", "string map"),
                        3, many("binaryData", "bytes map"),
                        4, one("immutable", "bool")));
        MESSAGES.put(
                "ObjectMeta",
                Map.of(
                        1, one("name", "string"),
                        2, one("generateName", "string"),
                        3, one("namespace", "string"),
                        5, one("uid", "string"),
                        6, one("resourceVersion", "string"),
                        11, many("labels", "string map"),
                        12, many("annotations", "string map"),
                        14, many("finalizers", "string")));
        MESSAGES.put(
                "DeleteOptions",
                Map.of(
                        1, one("gracePeriodSeconds", "int"),
                        2, one("preconditions", "Preconditions"),
                        3, one("orphanDependents", "bool"),
                        4, one("propagationPolicy", "string"),
                        5, many("dryRun", "string")));
        MESSAGES.put("Preconditions", Map.of(1, one("uid", "string"), 2, one("resourceVersion", "string")));
        access();
    }

    /**
     * Registers the messages for {@code kubectl auth}, {@code create token}, {@code create role} and similar commands.
     */
    private static void access() {
        MESSAGES.put("SelfSubjectAccessReview", Map.of(2, one("spec", "AccessSpec")));
        MESSAGES.put("SelfSubjectRulesReview", Map.of(2, one("spec", "RulesSpec")));
        MESSAGES.put("RulesSpec", Map.of(1, one("namespace", "string")));
        MESSAGES.put(
                "AccessSpec",
                Map.of(1, one("resourceAttributes", "Resource"), 2, one("nonResourceAttributes", "Path")));
        MESSAGES.put(
                "Resource",
                Map.of(
                        1, one("namespace", "string"),
                        2, one("verb", "string"),
                        3, one("group", "string"),
                        4, one("version", "string"),
                        5, one("resource", "string"),
                        6, one("subresource", "string"),
                        7, one("name", "string")));
        MESSAGES.put("Path", Map.of(1, one("path", "string"), 2, one("verb", "string")));
        MESSAGES.put("TokenRequest", Map.of(2, one("spec", "TokenSpec")));
        MESSAGES.put(
                "TokenSpec",
                Map.of(
                        1, many("audiences", "string"),
                        3, one("boundObjectRef", "BoundObject"),
                        4, one("expirationSeconds", "int")));
        MESSAGES.put(
                "BoundObject",
                Map.of(
                        1, one("kind", "string"),
                        2, one("apiVersion", "string"),
                        3, one("name", "string"),
                        4, one("uid", "string")));
        for (String kind : List.of("Role", "ClusterRole")) {
            MESSAGES.put(kind, Map.of(1, one("metadata", "ObjectMeta"), 2, many("rules", "Rule")));
        }
        MESSAGES.put(
                "Rule",
                Map.of(
                        1, many("verbs", "string"),
                        2, many("apiGroups", "string"),
                        3, many("resources", "string"),
                        4, many("resourceNames", "string"),
                        5, many("nonResourceURLs", "string")));
        for (String kind : List.of("RoleBinding", "ClusterRoleBinding")) {
            MESSAGES.put(
                    kind,
                    Map.of(
                            1, one("metadata", "ObjectMeta"),
                            2, many("subjects", "Subject"),
                            3, one("roleRef", "RoleReference")));
        }
        MESSAGES.put(
                "Subject",
                Map.of(
                        1, one("kind", "string"),
                        2, one("apiGroup", "string"),
                        3, one("name", "string"),
                        4, one("namespace", "string")));
        MESSAGES.put(
                "RoleReference",
                Map.of(1, one("apiGroup", "string"), 2, one("kind", "string"), 3, one("name", "string")));
    }

    private ProtobufBody() {}

    static ObjectNode decode(byte[] body) {
        if (body.length < MAGIC.length || !Arrays.equals(body, 0, 4, MAGIC, 0, 4)) {
            throw ApiError.badRequest("the body is not in the protobuf format of Kubernetes");
        }
        UnknownFieldSet envelope = fields(ByteString.copyFrom(body).substring(MAGIC.length));
        UnknownFieldSet type = fields(last(envelope, 1));
        String kind = last(type, 2).toStringUtf8();
        if (!MESSAGES.containsKey(kind)) {
            throw ApiError.unsupportedMediaType(
                    "this development server does not support protobuf for " + kind + "; send JSON");
        }
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("apiVersion", last(type, 1).toStringUtf8()).put("kind", kind);
        return object.setAll(message(kind, last(envelope, 2)));
    }

    private static ObjectNode message(String type, ByteString bytes) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        Map<Integer, Field> known = MESSAGES.getOrDefault(type, Map.of());
        fields(bytes).asMap().forEach((number, values) -> {
            Field field = known.get(number);
            if (field != null) {
                values.getLengthDelimitedList().forEach(value -> add(object, field, value));
                values.getVarintList()
                        .forEach(value -> object.set(
                                field.name(),
                                field.type().equals("bool")
                                        ? object.booleanNode(value != 0)
                                        : object.numberNode(value)));
            }
        });
        return object;
    }

    private static void add(ObjectNode object, Field field, ByteString value) {
        switch (field.type()) {
            case "string" -> {
                // Protobuf has no absent strings here: empty means not set.
                if (field.repeated()) {
                    object.withArrayProperty(field.name()).add(value.toStringUtf8());
                } else if (!value.isEmpty()) {
                    object.put(field.name(), value.toStringUtf8());
                }
            }
            case "string map", "bytes map" -> {
                UnknownFieldSet entry = fields(value);
                ByteString content = last(entry, 2);
                boolean text = field.type().equals("string map");
                String shown =
                        text ? content.toStringUtf8() : Base64.getEncoder().encodeToString(content.toByteArray());
                object.withObjectProperty(field.name()).put(last(entry, 1).toStringUtf8(), shown);
            }
            default -> {
                if (field.repeated()) {
                    object.withArrayProperty(field.name()).add(message(field.type(), value));
                } else {
                    object.set(field.name(), message(field.type(), value));
                }
            }
        }
    }

    private static UnknownFieldSet fields(ByteString message) {
        try {
            return UnknownFieldSet.parseFrom(message);
        } catch (InvalidProtocolBufferException e) {
            throw ApiError.badRequest("malformed protobuf");
        }
    }

    /** Returns the effective (last) payload of a non-repeated field; empty if it is absent. */
    private static ByteString last(UnknownFieldSet fields, int number) {
        List<ByteString> values = fields.getField(number).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.getLast();
    }

    private static Field one(String name, String type) {
        return new Field(name, type, false);
    }

    private static Field many(String name, String type) {
        return new Field(name, type, true);
    }
}
