package dev.tepui.storage.group.statemachine.catalogue;

import dev.tepui.storage.group.statemachine.state.ApplyContext;
import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.encoding.StoreLayout.Entries;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.table.Table;

/** Applies the catalogue commands for tenants, and enforces their quotas of tables. */
public record TenantsTransition(CatalogueRecords records) {
    public Reply put(Command.PutTenant put, ApplyContext step) {
        records.save(step.writes(), put.tenant());
        return done(step);
    }

    public Reply keep(Command.KeepTenants keep, ApplyContext step) {
        keep.tenants().stream()
                .filter(tenant -> records.tenant(step.before(), tenant.account()) == null)
                .forEach(tenant -> records.save(step.writes(), tenant));
        return done(step);
    }

    public Reply remove(Command.RemoveTenant remove, ApplyContext step) {
        if (tables(remove.account(), step.before()) > 0) {
            return new Reply.Rejected(
                    Kind.RESOURCE_IN_USE,
                    "The account has tables: " + remove.account().id());
        }
        records.delete(step.writes(), Entries.TENANTS, remove.account().id());
        return done(step);
    }

    private Reply done(ApplyContext step) {
        records.save(step.writes(), records.counters(step.before()).next());
        return new Reply.Done();
    }

    /** Returns why a table of this name cannot be created, or null if it can. */
    Reply rejectionOfCreation(String table, PointView before) {
        Account account = Account.of(table);
        if (!account.isTenant()) {
            return null;
        }
        Tenant tenant = records.tenant(before, account);
        if (tenant == null || !tenant.isActive()) {
            return new Reply.Rejected(Kind.VALIDATION, Tenants.notShared(account));
        }
        String obstacle = tenant.obstacleToCreation(tables(account, before));
        return obstacle == null ? null : new Reply.Rejected(Kind.LIMIT_EXCEEDED, obstacle);
    }

    /** Records that a table was created, with 1, or removed, with −1. */
    void count(Table table, int change, PointView before, WriteBatch writes) {
        if (table.account().isTenant() && !table.generation().isHidden()) {
            long tables = tables(table.account(), before) + change;
            records.note(
                    writes, Entries.TABLE_COUNTS, table.account().id(), tables == 0 ? null : Long.toString(tables));
        }
    }

    private long tables(Account account, PointView view) {
        String count = records.note(view, Entries.TABLE_COUNTS, account.id());
        return count == null ? 0 : Long.parseLong(count);
    }
}
