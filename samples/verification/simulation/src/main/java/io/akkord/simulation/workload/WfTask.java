package io.akkord.simulation.workload;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A task of a WfFormat file as it stands there: of the specification, the execution, or both in one in older files. */
final class WfTask {

    final String place;
    String name = "";
    String id = "";
    String category = "";
    String program = "";
    double seconds = -1;
    boolean tellsParents;
    List<String> parents = List.of();
    List<String> children = List.of();
    final List<String> inputFiles = new ArrayList<>();
    final List<String> outputFiles = new ArrayList<>();
    private final Map<String, Double> outputBytes = new HashMap<>();

    WfTask(String place) {
        this.place = place;
    }

    /** The name by which the file's other parts know it. */
    String key() {
        return id.isEmpty() ? name : id;
    }

    /** What its run time is learnt from: the kind of work, without the number of the instance. */
    String operation() {
        if (!category.isEmpty()) {
            return category;
        }
        boolean plain = !program.isEmpty() && program.chars().noneMatch(Character::isWhitespace);
        String raw = plain ? program.substring(program.lastIndexOf('/') + 1) : name.isEmpty() ? id : name;
        String kind = raw.replaceAll("([._-]?(ID)?[0-9]+)+$", "");
        return kind.isEmpty() ? raw : kind;
    }

    /** Reads one task of either version; sizes of files that are told here go into the table. */
    static WfTask read(JsonCursor in, FileSizes sizes) throws IOException {
        WfTask task = new WfTask(in.place());
        in.object("a task", field -> task.readField(in, field, sizes));
        if (task.key().isEmpty()) {
            throw new WorkloadException(task.place + ": the task has neither id nor name; give it an id");
        }
        return task;
    }

    private void readField(JsonCursor in, String field, FileSizes sizes) throws IOException {
        switch (field) {
            case "name" -> name = in.textOrNone("the name of a task");
            case "id" -> id = in.textOrNone("the id of a task");
            case "category" -> category = in.textOrNone("the category of a task");
            case "runtimeInSeconds", "runtime" ->
                seconds = Math.max(seconds, in.amount("the run time of task \"" + key() + "\""));
            case "parents" -> {
                tellsParents = in.token() != JsonToken.VALUE_NULL;
                parents = in.texts("parents");
            }
            case "children" -> children = in.texts("children");
            case "inputFiles" -> inputFiles.addAll(in.texts("inputFiles"));
            case "outputFiles" -> outputFiles.addAll(in.texts("outputFiles"));
            case "files" -> in.array("files", () -> readFile(in, sizes));
            case "command" -> readCommand(in);
            default -> in.skip();
        }
    }

    private void readCommand(JsonCursor in) throws IOException {
        in.objectOrNull("the command of a task", field -> {
            if (field.equals("program") && in.token() == JsonToken.VALUE_STRING) {
                program = in.text("the program of a command");
            } else {
                in.skip();
            }
        });
    }

    /** A file that a task of an older version names, with its size and whether it is read or written. */
    private void readFile(JsonCursor in, FileSizes sizes) throws IOException {
        WfFile file = WfFile.read(in);
        String id = file.place();
        if (id.isEmpty()) {
            throw in.error("a file of task \"" + key() + "\" has no name; give it one");
        }
        switch (file.link().strip().toLowerCase(Locale.ROOT)) {
            case "input" -> inputFiles.add(id);
            case "output" -> addOutput(id, file);
            default ->
                throw in.error("the link of file \"" + id + "\" is \"" + file.link() + "\"; give input or output");
        }
        sizes.add(id, file);
    }

    private void addOutput(String id, WfFile file) {
        outputFiles.add(id);
        if (file.bytes() >= 0) {
            outputBytes.merge(id, file.bytes(), Math::max);
        }
    }

    /** The size of an output; others may have written a file of the same name, so what the task itself says counts. */
    double bytes(String output, FileSizes sizes) {
        return Math.max(0, outputBytes.getOrDefault(output, sizes.bytes(output)));
    }
}
