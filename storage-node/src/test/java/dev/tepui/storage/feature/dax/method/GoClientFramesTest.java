package dev.tepui.storage.feature.dax.method;

import static dev.tepui.storage.feature.dax.method.MethodFixture.hex;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.feature.dax.cbor.CborWriter;
import dev.tepui.storage.feature.dax.server.RawDax;
import dev.tepui.testing.GoldenFile;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Pins the bytes that the DAX server exchanges with the Go clients, which the build does not install. */
@Timeout(60)
@IntegrationTest
class GoClientFramesTest {
    private static final Path FILE = Path.of("src/test/resources/golden/dax/go-clients.txt");
    private static final String HANDSHAKE = "67\"J7yne5G\" 00 61\"0\" a1 69\"UserAgent\" 73\"DaxGoV2Client-1.0.3\" 00";

    /** The number of values in the results of BatchGetItem and BatchWriteItem. Other results have one. */
    private static final Map<Object, Integer> VALUES = Map.of(-697851100L, 2, 116217951L, 3);

    private static final String CREATE = """
            {"TableName":"orders","BillingMode":"PAY_PER_REQUEST",
             "AttributeDefinitions":[{"AttributeName":"who","AttributeType":"S"},
               {"AttributeName":"no","AttributeType":"N"},{"AttributeName":"total","AttributeType":"N"},
               {"AttributeName":"state","AttributeType":"S"}],
             "KeySchema":[{"AttributeName":"who","KeyType":"HASH"},{"AttributeName":"no","KeyType":"RANGE"}],
             "LocalSecondaryIndexes":[{"IndexName":"by-total","Projection":{"ProjectionType":"KEYS_ONLY"},
               "KeySchema":[{"AttributeName":"who","KeyType":"HASH"},{"AttributeName":"total","KeyType":"RANGE"}]}],
             "GlobalSecondaryIndexes":[{"IndexName":"by-state","Projection":{"ProjectionType":"KEYS_ONLY"},
               "KeySchema":[{"AttributeName":"state","KeyType":"HASH"}]}]}""";

    @Test
    void shouldRespondAsWritten() throws IOException {
        StringBuilder actual = new StringBuilder();
        try (TestServer server = new TestServer();
                RawDax client = new RawDax("127.0.0.1", server.accelerate().port(), Duration.ofSeconds(20))) {
            server.call("CreateTable", CREATE);
            client.send(bytes(HANDSHAKE));
            String response = null;
            for (String line : Files.readAllLines(FILE)) {
                if (line.startsWith("> ")) {
                    response = exchange(client, bytes(line.substring(2)));
                }
                // A response that matches keeps its readable notation.
                boolean differs =
                        line.startsWith("< ") && !hex(line.substring(2)).equals(response);
                actual.append(differs ? "< " + response : line).append('\n');
            }
        }
        GoldenFile.assertMatches(FILE, actual.toString());
    }

    /** Returns the response in hex, with null for the request ID of an error. */
    private static String exchange(RawDax client, byte[] request) throws IOException {
        Object method = CborReader.readAll(request).get(1);
        byte[] response = client.send(request).readBytes(VALUES.getOrDefault(method, 1));
        List<Object> values = CborReader.readAll(response);
        String text = HexFormat.of().formatHex(response);
        if (values.getFirst().equals(List.of())) {
            return text;
        }
        String id = (String) ((List<?>) values.get(2)).getFirst();
        return text.replace(HexFormat.of().formatHex(new CborWriter().text(id).toBytes()), "f6");
    }

    private static byte[] bytes(String notation) {
        return HexFormat.of().parseHex(hex(notation));
    }
}
