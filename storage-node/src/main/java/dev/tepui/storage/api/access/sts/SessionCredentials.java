package dev.tepui.storage.api.access.sts;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.tepui.storage.api.access.PrincipalCodec;
import dev.tepui.storage.api.access.Roles;
import dev.tepui.storage.api.access.Sessions;
import dev.tepui.storage.api.access.sts.SessionChains.Term;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.AccessSettings.SessionKey;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.model.item.Digests;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Issues and resolves stateless session credentials. The session token contains the encrypted identity, and the secret
 * key is derived from the token, so every member with the pool's keys can recover both. Thread-safe.
 *
 * <pre>
 * session token: base64 of  version 1 · number of the pool's key 4 · salt 16 · AES-GCM of the session
 * secret:        base64 of  the first 30 bytes of HMAC(pool's key, "secret" · session token)
 * </pre>
 *
 * <p>The session of version 1 is a ServiceAccount with its own role. Version 2 needs pool version 15, and has any
 * {@linkplain PrincipalCodec principal} and the expiry time. Both end with the {@link SessionOrigin}, which earlier
 * releases ignore. Each token is encrypted with its own key, derived from its salt, so that no nonce is reused.
 */
final class SessionCredentials implements Sessions {
    private static final int OF_WEB_IDENTITY = 1;
    private static final int OF_ANY_PRINCIPAL = 2;
    private static final int SALT_BYTES = 16;
    private static final int HEAD_BYTES = 1 + Integer.BYTES + SALT_BYTES;
    private static final int TAG_BITS = 128;
    private static final int SECRET_BYTES = 30;
    private static final byte[] NONCE = new byte[12];

    /** Beyond this many concurrent sessions, some tokens are decrypted again per request, which takes microseconds. */
    private static final int OPEN_MAX = 4_096;

    private static final String ID_LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int ID_CHARACTERS = 20;

    /** The access key IDs of temporary credentials begin with this. */
    static final String SESSION_KEY = "ASIA";

    /** The temporary credentials that a client receives. */
    record Credentials(String accessKeyId, String secret, String token, long expiresMillis) {
        @Override
        public String toString() {
            return "Credentials[" + accessKeyId + "]";
        }
    }

    /** @param followsNamespace whether the session moves to its namespace's account when that becomes a tenant */
    private record Opened(byte[] key, Session session, boolean followsNamespace) {}

    /** The origin is separate, because it is too large to cache. */
    private record Contents(Opened opened, SessionOrigin origin) {}

    private final Supplier<AccessSettings> settings;
    private final Roles roles;
    private final SecureRandom random = new SecureRandom();
    private final Cache<String, Opened> opened =
            Caffeine.newBuilder().maximumSize(OPEN_MAX).executor(Runnable::run).build();

    SessionCredentials(Supplier<AccessSettings> settings, Roles roles) {
        this.roles = roles;
        this.settings = settings;
    }

    /** Throws {@link StsException} unless this member has a key to issue credentials with. */
    void requireKey() {
        if (settings.get().sessionKeys().isEmpty()) {
            throw new StsException(
                    StsException.Code.IDP_COMMUNICATION_ERROR,
                    "This pool cannot issue session credentials yet. Please retry later");
        }
    }

    /**
     * Issues credentials for a ServiceAccount's own role.
     *
     * @param followsNamespace whether the client has left the choice of the account to the pool
     */
    Credentials begin(Principal.ServiceAccount who, Term term, boolean followsNamespace) {
        String id = newId(SESSION_KEY);
        BinaryWriter session = new BinaryWriter(256)
                .putString(id)
                .putString(who.account().qualify(who.namespace()))
                .putString(who.name())
                .putString(who.session())
                .putLong(term.expiresMillis())
                .putOptionalString(who.sessionPolicy())
                .putBoolean(followsNamespace && !who.account().isTenant());
        return seal(OF_WEB_IDENTITY, id, session, term);
    }

    /** Issues credentials for any principal, whose access key ID begins with the prefix. */
    Credentials begin(Principal who, String keyPrefix, Term term) {
        String id = newId(keyPrefix);
        BinaryWriter session =
                PrincipalCodec.put(new BinaryWriter(256), who, id).putLong(term.expiresMillis());
        return seal(OF_ANY_PRINCIPAL, id, session, term);
    }

    /** Issues credentials that identify no principal, for a pool that checks none. */
    Credentials unverifiable(long expiresMillis) {
        return new Credentials(newId(SESSION_KEY), newId(""), newId(""), expiresMillis);
    }

    private Credentials seal(int version, String id, BinaryWriter session, Term term) {
        SessionKey key = settings.get().sessionKeys().get(0);
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        byte[] head = new BinaryWriter(HEAD_BYTES)
                .putByte(version)
                .putInt(key.number())
                .putRaw(salt)
                .toByteArray();
        byte[] sealed = crypt(
                Cipher.ENCRYPT_MODE, key, head, term.origin().appendTo(session).toByteArray());
        String token = Base64.getEncoder()
                .encodeToString(new BinaryWriter(head.length + sealed.length)
                        .putRaw(head)
                        .putRaw(sealed)
                        .toByteArray());
        return new Credentials(id, secretOf(key, token), token, term.expiresMillis());
    }

    private String newId(String prefix) {
        StringBuilder id = new StringBuilder(prefix);
        while (id.length() < ID_CHARACTERS) {
            id.append(ID_LETTERS.charAt(random.nextInt(ID_LETTERS.length())));
        }
        return id.toString();
    }

    @Override
    public Optional<Session> open(String accessKeyId, String token) {
        Opened known = opened.getIfPresent(token);
        if (known == null || !isValid(known.key())) {
            Contents contents = read(token);
            if (contents == null) {
                return Optional.empty();
            }
            known = contents.opened();
            opened.put(token, known);
        }
        Session current = known.session();
        if (known.followsNamespace() && current.principal() instanceof Principal.ServiceAccount who) {
            current = new Session(current.secret(), who.in(roles.accountOf(who.namespace())), current.expiresMillis());
        }
        return Optional.of(current)
                .filter(session -> session.principal().accessKeyId().equals(accessKeyId));
    }

    /** Empty if the token is invalid. */
    Optional<Term> termOf(String token) {
        return Optional.ofNullable(read(token))
                .map(contents ->
                        new Term(contents.origin(), contents.opened().session().expiresMillis()));
    }

    /** Retiring a key of the pool ends all sessions that were issued with it. */
    private boolean isValid(byte[] key) {
        for (SessionKey present : settings.get().sessionKeys()) {
            if (present.key() == key || Arrays.equals(present.key(), key)) {
                return true;
            }
        }
        return false;
    }

    /** Null if the token is invalid. */
    private Contents read(String token) {
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(token);
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
        if (bytes.length <= HEAD_BYTES + TAG_BITS / Byte.SIZE
                || bytes[0] != OF_WEB_IDENTITY && bytes[0] != OF_ANY_PRINCIPAL) {
            return null;
        }
        int number = new BinaryReader(bytes, 1).getInt();
        byte[] head = Arrays.copyOf(bytes, HEAD_BYTES);
        byte[] sealed = Arrays.copyOfRange(bytes, HEAD_BYTES, bytes.length);
        for (SessionKey key : settings.get().sessionKeys()) {
            byte[] session = key.number() == number ? crypt(Cipher.DECRYPT_MODE, key, head, sealed) : null;
            if (session != null) {
                BinaryReader in = new BinaryReader(session);
                String secret = secretOf(key, token);
                Opened known = bytes[0] == OF_WEB_IDENTITY
                        ? new Opened(key.key(), session(secret, in), in.remaining() > 0 && in.getBoolean())
                        : new Opened(key.key(), new Session(secret, PrincipalCodec.get(in), in.getLong()), false);
                return new Contents(known, SessionOrigin.read(in));
            }
        }
        return null;
    }

    private static Session session(String secret, BinaryReader in) {
        String id = in.getString();
        String namespace = in.getString();
        String name = in.getString();
        String session = in.getString();
        long expires = in.getLong();
        return new Session(
                secret,
                new Principal.ServiceAccount(
                        Account.of(namespace), Account.localName(namespace), name, session, id, in.getOptionalString()),
                expires);
    }

    /** Null if decryption fails because the data was encrypted with another key or has been modified. */
    private static byte[] crypt(int mode, SessionKey key, byte[] head, byte[] bytes) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    mode, new SecretKeySpec(hmac(key, "token", head), "AES"), new GCMParameterSpec(TAG_BITS, NONCE));
            cipher.updateAAD(head);
            return cipher.doFinal(bytes);
        } catch (AEADBadTagException foreign) {
            return null;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("AES-GCM is unavailable", impossible);
        }
    }

    private static String secretOf(SessionKey key, String token) {
        byte[] mac = hmac(key, "secret", token.getBytes(StandardCharsets.US_ASCII));
        return Base64.getEncoder().encodeToString(Arrays.copyOf(mac, SECRET_BYTES));
    }

    private static byte[] hmac(SessionKey key, String purpose, byte[] bytes) {
        return Digests.hmacSha256(key.key(), purpose.getBytes(StandardCharsets.US_ASCII), bytes);
    }
}
