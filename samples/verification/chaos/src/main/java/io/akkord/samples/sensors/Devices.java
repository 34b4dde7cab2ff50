package io.akkord.samples.sensors;

import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5Publish;
import io.akkord.cluster.postgres.Mosquitto;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Devices that measure once a second, and publish from a thread of their own. Their time only passes as far as the drill
 * allows, so a slow machine does not get more readings.
 */
final class Devices implements AutoCloseable {

    private static final int SECONDS_BETWEEN_UPLOADS = 20;

    /** A second is published in parts, so that messages are under way at any moment. */
    private static final int PARTS = 20;

    /** @param resent how many readings a device has published a second time */
    record Sent(List<Reading> readings, long resent) {}

    private final int count;
    private final long beginMillis = System.currentTimeMillis();
    private final Semaphore allowed = new Semaphore(0);
    private final AtomicLong published = new AtomicLong();
    private final List<Reading> readings = new ArrayList<>();
    private final List<Reading> withheld = new ArrayList<>();
    private final FutureTask<Sent> publishing;
    private long resent;
    private volatile boolean isStopped;

    private Devices(Mosquitto broker, int count) {
        this.count = count;
        this.publishing = new FutureTask<>(() -> run(broker));
    }

    static Devices start(Mosquitto broker, int count) {
        Devices devices = new Devices(broker, count);
        Thread thread = new Thread(devices.publishing, "sensors-devices");
        thread.setDaemon(true);
        thread.start();
        return devices;
    }

    private Sent run(Mosquitto broker) throws InterruptedException {
        try (Uplink uplink = new Uplink(broker)) {
            allowed.acquire();
            for (long second = 0; !isStopped; allowed.acquire()) {
                spread(uplink, measure(second++));
                if (second % SECONDS_BETWEEN_UPLOADS == 0) {
                    upload(uplink);
                }
            }
            upload(uplink);
        }
        return new Sent(readings, resent);
    }

    /** Returns what is published at once. Every tenth device collects its readings instead. */
    private List<Reading> measure(long second) {
        List<Reading> now = new ArrayList<>();
        for (int device = 0; device < count; device++) {
            Reading reading = Reading.of(device, second, beginMillis);
            readings.add(reading);
            (device % 10 == 0 ? withheld : now).add(reading);
            if (device % 500 == 5 && second % 5 == 0 && reading.fault() == Reading.Fault.NONE) {
                now.add(reading);
                resent++;
            }
        }
        return now;
    }

    private void spread(Uplink uplink, List<Reading> due) throws InterruptedException {
        long begin = System.nanoTime();
        for (int part = 1; part <= PARTS; part++) {
            publish(uplink, due.subList(due.size() * (part - 1) / PARTS, due.size() * part / PARTS));
            TimeUnit.NANOSECONDS.sleep(begin + TimeUnit.SECONDS.toNanos(part) / PARTS - System.nanoTime());
        }
    }

    private void upload(Uplink uplink) {
        publish(uplink, withheld);
        withheld.clear();
    }

    private void publish(Uplink uplink, List<Reading> due) {
        List<Mqtt5Publish> messages = due.stream()
                .map(reading -> Uplink.message("sensors/" + reading.device(), reading.json())
                        .build())
                .toList();
        uplink.publish(messages);
        published.addAndGet(messages.size());
    }

    /** Lets the devices measure for at least this long from now on. */
    void measureFor(int seconds) {
        allowed.release(Math.max(0, seconds - allowed.availablePermits()));
    }

    long published() {
        return published.get();
    }

    /** Uploads what is withheld, and returns when the broker has everything. */
    Sent finish() throws InterruptedException, ExecutionException {
        close();
        return publishing.get();
    }

    @Override
    public void close() {
        isStopped = true;
        allowed.release();
    }
}
