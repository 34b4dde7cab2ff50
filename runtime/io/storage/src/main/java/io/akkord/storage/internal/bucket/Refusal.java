package io.akkord.storage.internal.bucket;

import io.akkord.api.internal.UnicodeText;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Unavailable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.opendal.OpenDALException;

/** Says in one line what OpenDAL says in many. Its exception is not kept as a cause: it quotes signed URLs. */
record Refusal(Service service, Location location, String right) {
    private static final int MOST_CHARACTERS = 300;
    private static final Pattern STATUS = Pattern.compile("response: Parts \\{ status: (\\d+)");
    private static final Pattern PASSING = Pattern.compile("^\\w+ \\((temporary|persistent)\\)");
    private static final List<Pattern> REASONS = List.of(
            Pattern.compile("code: \"?(\\w+)\"?, message: \"([^\"]*)"),
            Pattern.compile("Source:\\s+(?:error sending request for url \\S+ )?(.+)"),
            Pattern.compile("=> (.+)"));
    private static final Pattern XML_REASON = Pattern.compile("<(?:Code|Message)>([^<]*)");
    private static final Pattern EXPIRED = Pattern.compile("ExpiredToken|TokenRefreshRequired");

    IOException of(OpenDALException e) throws IOException {
        String text = String.valueOf(e.getMessage());
        return of(e.getCode(), PASSING.matcher(text).find(), why(text));
    }

    /** Explains an answer of S3 to a request that OpenDAL did not make. */
    IOException of(int status, String body) throws IOException {
        String reason = XML_REASON
                .matcher(body)
                .results()
                .map(part -> " " + part.group(1))
                .collect(Collectors.joining());
        return of(
                status == 403 ? OpenDALException.Code.PermissionDenied : OpenDALException.Code.Unexpected,
                status >= 500
                        || status == 408
                        || status == 429
                        || status == 499
                        || reason.startsWith(" RequestTimeout"),
                shown("HTTP " + status + reason));
    }

    private IOException of(OpenDALException.Code code, boolean mayPass, String why) {
        String bucket = "the bucket '" + location.authority() + "' at " + service.server();
        boolean hasExpired = EXPIRED.matcher(why).find();
        if (mayPass || why.contains("ConditionalRequestConflict") || (hasExpired && service.keys() != null)) {
            return new Unavailable(service.server(), why);
        }
        if (hasExpired) {
            return new FileSystemException(
                    location.toString(),
                    null,
                    "the session token that goes with " + service.identity() + " has expired (" + why
                            + "); renew it, or use a role or a profile whose credentials are renewed automatically");
        }
        if (why.matches("(?s).*(NoSuchBucket|ContainerNotFound|bucket does not exist).*")) {
            return new FileSystemException(location.toString(), null, bucket + " does not exist");
        }
        return switch (code) {
            case NotFound, RangeNotSatisfied -> new NoSuchFileException(location.toString(), null, "no such file");
            case ConditionNotMatch, AlreadyExists -> new FileAlreadyExistsException(location.toString());
            case PermissionDenied ->
                new AccessDeniedException(
                        location.toString(),
                        null,
                        bucket + " denies " + right + " to a request with " + service.identity() + ": " + why
                                + (why.contains("SignatureDoesNotMatch") ? "; check the secret key" : ""));
            default ->
                new FileSystemException(
                        location.toString(),
                        null,
                        right + " failed in " + bucket + ": " + why
                                + (why.matches("(?s)HTTP (301.*|400|400.*([Rr]egion|Location|HeaderMalformed).*)")
                                        ? "; is the region right?"
                                        : ""));
        };
    }

    private String why(String text) throws IOException {
        Matcher status = STATUS.matcher(text);
        StringBuilder why = new StringBuilder(status.find() ? "HTTP " + status.group(1) : "");
        REASONS.stream()
                .map(reason -> reason.matcher(text))
                .filter(Matcher::find)
                .findFirst()
                .ifPresent(reason -> {
                    for (int group = 1; group <= reason.groupCount(); group++) {
                        why.append(' ').append(reason.group(group));
                    }
                });
        return shown(why.toString());
    }

    private String shown(String why) throws IOException {
        return UnicodeText.truncate(service.withoutSecrets(why).strip(), MOST_CHARACTERS);
    }
}
