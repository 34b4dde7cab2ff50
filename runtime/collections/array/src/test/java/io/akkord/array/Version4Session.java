package io.akkord.array;

import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.execution.inline.InlineSession;

/** Submits graphs as release 0.4 has stored them. */
final class Version4Session extends InlineSession {

    @Override
    protected ValueEncoder graphEncoder(int version) {
        return super.graphEncoder(4);
    }
}
