package io.akkord.storage.internal.testkit;

import java.nio.file.Files;
import java.nio.file.Path;

/** The program of an {@link HdfsServer}; its argument is the owner. By reflection, as only its process has Hadoop. */
final class HdfsNodes {
    private HdfsNodes() {}

    public static void main(String[] arguments) throws ReflectiveOperationException, InterruptedException {
        System.setProperty("HADOOP_USER_NAME", arguments[0]);
        // Else two nodes in one JVM quarrel over the names of their metrics.
        hadoop("metrics2.lib.DefaultMetricsSystem")
                .getMethod("setMiniClusterMode", boolean.class)
                .invoke(null, true);
        Class<?> settings = hadoop("conf.Configuration");
        Class<?> nameNode = hadoop("hdfs.server.namenode.NameNode");
        if (!Files.exists(Path.of("data"))) {
            nameNode.getMethod("format", settings)
                    .invoke(
                            null,
                            hadoop("hdfs.HdfsConfiguration").getConstructor().newInstance());
        }
        nameNode.getMethod("createNameNode", String[].class, settings).invoke(null, new String[0], null);
        hadoop("hdfs.server.datanode.DataNode")
                .getMethod("createDataNode", String[].class, settings)
                .invoke(null, new String[0], null);
        Thread.currentThread().join();
    }

    private static Class<?> hadoop(String name) throws ClassNotFoundException {
        return Class.forName("org.apache.hadoop." + name);
    }
}
