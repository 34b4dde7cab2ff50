package io.akkord.api.internal;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes credentials from what a message repeats. URLs are not parsed, because the malformed ones are those that end up in
 * messages. Where it is unclear how far a password reaches, more is hidden rather than less.
 */
public final class Redaction {

    /** The text that stands in place of a secret. */
    public static final String MASK = "***";

    private static final String SECRET_NAME =
            "(?i:pass(?:word|wd|phrase)?\\d?|pwd|secret|token|(?:api|access|private|secret)[_.-]?key)";
    private static final Pattern ENDS_WITH_SECRET_NAME = Pattern.compile(SECRET_NAME + "\\s*=?$");
    private static final Pattern SECRET_ASSIGNMENT = Pattern.compile("(" + SECRET_NAME + "\\s*=).*", Pattern.DOTALL);

    /** The forms are {@code //user:password@}, the same with separators in the password, and Oracle's {@code user/password@}. */
    private static final Pattern USER_AND_PASSWORD =
            Pattern.compile("//[^/?;]*:[^/?;]*@|//[^/?;:@\\[]*:(?!\\d*[/?;,])[^@]*@|:[\\w$#]+/[^/@?;=]+@");

    private static final Pattern USER_INFO =
            Pattern.compile("\\s*(?:[\\w+.-]{2,}:)+(?://[^/?#]*@|(?<!file:)/+[^/?:@\\[]+:(?!\\d*[/?,])[^@]*@)");

    private static final Pattern SCHEME = Pattern.compile("\\s*(?:(?:[\\w+.-]+:)+//|jdbc:\\w+:(?:thin:|oci:)?)");
    private static final Pattern URL_IN_TEXT = Pattern.compile("(?:\\bjdbc:|\\b[\\w+.-]{1,32}://)\\S*[^\\s)\"',.]");
    private static final Pattern PARAMETER = Pattern.compile("[?;&]\\s*[\\w.-]+\\s*=");
    private static final Pattern SEPARATOR = Pattern.compile("[?;]");

    /** Matches a first host whose port is not a number. That may be a password behind which the real host is missing. */
    private static final Pattern BAD_PORT = Pattern.compile("[^/:@?;\\[]*:(?!\\d*(?:[/?;,]|$))");

    /** Matches a separator between a colon and an at sign before any path, unless the separator follows a port. */
    private static final Pattern SEPARATOR_IN_PASSWORD = Pattern.compile("[^/]*:[^/]*[^/\\d][?;][^/]*@");

    /** Also matches a URL that was taken for a path, and so has lost a slash. */
    private static final Pattern URL_START = Pattern.compile("\\s*(?:[\\w+.-]{2,}:)+/");

    private static final Pattern CREDENTIALS_IN_TEXT =
            Pattern.compile("(://(?=[^\\s/?#\"':@\\[]*+:(?!\\d++[/?#,;]))|:thin:(?!@))[^\\s\"']{1,300}@");

    /** The name {@code pass} alone is too common in text. */
    private static final String NAME_IN_TEXT =
            "(?:(?!(?i:pass)\\d?\\b)" + SECRET_NAME + "|(?i:[?&]sig|signature))[\"']?\\s*+";

    private static final Pattern QUOTED_SECRET = Pattern.compile(
            "(" + NAME_IN_TEXT + "(?::=|=>|[=:])\\s*+)(?:(?:'[^']*+'?)++|\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"?)");
    private static final Pattern UNQUOTED_SECRET =
            Pattern.compile("((?:" + NAME_IN_TEXT + "=(?!>)|(?i:password):(?!=)) *+)(?!\\*{3})[^\\s&;\"']++");

    /** Also matches in a URL that is part of HTML, of JSON or of another URL's query. */
    private static final Pattern SECRET_PARAMETER =
            Pattern.compile("((?:[?&;]|%3[Ff]|%26|\\\\u0026)(?:(?i:sig)|[\\w.-]{0,40}?"
                    + "(?:(?!(?i:pass)\\d?\\b)" + SECRET_NAME + "|(?i:signature|credential|accountkey)))(?:=|%3[Dd]))"
                    + "(?!\\*{3})[^\\s&;\"'<>]++");

    private static final String HEADER_START = "\\\\?[\"']?\\s*+(?:->|=>|[:=])\\s*+[\\[\"'\\\\]*+";
    private static final String HEADER_PARAMETER = "[\\w-]++=(?:\"[^\"]*+\"|[^\\s,\"']++)";
    private static final String HEADER_VALUE =
            "(?!\\*{3})(?:" + HEADER_PARAMETER + "(?:,\\s*+" + HEADER_PARAMETER + "){0,20}|[^\\s,;\"'\\\\\\])}]++)";

    /** Tells a credential from a word, because "authorization: declined" is ordinary text. */
    private static final String LIKE_A_KEY = "(?=[\\w.~+/:=-]{12})(?=[\\w.~+/:-]*[\\d=]|[\\w-]{24})";

    /** Payments have authorizations too, with short ids such as {@code order-1234567}. */
    private static final String NO_ID = "(?![a-z]++[-:][\\w:-]{1,18}+(?![\\w.~+/:=-]))";

    private static final Pattern AUTHORIZATION = Pattern.compile("(?i)(authorization" + HEADER_START
            + "(?:(?:basic|bearer|digest|negotiate|ntlm|oauth|api-?key) ++|(?-i:Token) ++|[\\w-]{2,20} ++" + LIKE_A_KEY
            + "|(?!aws4-|goog4-)" + NO_ID + LIKE_A_KEY + ")"
            + "|\\bx-(?:[a-z]{1,10}-)?(?:api-key|(?:auth|security)-token)" + HEADER_START
            + "|\\bbearer ++" + LIKE_A_KEY + "(?![a-z_]++=\"))" + HEADER_VALUE);

    /** The group matches what stays: comments, names, and the sizes of decimal types. */
    private static final Pattern SQL_TOKEN =
            Pattern.compile("(--.*+|\"[^\"]*+\"|DECIMAL\\([\\d, ]++\\)|(?!(?i:true|false)\\b)[a-zA-Z_]\\w*+)"
                    + "|(?:'[^']*+')++|\\d[\\w.]*+(?:(?<=[eE])[+-]\\d++)?|[a-zA-Z]++");

    /** The group matches how an error of DuckDB, one of a database, or the repeated key of a merge begins. */
    private static final Pattern SQL_ERROR = Pattern.compile("(?s)(\\b(?:Conversion|Invalid Input|Invalid|Out of Range"
            + "|Constraint|Not implemented|INTERNAL|Binder|Catalog|Mismatch Type) Error: |\\sLINE \\d+: "
            + "|(?:^|: |=)jdbc:[^\\n]{1,500}?: | have the key \\[[^\\n]{1,500}?] = ).*");

    private static final int DIGEST_BYTES = 12;

    private Redaction() {}

    /**
     * Masks only what certainly is a credential: the user and password of a URL, its signature and other secret parameters, and
     * the values of authorization headers. It suits text that is stored, and that programs get back.
     */
    public static String credentials(String text) {
        // Each key of a task comes here, so a pattern runs only if it can match.
        String rest = text.contains("@") ? CREDENTIALS_IN_TEXT.matcher(text).replaceAll("$1" + MASK + "@") : text;
        if (rest.contains("=") || rest.contains("%3")) {
            rest = SECRET_PARAMETER.matcher(rest).replaceAll("$1" + MASK);
        }
        String lower = rest.toLowerCase(Locale.ROOT);
        return lower.contains("authorization") || lower.contains("bearer") || lower.contains("x-")
                ? AUTHORIZATION.matcher(rest).replaceAll("$1" + MASK)
                : rest;
    }

    /** Returns a name without its {@link #credentials}. Different names stay different. */
    public static String name(String name) {
        String masked = credentials(name);
        return masked.equals(name) ? name : masked + " " + digest(name);
    }

    /** Identifies a secret text without revealing it. */
    public static String digest(String text) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash, 0, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Masks the constants of generated SQL, in which the planner has replaced bound values and all that follows from them. */
    public static String sqlConstants(String sql) {
        return SQL_TOKEN.matcher(sql).replaceAll(token -> token.group(1) == null ? "?" : "$1");
    }

    /** Masks the end of a message from the first place where it may quote a value or a statement of SQL. */
    public static String sqlError(String message) {
        return SQL_ERROR.matcher(message).replaceFirst("$1" + MASK);
    }

    /**
     * Masks {@link #credentials}, and values with names such as {@code password}, in what a user's code has printed, thrown or
     * returned. Unlike {@link #message} it keeps everything else, because people rely on this text.
     */
    public static String text(String text) {
        return UNQUOTED_SECRET
                .matcher(QUOTED_SECRET.matcher(credentials(text)).replaceAll("$1" + MASK))
                .replaceAll("$1" + MASK);
    }

    /** Tells whether a value is a URL with credentials, as opposed to a path or a name that merely looks similar. */
    public static boolean isUrlWithCredentials(String value) {
        return hasUserInfo(value) || (URL_START.matcher(value).lookingAt() && hasPassword(value));
    }

    /** Redacts a message that may repeat arguments of a command line, or the values behind their equals signs, also as paths. */
    public static String arguments(String message, List<String> arguments) {
        String rest = message;
        for (String argument : arguments) {
            for (String part : List.of(argument, argument.substring(argument.indexOf('=') + 1))) {
                if (hasPassword(part)) {
                    rest = rest.replace(part, value(part)).replace(part.replace("//", "/"), value(part));
                }
            }
        }
        return rest;
    }

    /** Redacts the complaint of a parser, which puts the arguments that it does not understand in single quotes. */
    public static String quotedArguments(String message, List<String> arguments) {
        String rest = message;
        String before = "";
        for (String argument : arguments) {
            boolean isSecret = before.matches(".*[-.].*") && namesSecret(before);
            for (String part : List.of(argument, argument.substring(argument.indexOf('=') + 1))) {
                rest = rest.replace("'" + part + "'", "'" + (isSecret ? MASK : value(part)) + "'");
            }
            before = argument;
        }
        return arguments(rest, arguments);
    }

    /** Tells whether a URL or connection string contains a password, before its host or as a parameter. */
    public static boolean hasPassword(String url) {
        return SECRET_ASSIGNMENT.matcher(url).find()
                || USER_AND_PASSWORD.matcher(url).find();
    }

    /** Tells whether a text is meant as a URL and has a user or a password before its host, even if it is malformed. */
    public static boolean hasUserInfo(String url) {
        return USER_INFO.matcher(url).lookingAt();
    }

    /** Tells whether the name of an option or setting announces a secret as its value. */
    public static boolean namesSecret(String name) {
        return ENDS_WITH_SECRET_NAME.matcher(name).find();
    }

    /**
     * Returns a value that a user gave, as a message may show it. If it is a URL or a connection string, its credentials and all
     * of its parameters are masked. Other values are returned unchanged.
     */
    public static String value(String value) {
        return redact(value, true);
    }

    /** Returns a URL as {@link #value} does, but omits its parameters instead of masking them. */
    public static String address(String url) {
        return redact(url, false);
    }

    /** Redacts the URLs in a message of a library, and masks all that follows an assignment such as {@code password=}. */
    public static String message(String message) {
        return maskAssignment(credentials(
                URL_IN_TEXT.matcher(message).replaceAll(url -> Matcher.quoteReplacement(address(url.group())))));
    }

    /** Redacts a message that may quote the given URL, which may contain blanks. */
    public static String message(String message, String url) {
        return message(message.replace(url, address(url)));
    }

    /**
     * Returns the exception itself if redaction changes none of its messages, including those of its causes and suppressed
     * exceptions. Otherwise it returns a substitute with the redacted messages and the original class names and stack traces.
     */
    public static Throwable exception(Throwable thrown, UnaryOperator<String> redaction) {
        return exception(thrown, redaction, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    @SuppressWarnings("ReferenceEquality") // An exception without secrets is returned as the same instance.
    private static Throwable exception(Throwable thrown, UnaryOperator<String> redaction, Set<Throwable> outer) {
        String said = thrown.toString();
        String redacted = redaction.apply(said);
        Throwable substitute = new Exception(redacted);
        if (!outer.add(thrown)) {
            return substitute;
        }
        substitute.setStackTrace(thrown.getStackTrace());
        boolean changed = !redacted.equals(said);
        Throwable cause = thrown.getCause();
        if (cause != null) {
            Throwable clean = exception(cause, redaction, outer);
            substitute.initCause(clean);
            changed |= clean != cause;
        }
        for (Throwable suppressed : thrown.getSuppressed()) {
            Throwable clean = exception(suppressed, redaction, outer);
            substitute.addSuppressed(clean);
            changed |= clean != suppressed;
        }
        outer.remove(thrown);
        return changed ? substitute : thrown;
    }

    private static String redact(String value, boolean marksParameters) {
        Matcher scheme = SCHEME.matcher(value);
        String start = scheme.lookingAt() ? scheme.group() : "";
        String rest = value.substring(start.length());
        Matcher separator = (start.isEmpty() ? PARAMETER : SEPARATOR).matcher(rest);
        int end = separator.find() ? separator.start() : rest.length();
        String place = rest.substring(0, end);
        boolean hasBadPort = start.endsWith("//") && BAD_PORT.matcher(rest).lookingAt();
        int at = rest.lastIndexOf('@');
        if (at > end && !isQuery(rest, end, hasBadPort)) {
            // Either the password contains the separator, or a parameter contains the @.
            return start + MASK;
        }
        at = place.lastIndexOf('@');
        if (at > 0 && isUserInfo(start, place.substring(0, at))) {
            place = MASK + place.substring(at);
        } else if (hasBadPort) {
            place = place.substring(0, place.indexOf(':') + 1) + MASK;
        }
        boolean isMarked = marksParameters && end < rest.length();
        return maskAssignment(start + place) + (isMarked ? rest.charAt(end) + MASK : "");
    }

    /** Tells whether the separator at the given index begins parameters, and so is not part of a password. */
    private static boolean isQuery(String rest, int separator, boolean hasBadPort) {
        return PARAMETER.matcher(rest).region(separator, rest.length()).lookingAt()
                && (!hasBadPort || rest.lastIndexOf('@', separator) >= 0)
                && !SEPARATOR_IN_PASSWORD.matcher(rest).lookingAt();
    }

    /** An at sign also occurs in paths and in names of users, which are no secrets. */
    private static boolean isUserInfo(String scheme, String beforeAt) {
        return beforeAt.contains(":") || (scheme.endsWith("//") ? !beforeAt.contains("/") : !scheme.isEmpty());
    }

    private static String maskAssignment(String text) {
        return SECRET_ASSIGNMENT.matcher(text).replaceFirst("$1" + MASK);
    }
}
