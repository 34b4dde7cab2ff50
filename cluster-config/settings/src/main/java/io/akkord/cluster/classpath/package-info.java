/** What the build of a program has put on its class path. For the settings and the entry points; any thread. */
@NullMarked
package io.akkord.cluster.classpath;

import org.jspecify.annotations.NullMarked;
