package io.akkord.execution.code;

import io.akkord.api.internal.ClusterFeature;
import io.akkord.core.graph.ClusterVersion;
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
                new OperationResolver(allowed, loader, codec.forCluster(ClusterVersion.OLDEST)),
                new OperationResolver(allowed, loader, codec.forSharedValues(ClusterFeature.TYPE_CODECS::version)));
    }

    OperationResolver forGraph(int version) {
        return ClusterFeature.TYPE_CODECS.isIn(version) ? converting : plain;
    }
}
