package dev.tepui.operator.desired;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.v1alpha1.StreamSpecification;
import dev.tepui.crd.v1alpha1.TableSpec;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A resource policy change that an SDK has requested. Storage nodes send the new policy as ResourcePolicy or
 * StreamResourcePolicy (empty to delete it), and the policy that it may replace as PresentResourcePolicy (empty for
 * none).
 *
 * @param ofStream true for the stream's policy, false for the table's
 * @param present the expected current policy; null if any policy may be replaced
 */
public record SpecPolicy(boolean ofStream, String wanted, String present) {
    private static final String FIELD = "resourcePolicy";
    private static final String STREAM = "streamSpecification";

    /** The policy changes in a request. There is at most one. */
    public static List<SpecPolicy> all(JsonNode request) {
        return Stream.of("ResourcePolicy", "StreamResourcePolicy")
                .filter(request::has)
                .map(member -> new SpecPolicy(
                        member.startsWith("Stream"),
                        request.path(member).asText(),
                        request.path("PresentResourcePolicy").asText(null)))
                .toList();
    }

    /** Whether the spec's policy is neither the expected one nor the requested one. */
    public boolean isUnexpected(TableSpec spec) {
        String actual = Optional.ofNullable(
                        ofStream
                                ? Optional.ofNullable(spec.streamSpecification)
                                        .map(StreamSpecification::resourcePolicy)
                                        .orElse(null)
                                : spec.resourcePolicy)
                .orElse("");
        return present != null && !Objects.equals(present, actual) && !wanted.equals(actual);
    }

    void change(ObjectNode spec, ObjectNode patch, List<SpecField> fields) {
        JsonNode holder = ofStream ? spec.path(STREAM) : spec;
        if (wanted.equals(holder.path(FIELD).asText())) {
            return;
        }
        ObjectNode patched = ofStream ? patch.withObject("/" + STREAM) : patch;
        if (wanted.isEmpty()) {
            patched.putNull(FIELD);
        } else {
            patched.put(FIELD, wanted);
        }
        fields.add(ofStream ? SpecField.of(STREAM, FIELD) : SpecField.of(FIELD));
    }
}
