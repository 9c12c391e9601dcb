package dev.tepui.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.crd.v1alpha1.PoolTls;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClientSecretTest {
    /** Clients that start together with the pool read the address only once. */
    @Test
    void shouldContainTheEndpointOfANewPool() {
        assertThat(addressOf(PoolTls.OPEN)).isEqualTo("http://default.shop.svc:8000");
        assertThat(addressOf(PoolTls.CLOSED)).isEqualTo("https://default.shop.svc:8443");
    }

    /** Without a streams endpoint, SDKs connect to AWS. */
    @Test
    void shouldUseTheSameEndpointForStreams() {
        StoragePool pool = pool(PoolTls.OPEN);
        Secret reported = ClientSecret.ofPool(pool, new ClientSecret.Pair("AKIA", "secret"));
        assertThat(reported.getData().get("AWS_ENDPOINT_URL_DYNAMODB_STREAMS"))
                .isEqualTo(reported.getData().get("AWS_ENDPOINT_URL_DYNAMODB"));
        assertThat(ClientSecret.endpointUpdates(pool, reported)).isEmpty();

        String address = reported.getData().remove("AWS_ENDPOINT_URL_DYNAMODB_STREAMS");

        assertThat(ClientSecret.endpointUpdates(pool, reported))
                .isEqualTo(Map.of("AWS_ENDPOINT_URL_DYNAMODB_STREAMS", address));
    }

    private static String addressOf(String plainPort) {
        ClientSecret.Pair pair = new ClientSecret.Pair("AKIA", "secret");
        return ClientSecret.value(ClientSecret.ofPool(pool(plainPort), pair), "AWS_ENDPOINT_URL_DYNAMODB");
    }

    private static StoragePool pool(String plainPort) {
        StoragePool pool = new StoragePool();
        pool.getMetadata().setNamespace("shop");
        pool.getMetadata().setName("default");
        StoragePoolSpec spec = new StoragePoolSpec();
        spec.region = "us-east-1";
        spec.tls = new PoolTls(true, null, null, plainPort);
        pool.setSpec(spec);
        return pool;
    }
}
