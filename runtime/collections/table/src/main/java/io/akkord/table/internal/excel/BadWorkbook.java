package io.akkord.table.internal.excel;

/** A workbook cannot be read. {@link Workbook#read} adds the name of the file. */
final class BadWorkbook extends RuntimeException {

    BadWorkbook(String problem) {
        super(problem);
    }

    static BadWorkbook damaged(String symptom) {
        return new BadWorkbook("it is damaged or is not a workbook: " + symptom + "; save it again as .xlsx");
    }
}
