package dev.tepui.storage.api.operation;

/** A compiled statement of a request, as access control sees it. The operation executes the same object. */
public interface RequestStatement {
    /**
     * What a statement does to which table.
     *
     * @param table its name or ARN, as in the statement
     * @param index null for the table itself
     */
    record Access(ItemPlan.Kind kind, String table, String index) {}

    /** Whether it has compiled. */
    boolean isValid();

    /** What the caller must be allowed to do; null if the statement is rejected without a lookup of a table. */
    Access access();
}
