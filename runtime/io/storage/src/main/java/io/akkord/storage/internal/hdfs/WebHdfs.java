package io.akkord.storage.internal.hdfs;

import static io.akkord.storage.internal.web.Exchange.encoded;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Permissions;
import io.akkord.storage.internal.store.Variables;
import io.akkord.storage.internal.web.Exchange;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The REST interface of a name node, which sends readers and writers on to its data nodes. */
public record WebHdfs(String server, String user, Duration timeout) implements HdfsClient {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The port of an {@code hdfs:} URL is that of Hadoop's own protocol; those of the other schemes are of the web. */
    public static HdfsClient of(Location location, Variables variables) {
        String host = location.authority().replaceFirst(":\\d+$", "");
        boolean secure = location.scheme().equals("swebhdfs");
        String authority = location.scheme().equals("hdfs") || host.equals(location.authority())
                ? host + ":" + variables.number("AKKORD_WEBHDFS_PORT", secure ? 9871 : 9870)
                : location.authority();
        return new WebHdfs(
                (secure ? "https://" : "http://") + authority,
                variables.first("HADOOP_USER_NAME").orElse(System.getProperty("user.name")),
                variables.timeout());
    }

    @Override
    public Entry stat(Location location) throws IOException {
        return entry(location, field(location, call("GET", location, "GETFILESTATUS"), "FileStatus"));
    }

    @Override
    public List<Entry> children(Location folder) throws IOException {
        List<Entry> children = new ArrayList<>();
        for (JsonNode status : field(folder, call("GET", folder, "LISTSTATUS").path("FileStatuses"), "FileStatus")) {
            children.add(entry(folder.resolve(status.path("pathSuffix").asText()), status));
        }
        return children;
    }

    @Override
    public InputStream open(Location file, long offset, long length) throws IOException {
        String url = dataNode("GET", file, "OPEN&offset=" + offset + "&length=" + length);
        return expect(200, file, new Exchange(file, "GET", url, timeout).send());
    }

    @Override
    public void create(Location file, InputStream content, long size, boolean isPrivate) throws IOException {
        // A data node that refuses would only break the connection, while this says why.
        makeFolders(file.parent());
        call("GET", file.parent(), "CHECKACCESS&fsaction=-wx");
        String url = dataNode("PUT", file, "CREATE&overwrite=true" + (isPrivate ? "&permission=600" : ""));
        expect(201, file, new Exchange(file, "PUT", url, timeout).send(content, size))
                .close();
    }

    @Override
    public void rename(Location from, Location to, boolean replace) throws IOException {
        String options = "&renameoptions=" + (replace ? "OVERWRITE" : "NONE");
        // With options a name node answers with nothing, or with an error.
        if (!call("PUT", from, "RENAME&destination=" + encoded(to.path()) + options)
                .path("boolean")
                .asBoolean(true)) {
            throw new FileSystemException(from.toString(), to.toString(), server + " does not rename it");
        }
    }

    @Override
    public void makeFolders(Location folder) throws IOException {
        call("PUT", folder, "MKDIRS");
    }

    @Override
    public Permissions permissions(Location location) throws IOException {
        JsonNode status = field(location, call("GET", location, "GETFILESTATUS"), "FileStatus");
        return new Permissions(
                Integer.parseInt(field(location, status, "permission").asText(), 8),
                status.path("owner").asText(),
                status.path("group").asText());
    }

    @Override
    public void setMode(Location location, int mode) throws IOException {
        call("PUT", location, "SETPERMISSION&permission=" + Integer.toOctalString(mode));
    }

    @Override
    public void setGroup(Location location, String group) throws IOException {
        call("PUT", location, "SETOWNER&group=" + encoded(group));
    }

    @Override
    public void setOwner(Location location, String owner) throws IOException {
        call("PUT", location, "SETOWNER&owner=" + encoded(owner));
    }

    @Override
    public void delete(Location location) throws IOException {
        call("DELETE", location, "DELETE&recursive=true");
    }

    private JsonNode call(String method, Location location, String operation) throws IOException {
        try (Exchange answer = expect(200, location, ask(method, location, operation))) {
            return json(answer);
        }
    }

    private String dataNode(String method, Location file, String operation) throws IOException {
        try (Exchange answer = expect(307, file, ask(method, file, operation))) {
            return answer.redirect().orElseThrow(answer::refusal);
        }
    }

    private Exchange ask(String method, Location location, String operation) throws IOException {
        String path = location.path().isEmpty() ? "/" : encoded(location.path()).replace("%2F", "/");
        String url = server + "/webhdfs/v1" + path + "?op=" + operation + "&user.name=" + encoded(user);
        return new Exchange(location, method, url, timeout).send();
    }

    private Exchange expect(int status, Location about, Exchange answer) throws IOException {
        if (answer.status() == status) {
            return answer;
        }
        try (answer) {
            JsonNode thrown = json(answer).path("RemoteException");
            if (thrown.isObject()) {
                throw HdfsClient.failure(
                        about,
                        answer.server(),
                        thrown.path("exception").asText(),
                        thrown.path("message").asText());
            }
            throw answer.status() == 401
                    ? new AccessDeniedException(
                            about.toString(),
                            null,
                            server + " asks for a login; for Kerberos add io.akkord:akkord-storage-hadoop")
                    : answer.refusal();
        }
    }

    private JsonNode field(Location about, JsonNode answer, String name) throws IOException {
        if (!answer.has(name)) {
            throw new FileSystemException(about.toString(), null, server + " does not answer as WebHDFS does");
        }
        return answer.get(name);
    }

    private static JsonNode json(Exchange answer) throws IOException {
        try {
            return JSON.readTree(answer);
        } catch (JacksonException e) {
            return MissingNode.getInstance();
        }
    }

    private static Entry entry(Location location, JsonNode status) {
        return status.path("type").asText().equals("DIRECTORY")
                ? Entry.folder(location)
                : HdfsClient.file(
                        location,
                        status.path("length").asLong(),
                        status.path("fileId").asLong(),
                        status.path("modificationTime").asLong());
    }
}
