package io.akkord.cluster.console.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Objects;

/** The one document of the console. Its policy lets nothing run but its own script, and nothing be loaded. */
final class Page {

    private static final String HTML = """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; base-uri 'none'; \
            form-action 'none'; connect-src '%s'; style-src '%s'; script-src '%s'">
            <meta name="referrer" content="no-referrer">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>Akkord</title>
            <link rel="icon" href="data:,">
            <style>%s</style>
            <body>
            <noscript>This page needs JavaScript.</noscript>
            <script id="answers" type="text/plain">%s</script>
            <script type="module">%s</script>
            </html>
            """;

    private Page() {}

    /** It asks the server that it comes from. */
    static String served() {
        return of("self", "");
    }

    /** @param answers an object of them by their keys, compressed by gzip */
    static String carrying(byte[] answers) {
        return of("none", Base64.getEncoder().encodeToString(answers));
    }

    private static String of(String connects, String answers) {
        String style = resource("console.css");
        String script = resource("console.js");
        return HTML.formatted(connects, hash(style), hash(script), style, answers, script);
    }

    /** Browsers hash a text with the line ends that they make of it, and a checkout may have others. */
    private static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(Page.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String hash(String text) {
        try {
            byte[] sum = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return "sha256-" + Base64.getEncoder().encodeToString(sum);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java has SHA-256", e);
        }
    }
}
