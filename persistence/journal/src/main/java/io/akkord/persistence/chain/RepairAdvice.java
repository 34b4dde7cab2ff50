package io.akkord.persistence.chain;

/** Words the advice on how to repair a damaged journal. */
final class RepairAdvice {

    static final String UPGRADE = "use an Akkord release at least as new as the one that wrote it";

    private RepairAdvice() {}

    static String cut(String persistenceId, long keep) {
        return "restore the journal from a backup, or stop the coordinator and keep the intact events with"
                + " \"akkord journal repair " + persistenceId + " --keep " + keep + "\"";
    }
}
