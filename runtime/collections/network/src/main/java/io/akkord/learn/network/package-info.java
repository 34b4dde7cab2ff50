/**
 * Trains neural networks with libtorch and exports them as ONNX models. Network definitions are immutable and
 * thread-safe.
 */
@NullMarked
package io.akkord.learn.network;

import org.jspecify.annotations.NullMarked;
