package io.akkord.core.protocol;

import io.akkord.core.allocation.Allocation;
import java.util.List;
import java.util.Optional;

/** What the catalogue answers. */
public sealed interface CatalogueReply {

    /** The journal holds that the graph is open, or closed. */
    record Entered(String graph) implements CatalogueReply {}

    /** The journal of the catalogue is damaged, so nothing can be entered or listed. */
    record Unusable(String message) implements CatalogueReply {}

    /** @param refusal empty if the quota has room for the graph, which counts from now on */
    record Admission(Optional<String> refusal) implements CatalogueReply {}

    record Allocated(Allocation allocation) implements CatalogueReply {}

    /** Ids of the open graphs, and of the last that were closed. */
    record Listing(List<String> open, List<String> closed) implements CatalogueReply {}
}
