/** Reads, checks, edits and writes the bytes of ONNX files. For the learning library only. */
@NullMarked
package io.akkord.learn.onnx.internal.format;

import org.jspecify.annotations.NullMarked;
