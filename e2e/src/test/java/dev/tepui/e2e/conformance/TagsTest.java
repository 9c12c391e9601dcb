package dev.tepui.e2e.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.ListTagsOfResourceResponse;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;
import software.amazon.awssdk.services.dynamodb.model.Tag;

/** TagResource, UntagResource and ListTagsOfResource. */
@Conformance
class TagsTest {
    private final DynamoDbClient client;
    private final String arn;

    TagsTest(Endpoint endpoint) {
        client = endpoint.client();
        String table =
                endpoint.createTable("tags", request -> Schema.partitionKey(request, "pk", ScalarAttributeType.S));
        arn = client.describeTable(request -> request.tableName(table)).table().tableArn();
    }

    private static Tag tag(String key, String value) {
        return Tag.builder().key(key).value(value).build();
    }

    private List<Tag> tags() {
        return client.listTagsOfResource(request -> request.resourceArn(arn)).tags();
    }

    @Test
    void shouldAddReplaceAndRemoveTags() {
        assertThat(tags()).isEmpty();

        client.tagResource(request -> request.resourceArn(arn).tags(tag("team", "orders"), tag("stage", "")));
        client.tagResource(request -> request.resourceArn(arn).tags(tag("team", "billing"), tag("Team", "other")));
        assertThat(tags()).containsExactlyInAnyOrder(tag("team", "billing"), tag("stage", ""), tag("Team", "other"));

        client.untagResource(request -> request.resourceArn(arn).tagKeys("team", "unknown"));
        assertThat(tags()).containsExactlyInAnyOrder(tag("stage", ""), tag("Team", "other"));
    }

    @Test
    void shouldAcceptAtMostFiftyTags() {
        List<Tag> fifty =
                IntStream.range(0, 50).mapToObj(i -> tag("key-" + i, "v")).toList();
        client.tagResource(request -> request.resourceArn(arn).tags(fifty));

        ExpectedError.of(
                () -> client.tagResource(request -> request.resourceArn(arn).tags(tag("one-more", "v"))));

        // Terraform reads only the first page.
        ListTagsOfResourceResponse page = client.listTagsOfResource(request -> request.resourceArn(arn));
        assertThat(page.tags()).containsExactlyInAnyOrderElementsOf(fifty);
        assertThat(page.nextToken()).isNull();
    }

    @Test
    void shouldRejectAMissingTable() {
        String other = arn.replaceFirst(":table/.*", ":table/no-such-table");
        String message = "Requested resource not found: ResourceArn: " + other + " not found";

        ExpectedError.of(() -> client.listTagsOfResource(request -> request.resourceArn(other)))
                .is(ResourceNotFoundException.class, message);
        ExpectedError.of(() ->
                        client.tagResource(request -> request.resourceArn(other).tags(tag("a", "b"))))
                .is(ResourceNotFoundException.class, message);
        ExpectedError.of(() -> client.untagResource(
                        request -> request.resourceArn(other).tagKeys("a")))
                .is(ResourceNotFoundException.class, message);
    }
}
