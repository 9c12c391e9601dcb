package dev.tepui.e2e.scenario;

import dev.tepui.testing.SystemTest;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks an end-to-end test on a real Kubernetes cluster, which the test receives as a parameter. The test is skipped if
 * this machine cannot run one.
 */
@SystemTest
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Test
@ExtendWith(SharedRealCluster.class)
@Tag("kubernetes")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
public @interface KubernetesTest {}
