package dev.tepui.e2e.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.PolicyNotFoundException;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;

/** PutResourcePolicy, GetResourcePolicy and DeleteResourcePolicy. */
@Conformance
class ResourcePoliciesTest {
    private final DynamoDbClient client;
    private final String arn;

    ResourcePoliciesTest(Endpoint endpoint) {
        client = endpoint.client();
        String table =
                endpoint.createTable("policies", request -> Schema.partitionKey(request, "pk", ScalarAttributeType.S));
        arn = client.describeTable(request -> request.tableName(table)).table().tableArn();
    }

    private String allowing(String action) {
        return """
                {"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Action": "dynamodb:%s", "Resource": "%s",
                  "Principal": {"AWS": "arn:aws:iam::000000000000:root"}}}""".formatted(action, arn);
    }

    private String canonical(String action) {
        return """
                {"Version":"2012-10-17","Statement":[{"Effect":"Allow",\
                "Principal":{"AWS":"arn:aws:iam::000000000000:root"},\
                "Action":"dynamodb:%s","Resource":"%s"}]}""".formatted(action, arn);
    }

    private String put(String policy) {
        return client.putResourcePolicy(request -> request.resourceArn(arn).policy(policy))
                .revisionId();
    }

    @Test
    void shouldKeepTheRevisionOfAnEquivalentPolicy() {
        String revision = put(allowing("GetItem"));

        assertThat(put(canonical("GetItem"))).isEqualTo(revision);
        assertThat(put(canonical("GetItem").replace("\"dynamodb:GetItem\"", "[ \"dynamodb:GetItem\" ]")))
                .isEqualTo(revision);
        assertThat(put(canonical("Query"))).isNotEqualTo(revision);
    }

    @Test
    void shouldReplaceAPolicyWithTheExpectedRevision() {
        assertThatThrownBy(() -> client.getResourcePolicy(request -> request.resourceArn(arn)))
                .isInstanceOf(PolicyNotFoundException.class);
        String first = client.putResourcePolicy(request ->
                        request.resourceArn(arn).policy(allowing("GetItem")).expectedRevisionId("NO_POLICY"))
                .revisionId();

        assertThat(client.getResourcePolicy(request -> request.resourceArn(arn)).revisionId())
                .isEqualTo(first);
        assertThatThrownBy(() -> client.putResourcePolicy(request ->
                        request.resourceArn(arn).policy(allowing("Query")).expectedRevisionId("NO_POLICY")))
                .isInstanceOf(PolicyNotFoundException.class);
        client.putResourcePolicy(
                request -> request.resourceArn(arn).policy(allowing("Query")).expectedRevisionId(first));
        assertThat(client.getResourcePolicy(request -> request.resourceArn(arn)).policy())
                .isEqualTo(canonical("Query"));

        client.deleteResourcePolicy(request -> request.resourceArn(arn));
        assertThat(client.deleteResourcePolicy(request -> request.resourceArn(arn))
                        .revisionId())
                .isNull();
    }

    @Test
    void shouldRejectAnInvalidPolicy() {
        ExpectedError.of(() ->
                client.putResourcePolicy(request -> request.resourceArn(arn).policy(allowing("GetItems"))));
    }
}
