package dev.tepui.storage.model.policy;

import dev.tepui.storage.model.identity.Account;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the Principal element of a statement. */
final class PrincipalReader {
    private static final Pattern ACCOUNT = Pattern.compile("[0-9]{12}|arn:aws[a-z-]*:iam::[0-9]{12}:root");
    /** Names of namespaces have no dots, names of ServiceAccounts may. */
    private static final String ROLE_NAME = "[a-z0-9-]+\\.[a-z0-9.-]+";

    private static final Pattern ROLE = Pattern.compile("arn:aws[a-z-]*:iam::[0-9]{12}:(role/" + ROLE_NAME + ")");
    private static final Pattern SESSION =
            Pattern.compile("arn:aws[a-z-]*:sts::[0-9]{12}:(assumed-role/" + ROLE_NAME + "/[^/*?]+)");

    private PrincipalReader() {}

    static Principals read(Object value, String place) {
        if (value.equals("*")) {
            return Principals.ALL;
        }
        Map<String, Object> members = PolicyReader.members(value, place, null);
        if (!members.keySet().equals(Set.of("AWS"))) {
            throw new PolicyException(
                    place + ": must be \"*\" or {\"AWS\": …}; other principal types are not supported");
        }
        boolean everyPrincipal = false;
        boolean account = false;
        Set<String> roles = new HashSet<>();
        Set<String> sessions = new HashSet<>();
        Set<String> identities = new HashSet<>();
        for (String text : PolicyReader.each(members.get("AWS"), place + ".AWS", PrincipalReader::checked)) {
            identities.add(Account.inArn(text)
                    .map(named -> named.id() + ":" + Principals.resource(text))
                    .orElse(text + ":root"));
            Matcher role = ROLE.matcher(text);
            Matcher session = SESSION.matcher(text);
            if (role.matches()) {
                roles.add(role.group(1));
            } else if (session.matches()) {
                sessions.add(session.group(1));
            } else {
                everyPrincipal |= text.equals("*");
                account |= !text.equals("*");
            }
        }
        return new Principals(everyPrincipal, account, roles, sessions, identities);
    }

    private static String checked(String text) {
        boolean isKnown = text.equals("*")
                || ACCOUNT.matcher(text).matches()
                || ROLE.matcher(text).matches()
                || SESSION.matcher(text).matches();
        if (!isKnown) {
            throw new PolicyException("\"" + text + "\" is not a valid principal; the ARN of a ServiceAccount"
                    + " is arn:aws:iam::000000000000:role/NAMESPACE.NAME");
        }
        return text;
    }
}
