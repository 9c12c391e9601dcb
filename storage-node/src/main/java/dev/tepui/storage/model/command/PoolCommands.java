package dev.tepui.storage.model.command;

import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.table.SweepSettings;
import java.util.List;

/** Declares the {@link Command}s that change the pool's settings, version and placement in the catalogue. */
public sealed interface PoolCommands permits Command {
    /** A command for the pool's settings and placement. */
    sealed interface OfPool extends CatalogueCommand {}

    /** Catalogue: sets how expired items are deleted. */
    record SetSweeps(SweepSettings sweeps) implements OfPool {}

    /** Catalogue: sets the pool's quotas, which apply regardless of table settings. */
    record SetQuotas(Quotas quotas) implements OfPool {}

    /** Catalogue: adds or replaces a tenant. */
    record PutTenant(Tenant tenant) implements OfPool {}

    /** Catalogue: adds the tenants of a lost pool, unless their accounts are known. */
    record KeepTenants(List<Tenant> tenants) implements OfPool {}

    /** Catalogue: removes a tenant. Rejected while it has tables. */
    record RemoveTenant(Account account) implements OfPool {}

    /**
     * Catalogue: replaces the takeover state. Returns {@code Reply.Done}, or is rejected if the stored state has a
     * different revision. From pool version 10.
     */
    record ReplaceTakeover(Takeover takeover) implements OfPool {}

    /**
     * Catalogue: sets the members and the number of cells that hold groups. Returns {@code Reply.Done}, or is rejected
     * if it would remove members that still hold data.
     *
     * @param groups the number of data groups; used only the first time
     */
    record PlacePool(MemberList members, int cells, int groups) implements OfPool {}

    /** Catalogue: moves a group to a cell, or back again. Returns {@code Reply.Done}, or is rejected. */
    record MoveGroup(int group, int cell) implements OfPool {}

    /** Catalogue: records that a group's voters are in a cell. Ignored if the group was reassigned since. */
    record NoteArrival(int group, int cell) implements OfPool {}

    /** Catalogue: begins or reverses a change of members. Returns {@code Reply.Done}, or is rejected. */
    record ChangeMembers(MemberList from, MemberList to) implements OfPool {}

    /** Catalogue: records that a group has the voters of the change that began at placement version {@code since}. */
    record NoteNewMembers(int group, long since) implements OfPool {}

    /**
     * Catalogue: raises the pool version to one that all members support, and never lowers it. Returns
     * {@code Reply.Done}.
     */
    record RaiseVersion(int version) implements OfPool {}
}
