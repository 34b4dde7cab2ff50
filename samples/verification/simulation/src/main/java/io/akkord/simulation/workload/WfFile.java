package io.akkord.simulation.workload;

import java.io.IOException;

/**
 * What a WfFormat file says of a file that tasks read or write; texts that it does not tell are empty.
 *
 * @param path the folder that it was in, in version 1.4
 * @param bytes its size, negative if it is not told
 * @param oldField whether the size stands in the field of versions before 1.4
 */
record WfFile(String id, String name, String path, String link, double bytes, boolean oldField) {

    static WfFile read(JsonCursor in) throws IOException {
        String[] texts = {"", "", "", ""};
        double[] sizes = {-1, -1};
        in.object("a file", field -> {
            switch (field) {
                case "id" -> texts[0] = in.textOrNone("the id of a file");
                case "name" -> texts[1] = in.textOrNone("the name of a file");
                case "path" -> texts[2] = in.textOrNone("the path of a file");
                case "link" -> texts[3] = in.textOrNone("the link of a file");
                case "sizeInBytes" -> sizes[0] = in.amount("the size of a file");
                case "size" -> sizes[1] = in.amount("the size of a file");
                default -> in.skip();
            }
        });
        boolean old = sizes[0] < 0 && sizes[1] >= 0;
        return new WfFile(texts[0], texts[1], texts[2], texts[3], old ? sizes[1] : sizes[0], old);
    }

    /** What tells it from files of the same name in other folders. */
    String place() {
        String file = name.isEmpty() ? id : name;
        return path.isEmpty() || file.isEmpty() ? file : path + (path.endsWith("/") ? "" : "/") + file;
    }
}
