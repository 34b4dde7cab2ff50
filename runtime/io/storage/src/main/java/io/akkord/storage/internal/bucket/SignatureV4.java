package io.akkord.storage.internal.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** AWS Signature Version 4, for requests to S3 that have neither a query nor a body. */
final class SignatureV4 {
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final String HASH_OF_NOTHING = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private SignatureV4() {}

    /** Returns the headers that sign a request with the region and the keys in the options of a {@link Service}. */
    static Map<String, String> headers(String method, URI url, Map<String, String> options, Instant now) {
        String time = TIME.format(now);
        String host = url.getRawAuthority().replaceFirst(url.getScheme().equals("https") ? ":443$" : ":80$", "");
        Map<String, String> headers =
                new TreeMap<>(Map.of("host", host, "x-amz-content-sha256", HASH_OF_NOTHING, "x-amz-date", time));
        Optional.ofNullable(options.get("session_token"))
                .ifPresent(token -> headers.put("x-amz-security-token", token));

        String names = String.join(";", headers.keySet());
        StringBuilder request = new StringBuilder(method + "\n" + url.getRawPath() + "\n\n");
        headers.forEach((name, value) -> request.append(name + ":" + value + "\n"));
        request.append("\n" + names + "\n" + HASH_OF_NOTHING);

        String scope = time.substring(0, 8) + "/" + options.get("region") + "/s3/aws4_request";
        String signature = sign("AWS4" + options.get("secret_access_key"), time, scope, request.toString());
        headers.remove("host");
        headers.put(
                "authorization",
                "%s Credential=%s/%s, SignedHeaders=%s, Signature=%s"
                        .formatted(ALGORITHM, options.get("access_key_id"), scope, names, signature));
        return headers;
    }

    private static String sign(String secret, String time, String scope, String request) {
        try {
            byte[] key = secret.getBytes(UTF_8);
            for (String step : scope.split("/")) {
                key = hmac(key, step);
            }
            String hash = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(request.getBytes(UTF_8)));
            return HexFormat.of().formatHex(hmac(key, String.join("\n", ALGORITHM, time, scope, hash)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has SHA-256 and its HMAC", e);
        }
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(UTF_8));
    }
}
