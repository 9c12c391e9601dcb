package dev.tepui.e2e.kube.api.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.Base64URL;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.text.ParseException;
import java.util.Map;
import java.util.Optional;

/** The RS256 key with which a cluster signs ServiceAccount tokens. */
final class SigningKey {
    static final JWSAlgorithm ALGORITHM = JWSAlgorithm.RS256;
    private static final int SIZE_BITS = 2048;

    private final RSAPrivateCrtKey secret;
    private final RSAKey open;

    private SigningKey(RSAPrivateCrtKey secret) throws JOSEException {
        this.secret = secret;
        open = new RSAKey.Builder(Base64URL.encode(secret.getModulus()), Base64URL.encode(secret.getPublicExponent()))
                .keyUse(KeyUse.SIGNATURE)
                .algorithm(ALGORITHM)
                .keyIDFromThumbprint()
                .build();
    }

    /** Loads the key from the file, or generates one if no file is given or it does not exist yet. */
    static SigningKey of(Optional<Path> file) {
        try {
            if (file.isPresent() && Files.exists(file.get())) {
                var encoded = new PKCS8EncodedKeySpec(Files.readAllBytes(file.get()));
                return new SigningKey(
                        (RSAPrivateCrtKey) KeyFactory.getInstance("RSA").generatePrivate(encoded));
            }
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(SIZE_BITS);
            SigningKey key = new SigningKey(
                    (RSAPrivateCrtKey) generator.generateKeyPair().getPrivate());
            if (file.isPresent()) {
                key.write(file.get());
            }
            return key;
        } catch (GeneralSecurityException | JOSEException e) {
            throw new IllegalStateException("cannot load or create the signing key for ServiceAccount tokens", e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot load or create the signing key for ServiceAccount tokens", e);
        }
    }

    private void write(Path file) throws IOException {
        Path next = Files.createTempFile(
                file.toAbsolutePath().getParent(),
                "key",
                ".new",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.write(next, secret.getEncoded());
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns a token with these claims, which are JSON. */
    String sign(String claims) {
        JWSObject token = new JWSObject(
                new JWSHeader.Builder(ALGORITHM).keyID(open.getKeyID()).build(), new Payload(claims));
        try {
            token.sign(new RSASSASigner(secret));
        } catch (JOSEException e) {
            throw new IllegalStateException("cannot sign a ServiceAccount token", e);
        }
        return token.serialize();
    }

    /** Returns the claims of a token; empty unless this key has signed it. */
    Optional<String> verify(String token) {
        try {
            JWSObject parsed = JWSObject.parse(token);
            return parsed.verify(new RSASSAVerifier(open))
                    ? Optional.of(parsed.getPayload().toString())
                    : Optional.empty();
        } catch (ParseException | JOSEException invalid) {
            return Optional.empty();
        }
    }

    /** Returns the public key as a JSON Web Key. */
    Map<String, Object> published() {
        return open.toJSONObject();
    }
}
