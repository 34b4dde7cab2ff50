/**
 * Fuzz targets for the parsers that Akkord has written itself, and the harness that gives them to Jazzer. A target that needs
 * package-private classes is in the package of its parser. A target is used by one thread at a time, and opens no socket.
 */
package io.akkord.samples.fuzz;
