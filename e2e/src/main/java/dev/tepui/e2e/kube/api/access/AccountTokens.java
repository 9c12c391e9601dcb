package dev.tepui.e2e.kube.api.access;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.e2e.kube.api.error.ApiError;
import dev.tepui.e2e.kube.api.error.Cause;
import dev.tepui.e2e.kube.api.store.ObjectKey;
import dev.tepui.e2e.kube.api.store.ObjectStore;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Issues and authenticates ServiceAccount tokens. The signing key is created on first use. */
public final class AccountTokens {
    /** The token issuer; also the audience of tokens for the API server itself. */
    public static final String ISSUER = "https://kubernetes.default.svc.cluster.local";

    private static final int SECONDS_DEFAULT = 3600;
    private static final int SECONDS_MIN = 600;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final ObjectStore store;
    private final Optional<Path> keyFile;
    private SigningKey key;

    /** @param keyFile the file that keeps the key across restarts; empty for an in-memory key */
    public AccountTokens(ObjectStore store, Optional<Path> keyFile) {
        this.store = store;
        this.keyFile = keyFile;
    }

    /**
     * Responds to a TokenRequest.
     *
     * @param request the request; its audiences default to those of the API server, and its bound object, a pod, must
     *     exist
     * @return the request with its {@code status}
     */
    public ObjectNode issue(String namespace, String name, ObjectNode request) {
        ObjectNode account = store.get(new ObjectKey("serviceaccounts", namespace, name))
                .orElseThrow(() -> ApiError.notFound("serviceaccounts", "", name));
        ObjectNode response = JsonNodeFactory.instance.objectNode();
        response.put("kind", "TokenRequest").put("apiVersion", "authentication.k8s.io/v1");
        response.putObject("metadata").put("name", name).put("namespace", namespace);
        ObjectNode spec = response.putObject("spec");
        JsonNode asked = request.path("spec");
        spec.set("audiences", asked.path("audiences").isEmpty() ? audience(ISSUER) : asked.get("audiences"));
        spec.put("expirationSeconds", asked.path("expirationSeconds").asLong(SECONDS_DEFAULT));
        spec.set("boundObjectRef", asked.path("boundObjectRef").isObject() ? asked.get("boundObjectRef") : null);
        if (spec.get("expirationSeconds").asLong() < SECONDS_MIN) {
            Cause cause = Cause.invalid(
                    "spec.expirationSeconds",
                    spec.get("expirationSeconds").asText(),
                    "may not specify a duration less than 10 minutes");
            throw ApiError.invalid("TokenRequest", "authentication.k8s.io", "", List.of(cause));
        }
        Instant now = Instant.ofEpochSecond(Instant.now().getEpochSecond());
        Instant end = now.plusSeconds(spec.get("expirationSeconds").asLong());
        ObjectNode claims = JsonNodeFactory.instance.objectNode();
        claims.set("aud", spec.get("audiences"));
        claims.put("exp", end.getEpochSecond()).put("iat", now.getEpochSecond()).put("iss", ISSUER);
        claims.put("jti", UUID.randomUUID().toString());
        ObjectNode about = claims.putObject("kubernetes.io").put("namespace", namespace);
        pod(namespace, name, spec.path("boundObjectRef")).ifPresent(pod -> describePod(about, pod));
        about.set("serviceaccount", reference(account));
        claims.put("nbf", now.getEpochSecond());
        claims.put("sub", User.ofAccount(namespace, name).name());
        response.putObject("status")
                .put("token", key().sign(claims.toString()))
                .put("expirationTimestamp", end.toString());
        return response;
    }

    private Optional<ObjectNode> pod(String namespace, String account, JsonNode reference) {
        if (!reference.isObject()) {
            return Optional.empty();
        }
        if (!reference.path("kind").asText().equals("Pod")) {
            throw ApiError.badRequest("this development server binds tokens to pods only");
        }
        String name = reference.path("name").asText();
        ObjectNode pod = store.get(new ObjectKey("pods", namespace, name))
                .orElseThrow(() -> ApiError.notFound("pods", "", name));
        if (!pod.at("/spec/serviceAccountName").asText("default").equals(account)) {
            throw ApiError.badRequest("cannot bind token for serviceaccount \"" + account
                    + "\" to pod running with different serviceaccount name.");
        }
        if (reference.hasNonNull("uid") && !reference.get("uid").equals(pod.at("/metadata/uid"))) {
            String why = "the UID in the bound object reference (" + reference.get("uid")
                    + ") does not match the UID in record. The object might have been deleted and then recreated";
            throw ApiError.conflict("pods", "", name, why);
        }
        return Optional.of(pod);
    }

    private void describePod(ObjectNode about, ObjectNode pod) {
        String node = pod.at("/spec/nodeName").asText();
        store.get(new ObjectKey("nodes", "", node)).ifPresent(found -> about.set("node", reference(found)));
        about.set("pod", reference(pod));
    }

    private static ObjectNode reference(ObjectNode object) {
        ObjectNode reference = JsonNodeFactory.instance.objectNode();
        reference.set("name", object.at("/metadata/name"));
        return reference.set("uid", object.at("/metadata/uid"));
    }

    private static ArrayNode audience(String name) {
        return JsonNodeFactory.instance.arrayNode().add(name);
    }

    /**
     * Returns the token's user. Empty if this server did not issue the token, if it has another audience or has
     * expired, or if its ServiceAccount or pod was deleted.
     */
    public Optional<User> authenticate(String token) {
        return authenticate(token, audience(ISSUER));
    }

    /** Responds to a TokenReview. The response does not include the token. */
    public ObjectNode review(JsonNode request) {
        JsonNode asked = request.at("/spec/audiences");
        Optional<User> user =
                authenticate(request.at("/spec/token").asText(), asked.isEmpty() ? audience(ISSUER) : asked);
        ObjectNode review = JsonNodeFactory.instance.objectNode();
        review.put("kind", "TokenReview").put("apiVersion", "authentication.k8s.io/v1");
        ObjectNode status = review.putObject("status").put("authenticated", user.isPresent());
        user.ifPresent(known -> status.putObject("user").put("username", known.name()));
        return review;
    }

    private Optional<User> authenticate(String token, JsonNode audiences) {
        Optional<String> claims = key().verify(token);
        try {
            return claims.isEmpty() ? Optional.empty() : holder(JSON.readTree(claims.get()), audiences);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("this server has signed claims that are not JSON", e);
        }
    }

    private Optional<User> holder(JsonNode claims, JsonNode audiences) {
        JsonNode about = claims.path("kubernetes.io");
        String namespace = about.path("namespace").asText();
        String name = about.at("/serviceaccount/name").asText();
        boolean valid = claims.path("exp").asLong() > Instant.now().getEpochSecond()
                && isThere(new ObjectKey("serviceaccounts", namespace, name), about.path("serviceaccount"))
                && (!about.has("pod")
                        || isThere(
                                new ObjectKey(
                                        "pods", namespace, about.at("/pod/name").asText()),
                                about.path("pod")));
        for (JsonNode audience : claims.path("aud")) {
            if (valid && audiences.valueStream().anyMatch(audience::equals)) {
                return Optional.of(User.ofAccount(namespace, name));
            }
        }
        return Optional.empty();
    }

    private boolean isThere(ObjectKey object, JsonNode reference) {
        return store.get(object)
                .filter(found -> found.at("/metadata/uid").equals(reference.path("uid")))
                .isPresent();
    }

    /** Returns the document for {@code /.well-known/openid-configuration}. */
    public ObjectNode configuration(String serverUrl) {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        document.put("issuer", ISSUER).put("jwks_uri", serverUrl + "/openid/v1/jwks");
        document.putArray("response_types_supported").add("id_token");
        document.putArray("subject_types_supported").add("public");
        document.putArray("id_token_signing_alg_values_supported").add(SigningKey.ALGORITHM.getName());
        return document;
    }

    /** Returns the public keys that verify the tokens, as a JSON Web Key Set. */
    public ObjectNode keys() {
        ObjectNode keys = JsonNodeFactory.instance.objectNode();
        keys.putArray("keys").add(JSON.<JsonNode>valueToTree(key().published()));
        return keys;
    }

    private synchronized SigningKey key() {
        if (key == null) {
            key = SigningKey.of(keyFile);
        }
        return key;
    }
}
