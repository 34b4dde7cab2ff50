package io.akkord.execution.inline;

import io.akkord.core.link.LinkCodecs;
import io.akkord.execution.inline.store.EventCodec;

/** How an inline cluster encodes its events and messages. The real codecs are in higher modules, which pass them in. */
public record InlineCodecs(EventCodec events, LinkCodecs links) {
    /** Events and messages stay objects. Values and graphs are encoded in any case. */
    public static final InlineCodecs NONE = new InlineCodecs(EventCodec.NONE, LinkCodecs.NONE);
}
