package io.akkord.stream.internal.source;

import io.akkord.stream.internal.time.Watermark;

/** What a split has had so far: how many records, and the latest event time. */
public record SplitHistory(long records, long latest) {
    public static final SplitHistory NONE = new SplitHistory(0, Watermark.NO_TIME);
}
