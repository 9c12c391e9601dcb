package dev.tepui.storage.model.identity;

/**
 * A permission that a Kubernetes role can grant, and the table to which it applies.
 *
 * @param table the table's stored name, whether or not it exists. All tables of the owner are null, and those of a
 *     tenant are its qualified empty name. For a permission on a ServiceAccount, it is the name of that role
 */
public record Grant(Permission right, String table) {
    /** The permission on all current and future tables of an account. */
    public static Grant onAll(Permission right, Account account) {
        return new Grant(right, account.isTenant() ? account.qualify("") : null);
    }

    public Account account() {
        return table == null ? Account.OWNER : Account.of(table);
    }

    /** The table's local name; null for all tables. */
    public String localTable() {
        return equals(onAll(right, account())) ? null : Account.localName(table);
    }
}
