package dev.tepui.storage.node.keys;

import dev.tepui.storage.api.access.signature.RequestHead;
import dev.tepui.storage.api.access.signature.Scope;
import dev.tepui.storage.api.access.signature.Signatures;
import dev.tepui.storage.api.access.signature.Signatures.Signed;
import dev.tepui.storage.group.encryption.KeyService;
import dev.tepui.storage.group.encryption.PoolKeyException;
import dev.tepui.storage.node.keys.Questions.Question;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Has AWS's KMS, or what speaks its protocol, decrypt keys. */
public final class AwsKms implements KeyService {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final int DAY_LENGTH = 8;

    /**
     * With which key, and where.
     *
     * @param key ARN of a key or of an alias
     * @param endpoint null for AWS's own in the key's region
     */
    public record Settings(String key, URI endpoint) {
        /** The region that the ARN names. */
        public String region() {
            return key.split(":")[3];
        }

        URI place() {
            // arn:aws, arn:aws-us-gov, arn:aws-cn.
            String domain = key.startsWith("arn:aws-cn:") ? "amazonaws.com.cn" : "amazonaws.com";
            return endpoint == null
                    ? URI.create("https://kms." + region() + "." + domain + "/")
                    : endpoint.resolve("/");
        }
    }

    /**
     * What requests are signed with.
     *
     * @param sessionToken null when it is the key of a user
     */
    public record Credentials(String id, String secret, String sessionToken) {
        /** Without the secrets. */
        @Override
        public String toString() {
            return id;
        }
    }

    private final Settings settings;
    private final Supplier<Credentials> credentials;
    private final InstantSource clock;

    /**
     * Nothing is asked yet.
     *
     * @param credentials asked for each request; may throw a {@code PoolKeyException}
     */
    public AwsKms(Settings settings, Supplier<Credentials> credentials, InstantSource clock) {
        this.settings = settings;
        this.credentials = credentials;
        this.clock = clock;
    }

    @Override
    public byte[] open(String sealed) {
        try {
            return decrypt(new JsonObject().put("KeyId", settings.key()).put("CiphertextBlob", sealed));
        } catch (PoolKeyException rejected) {
            if (!settings.key().contains(":alias/") || !rejected.getMessage().contains("IncorrectKeyException")) {
                throw rejected;
            }
            // The alias now points at another key. Without KeyId, KMS uses the key that the ciphertext names.
            return decrypt(new JsonObject().put("CiphertextBlob", sealed));
        }
    }

    private byte[] decrypt(JsonObject body) {
        URI place = settings.place();
        try (Questions questions = new Questions("AWS KMS at " + place, AwsKms::reason, null)) {
            Question decryption =
                    new Question("to decrypt with " + settings.key(), place, signed(place, body.encode()), body);
            return questions.askForKey(decryption, "Plaintext");
        }
    }

    /** The headers of a request; the client adds the host itself. */
    private Map<String, String> signed(URI place, String body) {
        Credentials signer = credentials.get();
        String time = TIME.format(clock.instant());
        Map<String, String> headers = new TreeMap<>(Map.of(
                "content-type", "application/x-amz-json-1.1",
                "x-amz-date", time,
                "x-amz-target", "TrentService.Decrypt"));
        if (signer.sessionToken() != null) {
            headers.put("x-amz-security-token", signer.sessionToken());
        }
        Map<String, String> all = new TreeMap<>(headers);
        all.put("host", host(place));
        RequestHead head = new RequestHead("POST", "/");
        all.forEach(head::add);
        List<String> names = List.copyOf(all.keySet());
        Scope scope = new Scope(time.substring(0, DAY_LENGTH), settings.region(), "kms");
        String signature = new Signatures()
                .compute(
                        head,
                        new Signed(names, time, scope),
                        Signatures.hash(body.getBytes(StandardCharsets.UTF_8)),
                        signer.secret())
                .signature();
        headers.put(
                "authorization",
                Signatures.ALGORITHM + " Credential=" + signer.id() + "/" + scope + ", SignedHeaders="
                        + String.join(";", names) + ", Signature=" + signature);
        return headers;
    }

    /** As the client sends it: without the port when it is the usual one, also where the address has it. */
    static String host(URI place) {
        int usual = "https".equals(place.getScheme()) ? 443 : 80;
        return place.getPort() == usual ? place.getHost() : place.getRawAuthority();
    }

    private static String reason(JsonObject answer) {
        String type = answer.getString("__type", "");
        String message = answer.getString("message", answer.getString("Message"));
        return type.substring(type.indexOf('#') + 1) + (message == null ? "" : ": " + message);
    }
}
