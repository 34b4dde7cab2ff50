package io.akkord.stream.process;

/**
 * Identifies an additional output of a process function. Its record type can differ from the type of the main output.
 *
 * @param <S> the type of the side output's records
 * @param name distinguishes this output from the function's other side outputs
 */
@SuppressWarnings("UnusedTypeParameter") // it gives emit and sideOutput the same type
public record SideOutput<S>(String name) {

    /** Creates a side output, checking that the name is not empty. */
    public SideOutput {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the name of a side output must not be empty");
        }
    }
}
