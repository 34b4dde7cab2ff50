package io.akkord.samples.bench.report;

import io.akkord.api.SettingsException;
import io.akkord.api.internal.os.OpenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites the marked blocks of the performance page and the README of a checkout. */
record Pages(Path checkout) {

    static final String PERFORMANCE = "docs/performance.md";
    static final String README = "README.md";

    /** Matches a block's name and its contents, which hold no further comment. */
    static final Pattern BLOCK =
            Pattern.compile("<!-- report: (\\S+) -->((?:[^<]++|<(?!!--))*+)<!-- end of report -->");

    /** @throws SettingsException if the section has no place on the page */
    void require(Section section) throws IOException {
        block(read(PERFORMANCE), section.word(), PERFORMANCE);
    }

    /** Reads both files anew, so that edits during a measurement are kept, and changes neither unless both have a place. */
    void write(Section section, Table table, String notes) throws IOException {
        String page = read(PERFORMANCE);
        MatchResult block = block(page, section.word(), PERFORMANCE);
        String readme = read(README);
        for (Map.Entry<Headline, String> row : table.headlines().entrySet()) {
            readme = withRow(readme, row.getKey(), row.getValue());
        }
        String contents = "\n\n" + table.markdown() + "\n\n" + notes + "\n\n";
        replace(PERFORMANCE, page.substring(0, block.start(2)) + contents + page.substring(block.end(2)));
        replace(README, readme);
    }

    private static String withRow(String readme, Headline headline, String row) {
        MatchResult block = block(readme, "headlines", README);
        Matcher old = Pattern.compile("(?m)^\\| " + Pattern.quote(headline.label) + " \\|.*")
                .matcher(readme)
                .region(block.start(2), block.end(2));
        if (!old.find()) {
            throw new SettingsException(README + " has no row \"" + headline.label + "\"; add it to the marked table");
        }
        return readme.substring(0, old.start()) + row + readme.substring(old.end());
    }

    private static MatchResult block(String text, String name, String file) {
        return BLOCK.matcher(text)
                .results()
                .filter(block -> block.group(1).equals(name))
                .findFirst()
                .orElseThrow(() -> new SettingsException(file + " has no block for " + name
                        + "; add the lines <!-- report: " + name + " --> and <!-- end of report -->"));
    }

    private String read(String file) throws IOException {
        return Files.readString(checkout.resolve(file));
    }

    private void replace(String file, String text) throws IOException {
        OpenFiles.move(Files.writeString(checkout.resolve(file + ".new"), text), checkout.resolve(file));
    }
}
