package dev.tepui.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.operator.desired.AccessFile.Issuer;
import dev.tepui.operator.desired.AccessFile.Key;
import dev.tepui.operator.desired.AccessFile.SessionKey;
import dev.tepui.testing.GoldenFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccessFileTest {
    /** The storage node's parser is tested with the same file. */
    private static final Path GOLDEN = Path.of("../storage-node/src/test/resources/golden/access/access.json");

    private static SessionKey sessionKey(int number) {
        byte[] key = new byte[32];
        Arrays.fill(key, (byte) number);
        return new SessionKey(number, Base64.getEncoder().encodeToString(key));
    }

    private static AccessFile file() throws IOException {
        return new AccessFile(
                "Required",
                List.of(
                        new Key("AKIA1", "s1", "shop", "orders", "5f0e", null),
                        new Key("AKIA2", "s2", null, null, "77aa", null)),
                List.of(sessionKey(2), sessionKey(1)),
                List.of(new Issuer("https://kubernetes", "tepui.dev", new ObjectMapper().readTree("{\"keys\":[]}"))),
                List.of(new Key("AKIA3", "s3", null, null, "90bc", "111111111111")),
                List.of("tepui.dev/default.shop"));
    }

    @Test
    void shouldMatchTheFileThatMembersRead() throws IOException {
        GoldenFile.assertMatches(GOLDEN, file().json());
        assertThat(AccessFile.read(file().json())).contains(file());
    }

    @Test
    void shouldOmitSecretsFromToString() throws IOException {
        assertThat(file().toString())
                .contains("AKIA1")
                .doesNotContain("s1", "s2", sessionKey(1).key());
    }

    /** A Secret that was edited into an invalid state is rewritten. */
    @Test
    void shouldNotParseAnInvalidFile() {
        assertThat(AccessFile.read("{\"keys\": 7")).isEmpty();
        assertThat(AccessFile.read("null")).isEmpty();
        assertThat(AccessFile.read("{\"later\": 1}")).contains(AccessFile.NONE);
    }
}
