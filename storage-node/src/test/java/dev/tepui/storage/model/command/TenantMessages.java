package dev.tepui.storage.model.command;

import static dev.tepui.storage.model.command.CommandCodecTest.request;

import dev.tepui.storage.model.catalogue.Destinations;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.identity.Account;
import java.util.List;
import java.util.Map;

/** Sample commands for the tenants of a shared pool. */
final class TenantMessages {
    private TenantMessages() {}

    static void add(Map<String, Object> all) {
        Tenant tenant = new Tenant(
                new Account("123456789012"),
                "shop",
                "uid",
                Tenant.State.ACTIVE,
                new Tenant.Limits(1, 1L << 40, 3, 4),
                new Destinations(List.of("s3://files/shop")));
        all.put("request-put-tenant", request(new Command.PutTenant(tenant)));
        all.put("request-keep-tenants", request(new Command.KeepTenants(List.of(tenant.inherited()))));
        all.put("request-remove-tenant", request(new Command.RemoveTenant(tenant.account())));
    }
}
