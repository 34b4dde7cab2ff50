package io.akkord.core.graph.growth;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.CallId;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a call says beside its tasks. It is stored in front of the call's segment, and is no part of the call's identity. Calls from
 * before release 0.4 have none.
 *
 * @param position how far the body had come when it made the call
 * @param reuses the tasks of this call whose {@code Task} objects an earlier call has used
 * @param subjects the submission that the call awaits, or the steps that it settles
 */
public record CallHeader(Set<Role> roles, Position position, List<Reuse> reuses, List<Place> subjects) {

    /** What a call is for. Journals hold the positions of these constants, so only append. */
    public enum Role {
        /** No cancellation of the body reaches the call. */
        SHIELDED,
        /** The call records that the body waits for the submission that is its subject. */
        AWAIT,
        /** The call is a step of a saga. */
        STEP,
        /** The call stops the steps that are its subjects, and answers which of them have started. */
        SETTLE,
        /** The call undoes a step. */
        UNDO,
        /** The call ends a saga and keeps its steps. */
        COMMIT,
        /** The call is an {@link #AWAIT} that also cancels its subject. */
        WITHDRAW,
        /** The call holds the tasks of the next run, which begins when this run has completed. */
        CONTINUE
    }

    /** Counts what a replay can match only by its order. A count is -1 if it is unknown. */
    public record Position(int clockReadings, int randomValues, int timers) {

        public static final Position UNKNOWN = new Position(-1, -1, -1);
    }

    /** A task of a call, by its index in the call's segment. */
    public record Place(CallId call, int index) {}

    /** The task with this index stands for an earlier one. */
    public record Reuse(int index, Place earlier) {}

    /** The header of a call that has none. */
    public static final CallHeader NONE = new CallHeader(Set.of(), Position.UNKNOWN, List.of(), List.of());

    /** The first byte of a header. No version of a segment has this number. */
    private static final int TAG = 0x7e;

    public boolean is(Role role) {
        return roles.contains(role);
    }

    public CallHeader withReuses(List<Reuse> others) {
        return new CallHeader(roles, position, others, subjects);
    }

    public static boolean isPresentIn(byte[] call) {
        return call.length > 0 && call[0] == TAG;
    }

    /** Returns the encoded call that consists of this header and an encoded segment. */
    public byte[] before(byte[] tasks) {
        long bits = 0;
        for (Role role : roles) {
            bits |= 1L << role.ordinal();
        }
        PackedWriter out = new PackedWriter()
                .unsigned(bits)
                .signed(position.clockReadings())
                .signed(position.randomValues())
                .signed(position.timers())
                .unsigned(reuses.size());
        reuses.forEach(reuse -> write(out.unsigned(reuse.index()), reuse.earlier()));
        out.unsigned(subjects.size());
        subjects.forEach(subject -> write(out, subject));
        return new PackedWriter().oneByte(TAG).bytes(out.toBytes()).bytes(tasks).toBytes();
    }

    private static void write(PackedWriter out, Place place) {
        CallId call = place.call();
        out.unsigned(call.task())
                .fixedLong(call.high())
                .signed(call.low())
                .unsigned(call.nth())
                .unsigned(place.index());
    }

    /** Reads the header of an encoded call. */
    public static CallHeader of(byte[] call) {
        if (!isPresentIn(call)) {
            return NONE;
        }
        PackedReader in = new PackedReader(behindTag(call).bytes());
        long roles = in.unsigned();
        return new CallHeader(
                roles == 0
                        ? Set.of()
                        : Stream.of(Role.values())
                                .filter(role -> (roles >>> role.ordinal() & 1) != 0)
                                .collect(Collectors.toUnmodifiableSet()),
                new Position((int) in.signed(), (int) in.signed(), (int) in.signed()),
                readList(in, () -> new Reuse(in.unsignedInt(), readPlace(in))),
                readList(in, () -> readPlace(in)));
    }

    /** Returns the encoded segment of an encoded call. */
    public static byte[] tasksOf(byte[] call) {
        if (!isPresentIn(call)) {
            return call;
        }
        PackedReader in = behindTag(call);
        in.bytes();
        return in.bytes();
    }

    private static PackedReader behindTag(byte[] call) {
        PackedReader in = new PackedReader(call);
        in.oneByte();
        return in;
    }

    private static <T> List<T> readList(PackedReader in, Supplier<T> element) {
        int size = in.unsignedInt();
        return size == 0 ? List.of() : Stream.generate(element).limit(size).toList();
    }

    private static Place readPlace(PackedReader in) {
        return new Place(new CallId(in.unsignedInt(), in.fixedLong(), in.signed(), in.unsignedInt()), in.unsignedInt());
    }
}
