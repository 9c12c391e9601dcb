package dev.tepui.storage.api.access.login;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The public keys with which an issuer's tokens are checked, from its JSON Web Key Set. Each key is good for one
 * algorithm, whatever a token says: otherwise a token could be signed with what everybody knows.
 */
final class IssuerKeys {
    private static final int RSA_MIN_BITS = 2_048;

    private enum Algorithm {
        RS256("SHA256withRSA"),
        ES256("SHA256withECDSAinP1363Format"),
        ES384("SHA384withECDSAinP1363Format"),
        ES512("SHA512withECDSAinP1363Format");

        private final String jdkName;

        Algorithm(String jdkName) {
            this.jdkName = jdkName;
        }
    }

    private record Key(Algorithm algorithm, PublicKey key) {}

    /** Empty for a key of an unsupported type or size. */
    private final Map<String, Optional<Key>> byId = new HashMap<>();

    private IssuerKeys() {}

    /** Reads a key set; keys of other kinds than Kubernetes uses verify no signature. */
    static IssuerKeys parse(String keySet) {
        IssuerKeys keys = new IssuerKeys();
        try {
            JsonArray all = new JsonObject(keySet).getJsonArray("keys", new JsonArray());
            for (int i = 0; i < all.size(); i++) {
                JsonObject key = all.getJsonObject(i);
                keys.byId.put(key.getString("kid", ""), read(key));
            }
        } catch (DecodeException | ClassCastException | IllegalArgumentException | GeneralSecurityException wrong) {
            throw new IllegalArgumentException("not a JSON Web Key Set: " + wrong.getMessage(), wrong);
        }
        return keys;
    }

    private static Optional<Key> read(JsonObject key) throws GeneralSecurityException {
        return switch (key.getString("kty", "")) {
            case "RSA" -> rsa(number(key, "n"), number(key, "e"));
            case "EC" ->
                switch (key.getString("crv", "")) {
                    case "P-256" -> ec(key, "secp256r1", Algorithm.ES256);
                    case "P-384" -> ec(key, "secp384r1", Algorithm.ES384);
                    case "P-521" -> ec(key, "secp521r1", Algorithm.ES512);
                    default -> Optional.empty();
                };
            default -> Optional.empty();
        };
    }

    private static Optional<Key> rsa(BigInteger modulus, BigInteger exponent) throws GeneralSecurityException {
        return modulus.bitLength() < RSA_MIN_BITS
                ? Optional.empty()
                : Optional.of(new Key(
                        Algorithm.RS256,
                        KeyFactory.getInstance("RSA").generatePublic(new RSAPublicKeySpec(modulus, exponent))));
    }

    private static Optional<Key> ec(JsonObject key, String curve, Algorithm algorithm) throws GeneralSecurityException {
        AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
        parameters.init(new ECGenParameterSpec(curve));
        ECPublicKeySpec point = new ECPublicKeySpec(
                new ECPoint(number(key, "x"), number(key, "y")), parameters.getParameterSpec(ECParameterSpec.class));
        return Optional.of(new Key(algorithm, KeyFactory.getInstance("EC").generatePublic(point)));
    }

    private static BigInteger number(JsonObject key, String member) {
        return new BigInteger(1, Base64.getUrlDecoder().decode(key.getString(member, "")));
    }

    /** Whether there is a key of that name. */
    boolean knows(String keyId) {
        return byId.containsKey(keyId);
    }

    /** Whether the key of that name has a supported type and size. */
    boolean supports(String keyId) {
        return byId.getOrDefault(keyId, Optional.empty()).isPresent();
    }

    /** Whether the key of that name has made the signature, in the way that {@code algorithm} names. */
    boolean verifies(String keyId, String algorithm, byte[] signed, byte[] signature) {
        Key key = byId.getOrDefault(keyId, Optional.empty()).orElse(null);
        if (key == null || !key.algorithm().name().equals(algorithm)) {
            return false;
        }
        try {
            Signature check = Signature.getInstance(key.algorithm().jdkName);
            check.initVerify(key.key());
            check.update(signed);
            return check.verify(signature);
        } catch (GeneralSecurityException malformed) {
            // A signature of a wrong length is none.
            return false;
        }
    }
}
