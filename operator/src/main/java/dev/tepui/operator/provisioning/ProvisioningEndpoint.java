package dev.tepui.operator.provisioning;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.operator.apply.ProvisioningRequest;
import dev.tepui.operator.apply.TableResources;
import dev.tepui.operator.apply.TableResources.Result;
import dev.tepui.operator.desired.SdkAttempt;
import dev.tepui.operator.desired.TableFromCreateTable;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.Tenancy;
import dev.tepui.operator.observe.AdminTokens;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.net.HttpURLConnection;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Receives the CreateTable, UpdateTable and DeleteTable calls that storage nodes forward from SDKs, so that every table
 * has an up-to-date Table resource. A node presents its pool's admin token and can act only for that pool and its
 * tenants.
 */
@Singleton
@Path("/provisioning/v1/namespaces/{namespace}/pools/{pool}/tables")
public class ProvisioningEndpoint {
    private static final Logger LOG = Logger.getLogger(ProvisioningEndpoint.class);

    private final AdminTokens tokens;
    private final TableResources tables;

    public ProvisioningEndpoint(AdminTokens tokens, TableResources tables) {
        this.tokens = tokens;
        this.tables = tables;
    }

    /** Takes a CreateTable request as the SDK sent it, already validated. */
    @POST
    public Response create(
            @Context HttpHeaders headers,
            @PathParam("namespace") String namespace,
            @PathParam("pool") String pool,
            String request) {
        Tenancy tenancy =
                MemberRequest.tenancy(new PoolNames(namespace, pool), headers.getHeaderString(MemberRequest.TENANT));
        if (!MemberRequest.isAuthenticated(tenancy, headers.getHeaderString(HttpHeaders.AUTHORIZATION), tokens)) {
            return MemberRequest.unauthorized();
        }
        TableSpec spec;
        try {
            spec = TableFromCreateTable.spec(MemberRequest.JSON.readTree(request));
        } catch (JsonProcessingException | IllegalArgumentException e) {
            return MemberRequest.invalid(e);
        }
        if (spec.tableName == null) {
            return MemberRequest.error(MemberRequest.UNPROCESSABLE, "Validation", "TableName is missing");
        }
        LOG.infof(
                "received an SDK request to create a table namespace=%s pool=%s table=%s",
                tenancy.namespace(), tenancy.poolName(), spec.tableName);
        return response(tables.create(origin(tenancy, headers), spec), HttpURLConnection.HTTP_CREATED);
    }

    /** Takes the fields of an UpdateTable request that should change, and tags; see {@code SpecChange}. */
    @PATCH
    @Path("{tableName}")
    public Response update(
            @Context HttpHeaders headers,
            @PathParam("namespace") String namespace,
            @PathParam("pool") String pool,
            @PathParam("tableName") String tableName,
            String request) {
        Tenancy tenancy =
                MemberRequest.tenancy(new PoolNames(namespace, pool), headers.getHeaderString(MemberRequest.TENANT));
        if (!MemberRequest.isAuthenticated(tenancy, headers.getHeaderString(HttpHeaders.AUTHORIZATION), tokens)) {
            return MemberRequest.unauthorized();
        }
        LOG.infof(
                "received an SDK request to update a table namespace=%s pool=%s table=%s",
                tenancy.namespace(), tenancy.poolName(), tableName);
        try {
            return response(
                    tables.update(origin(tenancy, headers), tableName, MemberRequest.JSON.readTree(request)),
                    HttpURLConnection.HTTP_OK);
        } catch (JsonProcessingException | IllegalArgumentException e) {
            return MemberRequest.invalid(e);
        }
    }

    /** Takes the table name of a DeleteTable request. */
    @DELETE
    @Path("{tableName}")
    public Response delete(
            @Context HttpHeaders headers,
            @PathParam("namespace") String namespace,
            @PathParam("pool") String pool,
            @PathParam("tableName") String tableName) {
        Tenancy tenancy =
                MemberRequest.tenancy(new PoolNames(namespace, pool), headers.getHeaderString(MemberRequest.TENANT));
        if (!MemberRequest.isAuthenticated(tenancy, headers.getHeaderString(HttpHeaders.AUTHORIZATION), tokens)) {
            return MemberRequest.unauthorized();
        }
        LOG.infof(
                "received an SDK request to delete a table namespace=%s pool=%s table=%s",
                tenancy.namespace(), tenancy.poolName(), tableName);
        return response(tables.delete(origin(tenancy, headers), tableName), HttpURLConnection.HTTP_ACCEPTED);
    }

    private static ProvisioningRequest origin(Tenancy tenancy, HttpHeaders headers) {
        return new ProvisioningRequest(
                tenancy,
                SdkAttempt.parse(headers.getHeaderString("Tepui-Attempt")),
                Optional.ofNullable(headers.getHeaderString("Tepui-Fence")),
                Optional.ofNullable(headers.getHeaderString("Tepui-Table-Id")));
    }

    private static Response response(Result result, int done) {
        return switch (result) {
            case Result.Done ok -> MemberRequest.respond(done, MemberRequest.JSON.createObjectNode());
            case Result.NotFound none ->
                MemberRequest.error(
                        HttpURLConnection.HTTP_NOT_FOUND, "ResourceNotFound", "Requested resource not found");
            case Result.NoResource none ->
                MemberRequest.error(
                        HttpURLConnection.HTTP_NOT_FOUND, "NoTableResource", "Requested resource not found");
            case Result.OverQuota full ->
                MemberRequest.error(HttpURLConnection.HTTP_CONFLICT, "LimitExceeded", full.message());
            case Result.InUse taken ->
                MemberRequest.error(HttpURLConnection.HTTP_CONFLICT, "ResourceInUse", taken.message());
            case Result.OtherPolicy other ->
                MemberRequest.error(
                        HttpURLConnection.HTTP_PRECON_FAILED, "PolicyNotFound", "The policy is not the expected one");
            case Result.Rejected rejected -> MemberRequest.error(rejected.httpStatus(), "Refused", rejected.message());
        };
    }
}
