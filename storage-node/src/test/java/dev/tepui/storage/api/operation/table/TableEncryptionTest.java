package dev.tepui.storage.api.operation.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Structure;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableEncryptionTest {
    private static final ApiModel MODEL = ApiModel.load(Set.of("CreateTable"));
    private static final TableEncryption ON = new TableEncryption("eu-central-1", true, null);
    private static final TableEncryption OFF = new TableEncryption("eu-central-1", false, null);

    private static Structure request(String specification) {
        String body = "{\"TableName\": \"orders\", \"SSESpecification\": {" + specification.replace('\'', '"') + "}}";
        return RequestReader.read(MODEL.input("CreateTable"), body.getBytes(StandardCharsets.UTF_8));
    }

    private static void check(TableEncryption encryption, String specification) {
        encryption.check(request(specification), "SSESpecification");
    }

    @Test
    void shouldExplainWhyAPoolCannotEncryptATable() {
        assertThatThrownBy(() -> check(OFF, "'Enabled': true"))
                .isInstanceOf(ApiError.class)
                .hasMessageContaining(
                        "SSESpecification cannot be enabled, because this pool does not encrypt its files");
        assertThatCode(() -> check(OFF, "'Enabled': false")).doesNotThrowAnyException();
        assertThatCode(() -> check(OFF, "")).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'Enabled': true",
                "'Enabled': true, 'SSEType': 'KMS'",
                "'Enabled': true, 'KMSMasterKeyId': 'alias/tepui'",
                "'Enabled': true, 'KMSMasterKeyId': 'alias/aws/dynamodb'",
                "'Enabled': true, 'KMSMasterKeyId': 'arn:aws:kms:eu-central-1:000000000000:alias/tepui'",
                "'Enabled': false"
            },
            quoteCharacter = '`')
    void shouldAcceptSettingsThatMatchThePool(String specification) {
        assertThatCode(() -> check(ON, specification)).doesNotThrowAnyException();
    }

    @Test
    void shouldRejectOtherKeys() {
        assertThatThrownBy(() -> check(ON, "'Enabled': true, 'KMSMasterKeyId': 'alias/mine'"))
                .hasMessageContaining("KMSMasterKeyId must be alias/tepui or absent");
        assertThatThrownBy(() -> check(ON, "'Enabled': true, 'SSEType': 'AES256'"))
                .hasMessageContaining("SSEType must be KMS");
    }

    @Test
    void shouldDescribeTablesOfAPoolThatEncrypts() {
        assertThat(described(ON))
                .isEqualTo("{\"SSEDescription\":{\"Status\":\"ENABLED\",\"SSEType\":\"KMS\",\"KMSMasterKeyArn\":"
                        + "\"arn:aws:kms:eu-central-1:000000000000:alias/tepui\"}}");
        assertThat(described(OFF)).isEqualTo("{}");
    }

    private static String described(TableEncryption encryption) {
        JsonText out = new JsonText().beginObject();
        encryption.write(out, null);
        return new String(out.endObject().toBytes(), StandardCharsets.UTF_8);
    }
}
