package io.akkord.recovery;

/** A program for each feature. It stops at its gate in the middle of its work, and checks its own result. */
enum Feature {
    GRAPH(GraphPrograms::layers),
    EFFECT(GraphPrograms::effect),
    EXCHANGE(GraphPrograms::exchange),
    STATEFUL_OBJECT(GraphPrograms::statefulObject),
    GROWING_GRAPH(GraphPrograms::crawler),
    NESTED_CALLS(GraphPrograms::nestedCalls),
    SIGNALS_AND_TIMERS(WaitingPrograms::signalsAndTimers),
    SCHEDULE(WaitingPrograms::schedule),
    ARRAY(CollectionPrograms::matrixProduct),
    IMAGES(CollectionPrograms::images),
    IMAGE_MODEL(CollectionPrograms::imageModel),
    BAG(CollectionPrograms::groupedBag),
    TABLE(CollectionPrograms::joinedTables),
    DELTA_TABLE(LakePrograms::changingTable),
    DELTA_MERGE(LakePrograms::merge),
    STREAM(CollectionPrograms::windowedStream),
    SEARCH(LearningPrograms::search),
    TREES(LearningPrograms::trees),
    NETWORK(LearningPrograms::network);

    interface Program {
        void run(Run run) throws Exception;
    }

    final Program program;

    Feature(Program program) {
        this.program = program;
    }
}
