package io.akkord.execution.code;

import io.akkord.core.graph.Conventions;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationResolver;
import io.akkord.execution.value.ValueCodec;

/**
 * The resolvers of one class loader. A resolver's codec copies captured values and writes the single records of collections, for many
 * graphs, so it names no members.
 */
record Resolvers(OperationResolver lenient, OperationResolver exact) {

    static Resolvers of(AllowList allowed, ClassLoader loader, ValueCodec codec) {
        return new Resolvers(
                new OperationResolver(allowed, loader, codec.lenient()),
                new OperationResolver(allowed, loader, codec.forSharedValues()));
    }

    OperationResolver forGraph(Conventions conventions) {
        return conventions.hasLenientValues() ? lenient : exact;
    }
}
