package io.akkord.learn.tree;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Transform;
import io.akkord.learn.data.internal.Cut;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.prepare.Preparation;
import io.akkord.learn.prepare.internal.fitted.Categories;
import io.akkord.learn.prepare.internal.fitted.CategoryCodes;
import java.util.List;
import java.util.stream.IntStream;

/** The last step before boosting, which replaces categories by the codes that LightGBM splits on. */
record CategoryEncoding(List<String> columns) implements Preparation {

    private static final int MOST_CATEGORIES = 1_000_000;

    /**
     * A column in which most values occur once holds names or prose, from which categories learn nothing. This is judged by the rows
     * before any split, which a split by time or by group does not record.
     */
    static int mostCategories(Dataset data) {
        if (DataAccess.INSTANCE.splitKey(data).isPresent()) {
            return MOST_CATEGORIES;
        }
        List<Cut> cuts = data.partitions().getFirst().cuts();
        List<Long> rows =
                cuts.isEmpty() ? data.counts() : cuts.getFirst().ranks().total();
        return Math.clamp(rows.stream().mapToLong(each -> each).sum() / 2, 1000, MOST_CATEGORIES);
    }

    @Override
    public Task<Transform> fit(Dataset data) {
        return Task.combine(
                CategoryCodes::of, Task.literal(data), Categories.ofAll(data, columns, mostCategories(data)));
    }

    /** Returns the columns that hold codes. */
    static List<Integer> columnsOf(Dataset data) {
        List<Transform> steps = data.transforms();
        int count = !steps.isEmpty() && steps.getLast() instanceof CategoryCodes codes
                ? codes.features().size()
                : 0;
        int width = data.layout().width();
        return IntStream.range(width - count, width).boxed().toList();
    }
}
