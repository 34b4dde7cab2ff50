/** Runs ONNX files, and finds out what their inputs and outputs mean. For Akkord only. Safe for use by several threads. */
@NullMarked
package io.akkord.learn.onnx.internal;

import org.jspecify.annotations.NullMarked;
