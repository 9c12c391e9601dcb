package dev.tepui.storage.api.access.sts;

import dev.tepui.storage.api.access.sts.SessionCredentials.Credentials;
import dev.tepui.storage.api.access.sts.TokenService.Login;
import dev.tepui.storage.model.identity.Principal;
import io.vertx.core.json.JsonObject;
import java.io.StringWriter;
import java.time.Instant;
import java.util.function.Consumer;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Formats responses like the AWS Security Token Service (STS). */
final class StsResponses {
    private static final String NAMESPACE = "https://sts.amazonaws.com/doc/2011-06-15/";
    private static final XMLOutputFactory WRITERS = XMLOutputFactory.newFactory();

    private final XMLStreamWriter out;

    private StsResponses(XMLStreamWriter out) {
        this.out = out;
    }

    static String login(Login login, String requestId) {

        return result("AssumeRoleWithWebIdentity", requestId, xml -> {
            xml.session(login.credentials(), login.principal());
            xml.text("SubjectFromWebIdentityToken", login.bearer().subject());
            xml.text("Audience", login.bearer().audience());
            xml.text("Provider", login.bearer().issuer());
        });
    }

    static String assumedRole(Credentials credentials, Principal.ServiceAccount who, String requestId) {
        return result("AssumeRole", requestId, xml -> xml.session(credentials, who));
    }

    private void session(Credentials credentials, Principal.ServiceAccount who) {
        begin("Credentials");
        text("AccessKeyId", credentials.accessKeyId());
        text("SecretAccessKey", credentials.secret());
        text("SessionToken", credentials.token());
        text("Expiration", expiration(credentials));
        end();
        begin("AssumedRoleUser");
        text("Arn", who.arn());
        text("AssumedRoleId", userId(who));
        end();
    }

    static String identity(Principal principal, String requestId) {
        return result("GetCallerIdentity", requestId, xml -> {
            xml.text("Arn", principal.arn());
            xml.text("UserId", userId(principal));
            xml.text("Account", principal.account().id());
        });
    }

    static String error(String code, String message, String requestId) {
        return document("ErrorResponse", xml -> {
            xml.begin("Error");
            xml.text("Type", "Sender");
            xml.text("Code", code);
            xml.text("Message", message);
            xml.end();
            xml.text("RequestId", requestId);
        });
    }

    /** Credentials in the format that SDKs expect from a container credentials endpoint. */
    static String ofContainer(Credentials credentials) {
        return new JsonObject()
                .put("AccessKeyId", credentials.accessKeyId())
                .put("SecretAccessKey", credentials.secret())
                .put("Token", credentials.token())
                .put("Expiration", expiration(credentials))
                .encode();
    }

    static String containerError(String code, String message) {
        return new JsonObject().put("code", code).put("message", message).encode();
    }

    private static String expiration(Credentials credentials) {
        return Instant.ofEpochSecond(Math.floorDiv(credentials.expiresMillis(), 1_000L))
                .toString();
    }

    private static String userId(Principal principal) {
        return principal instanceof Principal.ServiceAccount account
                ? account.role() + ":" + account.session()
                : principal.account().id();
    }

    private static String result(String action, String requestId, Consumer<StsResponses> members) {
        return document(action + "Response", xml -> {
            xml.begin(action + "Result");
            members.accept(xml);
            xml.end();
            xml.begin("ResponseMetadata");
            xml.text("RequestId", requestId);
            xml.end();
        });
    }

    private static String document(String root, Consumer<StsResponses> content) {
        StringWriter text = new StringWriter(1_024);
        try {
            XMLStreamWriter writer = WRITERS.createXMLStreamWriter(text);
            writer.setDefaultNamespace(NAMESPACE);
            writer.writeStartElement(NAMESPACE, root);
            writer.writeDefaultNamespace(NAMESPACE);
            content.accept(new StsResponses(writer));
            writer.writeEndDocument();
            writer.close();
        } catch (XMLStreamException impossible) {
            throw new IllegalStateException("cannot write the response", impossible);
        }
        return text.toString();
    }

    private void begin(String name) {
        write(() -> out.writeStartElement(NAMESPACE, name));
    }

    private void end() {
        write(out::writeEndElement);
    }

    /** Replaces characters that are illegal in XML, because messages quote client input. */
    private void text(String name, String value) {
        begin(name);
        String clean = value.codePoints()
                .map(c -> c >= 0x20 && c <= 0xD7FF || c == '\n' || c >= 0xE000 && c < 0xFFFE || c > 0xFFFF ? c : '?')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        write(() -> out.writeCharacters(clean));
        end();
    }

    private interface Writing {
        void run() throws XMLStreamException;
    }

    private static void write(Writing writing) {
        try {
            writing.run();
        } catch (XMLStreamException impossible) {
            throw new IllegalStateException("cannot write the response", impossible);
        }
    }
}
