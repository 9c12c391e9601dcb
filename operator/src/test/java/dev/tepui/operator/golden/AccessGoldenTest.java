package dev.tepui.operator.golden;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.desired.AccessSecret;
import dev.tepui.operator.desired.ClientSecret;
import dev.tepui.operator.observe.ObservedAccess;
import dev.tepui.operator.observe.ObservedIssuer;
import dev.tepui.operator.plan.access.AccessPlan;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Golden tests for client credentials, one directory per case. Inputs: {@code in-pool} and its client Secrets. Outputs:
 * the Secrets that get a key, the members' Secret, and its content. The pool's own Secret is created if it is not an
 * input.
 */
class AccessGoldenTest {
    private static final Instant NOW = Instant.parse("2026-12-24T08:00:00Z");

    @TestFactory
    Stream<DynamicTest> shouldComputeSecrets() {
        return GoldenFiles.cases("access").map(files -> DynamicTest.dynamicTest(files.name(), () -> run(files)));
    }

    private static void run(GoldenFiles files) throws Exception {
        Random random = new Random(23);
        StoragePool pool = files.input("pool", StoragePool.class);
        List<Secret> credentials = files.inputs("Secret-", Secret.class);
        ObservedIssuer issuer =
                new ObservedIssuer("https://kubernetes.default.svc", new ObjectMapper().readTree("{\"keys\": []}"));
        ObservedAccess observed =
                new ObservedAccess(pool, Optional.empty(), credentials, Optional.of(issuer), List.of());
        Map<String, Object> outputs = new TreeMap<>();
        if (credentials.isEmpty()) {
            Secret made = ClientSecret.ofPool(pool, ClientSecret.Pair.random(bytes -> random(random, bytes)));
            outputs.put("Secret-" + made.getMetadata().getName(), made);
            observed = observed.with(new SecretBuilder(made)
                    .editMetadata()
                    .withUid("made-uid")
                    .endMetadata()
                    .build());
        }

        AccessPlan plan = AccessPlan.of(observed, Optional.empty(), NOW, bytes -> random(random, bytes));

        outputs.put("Secret-" + plan.settings().getMetadata().getName(), plan.settings());
        outputs.put("access", AccessSecret.fileIn(plan.settings()));
        plan.filled()
                .forEach(filled ->
                        outputs.put("filled-" + filled.secret().getMetadata().getName(), filled.data()));
        if (!plan.problems().isEmpty()) {
            outputs.put(
                    "problems",
                    plan.problems().stream()
                            .map(problem -> problem.sentence(pool.getMetadata().getNamespace()))
                            .toList());
        }
        files.check(outputs);
    }

    private static byte[] random(Random random, int bytes) {
        byte[] made = new byte[bytes];
        random.nextBytes(made);
        return made;
    }
}
