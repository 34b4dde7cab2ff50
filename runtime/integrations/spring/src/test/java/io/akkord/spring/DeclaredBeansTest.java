package io.akkord.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.LocalOptions;
import io.akkord.WorkflowReplayer;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.tools.ToolProvider;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Declared workflows and steps in beans, behind proxies and through a deploy that renames their classes and beans. */
@Timeout(120)
public class DeclaredBeansTest {

    private static final String SOURCE = """
            import io.akkord.api.*; import io.akkord.spring.DeclaredBeansTest.*;
            public class NAME {
              private final Session akkord; private final Mailer mailer;
              public NAME(Session akkord, Mailer mailer) { this.akkord = akkord; this.mailer = mailer; }
              @Step("bean-pack") public String pack(String item) { return mailer.mail("packed " + item); }
              @Workflow("bean-order") public String order(String item) {
                akkord.compute(Task.call(this::pack, item));
                akkord.compute(Task.call(mailer::mail, "confirmed"));
                akkord.compute(Task.awaiting("go", Boolean.class));
                return akkord.compute(Task.call(this::pack, "gift")) + " by NAME";
              }
            }""";

    private static final List<String> SENT = new CopyOnWriteArrayList<>();
    private static final List<String> ADVISED = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    public interface Mailer {
        @Step("bean-mail")
        String mail(String text);

        default String hidden() {
            return "";
        }
    }

    static class Post implements Mailer {
        @Override
        @Step("bean-mail")
        public String mail(String text) {
            SENT.add(text);
            return text;
        }

        @Override
        @Step("bean-hidden")
        public String hidden() {
            return "";
        }
    }

    abstract static class Courier {
        @Step("bean-deliver")
        String deliver() {
            return name();
        }

        abstract String name();
    }

    static class Bike extends Courier {
        @Override
        String deliver() {
            return super.deliver();
        }

        @Override
        String name() {
            return "bike";
        }
    }

    static class Van extends Courier {
        @Override
        String name() {
            return "van";
        }
    }

    private AnnotationConfigApplicationContext start(String mode, Consumer<AnnotationConfigApplicationContext> beans) {
        var spring = Contexts.of(Map.of(
                "akkord.mode",
                mode,
                "akkord.directory",
                directory.resolve("data").toString()));
        spring.registerBean("transaction", MethodInterceptor.class, () -> call -> {
            ADVISED.add(call.getMethod().getName());
            return call.proceed();
        });
        spring.registerBean(
                "wrapping", BeanStepsTest.Transactions.class, () -> new BeanStepsTest.Transactions("post", false));
        spring.registerBean(
                "subclassing", BeanStepsTest.Transactions.class, () -> new BeanStepsTest.Transactions("*Shop", true));
        spring.registerBean("post", Post.class, Post::new);
        beans.accept(spring);
        spring.refresh();
        return spring;
    }

    /** Runs an application whose workflow is in a class and a bean of this name. */
    private void run(String name, String mode, Consumer<AnnotationConfigApplicationContext> steps) throws Exception {
        Path folder = Files.createDirectories(directory.resolve(name));
        Path source = Files.writeString(folder.resolve(name + ".java"), SOURCE.replace("NAME", name));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                System.getProperty("java.class.path"),
                                source.toString()))
                .isZero();
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader version =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}, before)) {
            Thread.currentThread().setContextClassLoader(version);
            Class<?> shop = version.loadClass(name);
            try (var spring = start(mode, context -> {
                context.setClassLoader(version);
                context.registerBean("the" + name, shop);
            })) {
                steps.accept(spring);
            }
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    @Test
    void aWorkflowGoesOnInARenamedBeanAsTheReplayCheckSays() throws Exception {
        run("OldShop", "local", spring -> {
            CompletableFuture<GraphStatus> waiting = new CompletableFuture<>();
            spring.getBean(Session.class)
                    .submit("order", Task.workflow("bean-order", "tea"))
                    .onProgress(status -> {
                        if (status.state().isFinal()
                                || status.message().orElse("").contains("\"go\"")) {
                            waiting.complete(status);
                        }
                    });
            assertThat(waiting.join().message().orElse("")).contains("\"go\"");
        });
        LocalOptions journal = LocalOptions.DEFAULT.withDirectory(directory.resolve("data"));

        run(
                "NewShop",
                "inline",
                spring -> assertThat(SpringWorkflows.replayer(spring).replayJournal(journal))
                        .isEqualTo(new WorkflowReplayer.Report(1, List.of())));
        ADVISED.clear();
        run("NewShop", "local", spring -> {
            Session akkord = spring.getBean(Session.class);
            akkord.signal("order", "go", true);
            assertThat(akkord.attach("order", String.class).await()).isEqualTo("packed gift by NewShop");
        });

        assertThat(SENT).containsExactly("packed tea", "confirmed", "packed gift");
        assertThat(ADVISED).contains("order", "pack", "mail");
    }

    @Test
    void eachOfTwoBeansRunsTheStepThatTheyInherit() {
        try (var spring = start("inline", context -> context.register(Bike.class, Van.class))) {
            Bike bike = spring.getBean(Bike.class);
            Van van = spring.getBean(Van.class);

            assertThat(spring.getBean(Session.class)
                            .compute(List.of(Task.call(bike::deliver), Task.call(van::deliver))))
                    .containsExactly("bike", "van");
        }
    }

    @Test
    void aStepThatItsInterfaceDoesNotDeclareIsRefused() {
        try (var spring = start("inline", context -> {})) {
            Mailer mailer = spring.getBean(Mailer.class);

            assertThatThrownBy(() -> spring.getBean(Session.class).compute(Task.call(mailer::hidden)))
                    .hasMessageContaining("put the annotation on the method of that type");
        }
    }
}
