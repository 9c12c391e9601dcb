package dev.tepui.e2e;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test that runs twice: in {@code make test} with the local Kubernetes API, and in {@code make test-system}
 * with kube-apiserver.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("both-api-servers")
public @interface OnBothApiServers {}
