package io.akkord.storage.internal;

import java.io.IOException;
import java.util.List;

/** What a directory knows about the commit of one write. */
public enum CommitState {
    LATEST,
    /** It has happened, and a later commit has replaced its files. */
    REPLACED,
    ABSENT,
    /** More commits have happened since the write began than the directory remembers. */
    FORGOTTEN;

    public static CommitState of(OutputFolder write) throws IOException {
        Committer committer = write.committer();
        List<String> commits = committer.commits();
        if (commits.contains(write.id())) {
            return commits.getFirst().equals(write.id()) ? LATEST : REPLACED;
        }
        boolean isCertain = commits.size() <= Committer.REMEMBERED_COMMITS
                || commits.stream().anyMatch(other -> FolderVersion.haveSameBase(write.id(), other))
                || committer.version().isBaseOf(write.id());
        return isCertain ? ABSENT : FORGOTTEN;
    }
}
