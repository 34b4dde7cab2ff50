package io.akkord;

import io.akkord.api.AkkordException;
import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.instance.NamedInstances;
import io.akkord.execution.loop.LoopProcess;
import io.akkord.execution.sweep.CapturedCopies;
import io.akkord.execution.sweep.Subject;
import io.akkord.execution.sweep.WorldParts;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The fake world of one run of a {@link Sweep}, with the code that uses it. */
final class SweptWorld<W> implements Subject {
    private final Map<Part, Sweep.Program<W>> parts;
    private final NamedInstances instances;
    private final W world;
    private final Map<String, Object> registered;
    private final CapturedCopies copies;

    SweptWorld(Callable<W> worlds, Map<Part, Sweep.Program<W>> parts, NamedInstances instances) {
        this.instances = instances;
        this.parts = parts;
        try {
            this.world = Objects.requireNonNull(worlds.call(), "it is null");
        } catch (Exception e) {
            throw new AkkordException("the world cannot be created: " + e, e);
        }
        this.registered = WorldParts.of(world);
        this.copies = new CapturedCopies(world);
        instances.refuseCopies(copies::objectionTo);
        forgetInstances();
    }

    @Override
    public void run(Part part, InlineCluster cluster, LoopProcess process) throws Exception {
        Sweep.Program<W> code = parts.get(part);
        if (code == null) {
            throw new AssertionError("this run needs the code that withDeploy or withReader gives a sweep");
        }
        code.run(new TestSession(cluster, process, instances), world);
    }

    @Override
    public void forgetInstances() {
        instances.clear();
        registered.forEach(instances::add);
    }

    @Override
    public Optional<String> copyProblem() {
        return copies.problem();
    }

    @Override
    public void close() {
        try {
            if (world instanceof AutoCloseable resource) {
                resource.close();
            }
        } catch (Exception e) {
            throw new AkkordException("the world cannot be closed: " + e, e);
        }
    }
}
