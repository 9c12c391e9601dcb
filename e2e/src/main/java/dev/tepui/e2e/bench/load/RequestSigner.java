package dev.tepui.e2e.bench.load;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs requests with Signature Version 4 like the SDKs, but in a few microseconds, so that the benchmark client stays
 * cheap. Thread-safe.
 */
public final class RequestSigner {
    /** The access key that the pools of the benchmarks accept. */
    public static final String KEY_ID = "AKIABENCHMARK";

    public static final String SECRET = "a-secret-of-forty-characters-as-AWS-has-";

    static final RequestSigner DEFAULT = new RequestSigner(KEY_ID, SECRET);

    private static final String REGION = "us-east-1";
    private static final String SIGNED = "content-type;host;x-amz-date;x-amz-target";
    private static final String HMAC = "HmacSHA256";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final HexFormat HEX = HexFormat.of();

    private final String keyId;
    private final String secret;
    private long second;
    private String time;
    private String day = "";
    private Mac ofDay;

    public RequestSigner(String keyId, String secret) {
        this.keyId = keyId;
        this.secret = secret;
    }

    /** The headers X-Amz-Date and Authorization of a request to the host {@code dynamodb}. */
    synchronized String headers(String target, byte[] body) {
        try {
            refreshTimeAndKey();
            String request = "POST\n/\n\ncontent-type:application/x-amz-json-1.0\nhost:dynamodb\nx-amz-date:" + time
                    + "\nx-amz-target:" + target + "\n\n" + SIGNED + "\n" + sha256(body);
            String toSign = toSign("dynamodb", request);
            return "X-Amz-Date: " + time + "\r\nAuthorization: AWS4-HMAC-SHA256 Credential=" + keyId + "/"
                    + scope("dynamodb")
                    + ", SignedHeaders=" + SIGNED + ", Signature=" + HEX.formatHex(ofDay.doFinal(bytes(toSign)))
                    + "\r\n";
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("SHA-256 is unavailable", impossible);
        }
    }

    /** Appends the arguments with which a DAX client signs its connection. */
    synchronized CborBytes signConnection(CborBytes call) {
        try {
            refreshTimeAndKey();
            String request = "POST\n/\n\nhost:dax.amazonaws.com\nx-amz-date:" + time + "\n\nhost;x-amz-date\n"
                    + sha256(new byte[0]);
            String toSign = toSign("dax", request);
            return call.text(keyId)
                    .text(HEX.formatHex(keyOfDay("dax").doFinal(bytes(toSign))))
                    .bytes(toSign)
                    .nil()
                    .nil();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("SHA-256 is unavailable", impossible);
        }
    }

    private String toSign(String service, String request) throws GeneralSecurityException {
        return "AWS4-HMAC-SHA256\n" + time + "\n" + scope(service) + "\n" + sha256(bytes(request));
    }

    private String scope(String service) {
        return day + "/" + REGION + "/" + service + "/aws4_request";
    }

    private Mac keyOfDay(String service) throws GeneralSecurityException {
        byte[] key = bytes("AWS4" + secret);
        for (String part : new String[] {day, REGION, service, "aws4_request"}) {
            key = mac(key).doFinal(bytes(part));
        }
        return mac(key);
    }

    private void refreshTimeAndKey() throws GeneralSecurityException {
        long now = System.currentTimeMillis() / 1_000;
        if (now != second) {
            second = now;
            time = TIME.format(Instant.ofEpochSecond(now));
            if (!time.startsWith(day) || day.isEmpty()) {
                day = time.substring(0, 8);
                ofDay = keyOfDay("dynamodb");
            }
        }
    }

    private static Mac mac(byte[] key) throws GeneralSecurityException {
        Mac mac = Mac.getInstance(HMAC);
        mac.init(new SecretKeySpec(key, HMAC));
        return mac;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String sha256(byte[] bytes) throws GeneralSecurityException {
        return HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }
}
