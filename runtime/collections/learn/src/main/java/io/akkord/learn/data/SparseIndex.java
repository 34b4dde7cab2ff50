package io.akkord.learn.data;

/**
 * Locates the stored values of sparse {@link Rows} in compressed sparse row (CSR) format. All other values are 0.
 *
 * @param starts the position of each row's first stored value, followed by the total number of stored values
 * @param columns the column index of each stored value, ascending within each row
 */
public record SparseIndex(int[] starts, int[] columns) {

    void requireValid(int count, int width, int values) {
        boolean isValid = count >= 0
                && starts.length == count + 1
                && starts[0] == 0
                && starts[count] == values
                && columns.length == values;
        for (int row = 0; isValid && row < count; row++) {
            isValid = starts[row] <= starts[row + 1] && starts[row + 1] <= values;
            for (int at = starts[row], last = -1; isValid && at < starts[row + 1]; last = columns[at++]) {
                isValid = last < columns[at] && columns[at] < width;
            }
        }
        if (!isValid) {
            throw new LearnException("the sparse index does not describe " + values + " values in " + count
                    + " rows of " + width + " columns; give ascending starts, and ascending columns within each row");
        }
    }
}
