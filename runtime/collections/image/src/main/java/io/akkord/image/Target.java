package io.akkord.image;

/**
 * Describes the output file of an image task.
 *
 * @param file the absolute path or URL
 * @param quality the quality for lossy formats, from 1 to 100
 */
record Target(String file, int quality) {}
