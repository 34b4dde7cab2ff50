package io.akkord.storage.internal.bucket;

import io.akkord.storage.internal.store.Variables;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Azure Blob Storage. */
public final class Azure {
    private static final Service.Rights RIGHTS = new Service.Rights("Read", "List", "Write", "Delete");

    private Azure() {}

    /** @param authority a container, or {@code container.account.blob.domain} */
    public static Service service(String authority, Variables variables) throws IOException {
        String[] named = authority.split("\\.", 3);
        String container = named[0];
        Variables given = variables
                .first("AZURE_STORAGE_CONNECTION_STRING")
                .map(Azure::pairs)
                .orElse(variables);
        Optional<String> account = given.first("AccountName", "AZURE_STORAGE_ACCOUNT", "AZURE_STORAGE_ACCOUNT_NAME");
        Optional<String> key = given.first("AccountKey", "AZURE_STORAGE_KEY", "AZURE_STORAGE_ACCOUNT_KEY");
        Optional<String> token = given.first("SharedAccessSignature", "AZURE_STORAGE_SAS_TOKEN");
        String suffix = given.first("EndpointSuffix").orElse("core.windows.net");
        Optional<String> endpoint =
                given.first("BlobEndpoint").or(() -> account.map(name -> "https://" + name + ".blob." + suffix));
        // With less, OpenDAL would ask a metadata address, which cannot be turned off.
        if (endpoint.isEmpty() || (token.isEmpty() && (key.isEmpty() || account.isEmpty()))) {
            throw new IOException("For az://" + container + " set AZURE_STORAGE_CONNECTION_STRING, or"
                    + " AZURE_STORAGE_ACCOUNT with AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN");
        }
        // Only the variables choose the server, so that no URL can have the credentials sent elsewhere.
        if (named.length == 3
                && !account.equals(Optional.of(named[1]))
                && !endpoint.get().contains("://" + named[1] + ".")) {
            throw new IOException("The container " + container + " belongs to the account '" + named[1]
                    + "', but the credentials are for another one; set AZURE_STORAGE_ACCOUNT or"
                    + " AZURE_STORAGE_CONNECTION_STRING for that account");
        }
        Map<String, String> options = new HashMap<>(Map.of("container", container, "endpoint", endpoint.get()));
        account.ifPresent(name -> options.put("account_name", name));
        token.ifPresentOrElse(
                signature -> options.put("sas_token", signature.replaceFirst("^\\?", "")),
                () -> options.put("account_key", key.orElseThrow()));
        return new Service("azblob", options, token.isPresent() ? "the SAS token" : "the key of the account", RIGHTS);
    }

    private static Variables pairs(String connection) {
        Map<String, String> pairs = new HashMap<>();
        for (String pair : connection.split(";")) {
            String[] sides = pair.strip().split("=", 2);
            pairs.put(sides[0], sides.length == 2 ? sides[1] : "");
        }
        return new Variables(pairs::get);
    }
}
