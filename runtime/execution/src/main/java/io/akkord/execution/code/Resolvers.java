package io.akkord.execution.code;

import io.akkord.api.internal.GraphFeature;
import io.akkord.core.graph.FormatVersion;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationResolver;
import io.akkord.execution.value.ValueCodec;

/**
 * The resolvers of one class loader. A resolver's codec copies captured values and writes the records of collections, for many
 * graphs, so it writes the oldest format. Only for graphs that may have codecs does it use them where a value needs them.
 */
record Resolvers(OperationResolver plain, OperationResolver converting) {

    static Resolvers of(AllowList allowed, ClassLoader loader, ValueCodec codec) {
        return new Resolvers(
                new OperationResolver(allowed, loader, codec.forGraph(FormatVersion.OLDEST)),
                new OperationResolver(allowed, loader, codec.forSharedValues()));
    }

    OperationResolver forGraph(int version) {
        return GraphFeature.TYPE_CODECS.isIn(version) ? converting : plain;
    }
}
