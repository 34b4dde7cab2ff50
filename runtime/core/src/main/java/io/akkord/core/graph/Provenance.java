package io.akkord.core.graph;

/**
 * What the client of a graph says of itself.
 *
 * @param owner the name in its token or certificate, else that of the account that ran it
 * @param program its main class
 */
public record Provenance(String owner, String program) {

    /** Both end up on terminals and in logs. */
    public Provenance {
        owner = owner.replaceAll("\\p{Cc}", "?");
        program = program.replaceAll("[\\p{Cc} ]", "?");
    }
}
