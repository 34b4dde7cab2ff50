/** Runs trained and imported ONNX models with ONNX Runtime. Models and embeddings can be shared between threads. */
@NullMarked
package io.akkord.learn.onnx;

import org.jspecify.annotations.NullMarked;
