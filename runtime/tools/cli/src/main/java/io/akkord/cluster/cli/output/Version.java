package io.akkord.cluster.cli.output;

import picocli.CommandLine.IVersionProvider;

/** The version in the manifest of the jar. */
public final class Version implements IVersionProvider {

    public static String number() {
        String version = Version.class.getPackage().getImplementationVersion();
        return version != null ? version : "(not built as a jar)";
    }

    @Override
    public String[] getVersion() {
        return new String[] {"akkord " + number() + ", Java " + Runtime.version()};
    }
}
