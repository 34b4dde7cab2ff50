package io.akkord.api;

/**
 * Tells Akkord how to store the values of a class that it cannot reproduce by itself, such as a class of a library. A
 * codec converts each value into one that Akkord supports, such as a record, a string or a byte array, and back.
 *
 * <p>Register a codec as a service of the JDK: make it a public class with a public constructor without parameters, and
 * name it in the resource {@code META-INF/services/io.akkord.api.TypeCodec}. The codec then belongs to your code, and
 * every session, worker and command that has the code uses it. A process that lacks the codec does not decode its values.
 *
 * <p>Akkord calls one instance from several threads.
 *
 * @param <T> the class of the values
 * @param <S> the class of the stored values, which may change as far as the rules of schema evolution allow
 */
public interface TypeCodec<T, S> {

    /**
     * Returns the class or interface of the values. The codec also receives the values of all subtypes that have no codec
     * of their own. Stored values contain the name of this class, but not the name of the codec.
     */
    Class<T> type();

    /**
     * Converts a value, which is never null, without changing it. Equal values must give equal results in every process,
     * because Akkord recognizes repeated calls by their stored arguments. If this method throws an exception, Akkord
     * rejects the value with an {@link OperationRefusedException}.
     */
    S encode(T value);

    /**
     * Restores a value from a copy of what {@link #encode} returned. The result must be new or immutable. If this method
     * throws an exception for a stored value, the value's graph waits for compatible code.
     */
    T decode(S stored);
}
