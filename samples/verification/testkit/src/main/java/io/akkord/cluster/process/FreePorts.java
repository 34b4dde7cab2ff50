package io.akkord.cluster.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Ports for processes whose address must be known before they start, or must survive a restart. Thread-safe. */
public final class FreePorts {

    /** Below those that Linux and others give to outgoing connections, which might take one while its node is down. */
    private static final int LOWEST = 20_000;

    private static final int COUNT = 12_000;

    /**
     * A TCP port looks free until its process listens, and again while that process is down. The UDP port with the same
     * number therefore marks it as chosen for every JVM on this machine, and the mark ends with this one.
     */
    private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

    private FreePorts() {}

    /** TCP ports of the loopback interface that nobody listens on, and that no running JVM has chosen with this method. */
    public static List<Integer> choose(int count) {
        return choose(count, LOWEST + ThreadLocalRandom.current().nextInt(COUNT));
    }

    static synchronized List<Integer> choose(int count, int firstCandidate) {
        List<Integer> ports = new ArrayList<>();
        for (int tries = 0; ports.size() < count && tries < COUNT; tries++) {
            int port = LOWEST + (firstCandidate - LOWEST + tries) % COUNT;
            if (reserve(port)) {
                ports.add(port);
            }
        }
        if (ports.size() < count) {
            throw new UncheckedIOException(
                    new IOException("of the ports from " + LOWEST + " on, only " + ports.size() + " are free"));
        }
        return List.copyOf(ports);
    }

    /** The reservation comes first, because even a brief listener could keep the port's owner from starting. */
    private static boolean reserve(int port) {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try {
            RESERVATIONS.add(new DatagramSocket(port, loopback));
            new ServerSocket(port, 1, loopback).close();
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
