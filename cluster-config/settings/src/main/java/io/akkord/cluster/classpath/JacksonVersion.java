package io.akkord.cluster.classpath;

import com.fasterxml.jackson.core.Version;
import com.fasterxml.jackson.core.json.PackageVersion;
import io.akkord.api.SettingsException;

/** The Jackson that a program's build has chosen: where the program has one of its own, that stands in the place of ours. */
public final class JacksonVersion {

    /** The first with limits for writing. */
    private static final int OLDEST_MINOR = 16;

    private JacksonVersion() {}

    /**
     * Refuses one that lacks what Akkord calls.
     *
     * @throws SettingsException with what to add to the build
     */
    public static void require() {
        require(PackageVersion.VERSION);
    }

    /** As above, for this version. */
    public static void require(Version present) {
        if (present.getMajorVersion() == 2 && present.getMinorVersion() < OLDEST_MINOR) {
            throw new SettingsException("the program's class path has Jackson " + present + ", and Akkord needs 2."
                    + OLDEST_MINOR
                    + " or later. Import io.akkord:akkord-bom in the dependencyManagement of its pom, before other"
                    + " such imports; with Spring Boot's parent, set the property jackson-bom.version");
        }
    }
}
