package dev.tepui.storage.api.access.sts;

import dev.tepui.storage.api.access.sts.StsException.Code;
import dev.tepui.storage.model.policy.Policy;
import dev.tepui.storage.model.policy.PolicyException;
import java.util.regex.Pattern;

/**
 * The parameters that AssumeRole and AssumeRoleWithWebIdentity share.
 *
 * @param policy the session policy as JSON; null if there is none
 */
record SessionRequest(String roleArn, String name, long seconds, String policy) {
    /** Limits how long a session outlives its ServiceAccount or the key that has started it. */
    static final long SESSION_MAX_SECONDS = 3_600;

    private static final Pattern SESSION_NAME = Pattern.compile("[\\w+=,.@-]{2,64}");
    private static final long DURATION_MIN_SECONDS = 900;
    private static final long DURATION_MAX_SECONDS = 43_200;
    private static final int POLICY_MAX_CHARACTERS = 2_048;
    private static final Pattern SHARED =
            Pattern.compile("Action|Version|RoleArn|RoleSessionName|DurationSeconds|Policy");

    /**
     * Throws {@link StsException} if the form is invalid.
     *
     * @param others matches the names of the action's other parameters
     */
    static SessionRequest of(StsForm form, Pattern others) {
        checkParameters(form, others);
        String role = form.required("RoleArn");
        String name = form.required("RoleSessionName");
        if (!SESSION_NAME.matcher(name).matches()) {
            throw StsForm.violation(
                    "roleSessionName", "have 2 to 64 characters and satisfy regular expression pattern: [\\w+=,.@-]*");
        }
        long seconds = form.number("DurationSeconds", SESSION_MAX_SECONDS, DURATION_MIN_SECONDS, DURATION_MAX_SECONDS);
        return new SessionRequest(role, name, seconds, policy(form));
    }

    private static void checkParameters(StsForm form, Pattern others) {
        for (String name : form.names()) {
            if (name.startsWith("PolicyArns")) {
                // Some SDKs send an empty list as a name without a value.
                if (form.optional(name) != null) {
                    throw new StsException(
                            Code.VALIDATION_ERROR, "Managed policies are not supported. Use the parameter Policy");
                }
            } else if (!SHARED.matcher(name).matches() && !others.matcher(name).matches()) {
                throw new StsException(Code.VALIDATION_ERROR, "The parameter " + name + " is not supported");
            }
        }
    }

    private static String policy(StsForm form) {
        String policy = form.optional("Policy");
        if (policy == null && form.names().contains("Policy")) {
            throw new StsException(
                    Code.VALIDATION_ERROR,
                    "1 validation error detected: Value '' at 'policy' failed to satisfy constraint: Member must"
                            + " have length greater than or equal to 1");
        }
        if (policy != null && policy.length() > POLICY_MAX_CHARACTERS) {
            throw new StsException(
                    Code.PACKED_POLICY_TOO_LARGE,
                    "The session policy has more than " + POLICY_MAX_CHARACTERS + " characters");
        }
        try {
            if (policy != null) {
                Policy.ofSession(policy);
            }
            return policy;
        } catch (PolicyException wrong) {
            throw new StsException(Code.MALFORMED_POLICY, wrong.getMessage());
        }
    }
}
