package dev.tepui.e2e.operator;

import dev.tepui.testing.SystemTest;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a test class that runs the operator as a process against kube-apiserver, with {@link OperatorUnderTest}. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@SystemTest
@interface OperatorSuite {}
