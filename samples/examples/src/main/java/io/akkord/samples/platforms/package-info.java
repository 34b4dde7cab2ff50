/** Programs that show whether Akkord works on a machine. Each runs in its own JVM and uses the working directory. */
package io.akkord.samples.platforms;
