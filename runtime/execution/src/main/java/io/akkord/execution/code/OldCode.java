package io.akkord.execution.code;

import java.util.Optional;

/** The part of the module for {@linkplain io.akkord.api.internal.OldData old data} that runs the jars which earlier releases have stored. */
public interface OldCode {

    /**
     * Lets a class call today's methods where it names ones that have been renamed since.
     *
     * @param loader finds the files of the classes that it uses
     * @return nothing if it names none
     */
    Optional<byte[]> relink(byte[] classFile, ClassLoader loader);
}
