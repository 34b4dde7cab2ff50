package io.akkord.execution.rows;

import java.io.IOException;
import java.util.List;

/** The operations on the folders of {@link FileRows}. A folder exists while it has a file. */
public interface RowFolders {

    List<String> all() throws IOException;

    List<String> names(String folder) throws IOException;

    void deleteFolder(String folder) throws IOException;

    void rename(String folder, String other) throws IOException;
}
