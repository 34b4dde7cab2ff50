package io.akkord.core.access;

/**
 * What a client sends with each question to prove its name.
 *
 * @param proof the token; or certificates, and a signature under the client's address
 */
public record Pass(Kind kind, String name, String proof) {

    public enum Kind {
        TOKEN,
        CERTIFICATE
    }

    /** Messages end up in logs. */
    @Override
    public String toString() {
        return "pass of " + name;
    }
}
