package dev.tepui.operator.plan.access;

/**
 * The reason why members do not receive a Secret that a Table references.
 *
 * @param message sentences that name the Secret and the remedy, and contain none of its values
 */
public record SecretProblem(String secret, String message) {}
