package io.akkord.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Lazy;

/** Methods of beans as operations. One context with a journal serves all tests that do not restart it. */
@Timeout(120)
class BeanStepsTest {
    private static final ThreadLocal<Boolean> ADVISED = ThreadLocal.withInitial(() -> false);

    private static AnnotationConfigApplicationContext spring;
    private static Session akkord;

    public interface Account {
        String book(String item);
    }

    static class Ledger implements Account {
        final List<String> entries = new CopyOnWriteArrayList<>();
        private final String name;

        Ledger(String name) {
            this.name = name;
        }

        @Override
        public String book(String item) {
            entries.add(item);
            return name + (ADVISED.get() ? " booked in a transaction " : " booked ") + item;
        }

        Task<String> byReference() {
            return Task.call(this::book, "tea");
        }

        Task<String> byLambda() {
            return Task.call(() -> "lambda of " + name);
        }

        Task<String> byPrivateMethod() {
            return Task.call(this::secret);
        }

        Task<String> byCapturedTarget() {
            Ledger self = this;
            return Task.call(() -> self.name);
        }

        private String secret() {
            return "secret of " + name;
        }
    }

    @ConfigurationProperties("shop")
    static class Prices {
        int tea = 7;
    }

    record Holder(Ledger ledger) {}

    record Lazily(@Lazy @Qualifier("late") Account ledger) {}

    record Checkout(Session akkord, @Qualifier("euros") Ledger ledger) {
        /** The number of children that two tries have started. */
        int retried() {
            akkord.submit(
                            "child-" + akkord.randomUUID(),
                            Task.call(ledger::book, "child").effect())
                    .await();
            if (!ledger.entries.contains("tried")) {
                ledger.entries.add("tried");
                throw new IllegalStateException("the first try fails");
            }
            return Collections.frequency(ledger.entries, "child");
        }

        String order(String item) {
            return akkord.compute(Task.call(ledger::book, item).effect()) + " at " + akkord.now();
        }
    }

    /** Does what Spring does for {@code @Transactional}. */
    static class Transactions extends BeanNameAutoProxyCreator {
        Transactions(String bean, boolean subclass) {
            setBeanNames(bean);
            setProxyTargetClass(subclass);

            setInterceptorNames("transaction");
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) {
        spring = Contexts.of(Map.of("akkord.directory", directory.toString()));
        spring.registerBean("transaction", MethodInterceptor.class, () -> call -> {
            ADVISED.set(true);
            try {
                return call.proceed();
            } finally {
                ADVISED.set(false);
            }
        });
        spring.registerBean("subclassing", Transactions.class, () -> new Transactions("subclassed", true));
        spring.registerBean("wrapping", Transactions.class, () -> new Transactions("wrapped", false));
        for (String name : List.of("euros", "dollars", "subclassed", "wrapped")) {
            spring.registerBean(name, Ledger.class, () -> new Ledger(name));
        }
        spring.registerBean("late", Ledger.class, () -> new Ledger("late"), bean -> bean.setLazyInit(true));
        spring.registerBean("fresh", Ledger.class, () -> new Ledger("fresh"), bean -> bean.setScope("prototype"));
        spring.registerBean("made", FactoryBean.class, () -> new FactoryBean<Ledger>() {
            @Override
            public Ledger getObject() {
                return new Ledger("made");
            }

            @Override
            public Class<?> getObjectType() {
                return Ledger.class;
            }
        });
        spring.getBeanFactory().registerSingleton("counter", new AtomicInteger());
        spring.register(Prices.class, Lazily.class, Checkout.class);
        spring.refresh();
        akkord = spring.getBean(Session.class);
    }

    @AfterAll
    static void stop() {
        spring.close();
    }

    private static Ledger ledger(String name) {
        return spring.getBean(name, Ledger.class);
    }

    private static String book(Account account) {
        return akkord.compute(Task.call(account::book, "tea").effect());
    }

    @Test
    void twoBeansOfOneClassAreToldApartAndAreCalledThemselves() {
        Ledger euros = ledger("euros");
        Ledger dollars = ledger("dollars");

        assertThat(akkord.compute(List.of(Task.call(euros::book, "jam"), Task.call(dollars::book, "jam"))))
                .containsExactly("euros booked jam", "dollars booked jam");
        assertThat(dollars.entries).containsExactly("jam");
    }

    @Test
    void aMethodIsCalledThroughItsProxyAlsoIfTheBeanNamesItByThis() {
        assertThat(book(ledger("subclassed"))).isEqualTo("subclassed booked in a transaction tea");
        assertThat(book(spring.getBean("wrapped", Account.class))).isEqualTo("wrapped booked in a transaction tea");
        assertThat(akkord.compute(ledger("subclassed").byReference()))
                .isEqualTo("subclassed booked in a transaction tea");
    }

    @Test
    void lambdasAndPrivateMethodsSeeTheFieldsBehindAProxyAndWarnThatTheyBypassIt() {
        Logger log = (Logger) LoggerFactory.getLogger("io.akkord.execution");
        ListAppender<ILoggingEvent> said = new ListAppender<>();
        said.start();
        log.addAppender(said);

        assertThat(akkord.compute(ledger("euros").byLambda())).isEqualTo("lambda of euros");
        assertThat(akkord.compute(ledger("subclassed").byLambda())).isEqualTo("lambda of subclassed");
        assertThat(akkord.compute(ledger("subclassed").byPrivateMethod())).isEqualTo("secret of subclassed");

        log.detachAppender(said);
        assertThat(said.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .filteredOn(text -> text.contains("@Transactional"))
                .satisfiesExactly(
                        lambda -> assertThat(lambda).contains("\"subclassed\"", "a lambda that uses `this`"),
                        method -> assertThat(method).contains("secret", "a private or final method"));
    }

    @Test
    void aCallThatWouldBypassAProxyOrReadItsEmptyFieldsIsRefused() {
        Ledger behindInterface = (Ledger) AopProxyUtils.getSingletonTarget(spring.getBean("wrapped"));

        assertThatThrownBy(() -> akkord.compute(behindInterface.byReference()))
                .hasMessageContaining("refer to the method through an interface");
        assertThatThrownBy(() -> akkord.compute(ledger("subclassed").byCapturedTarget()))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContaining("behind the proxy of the bean \"subclassed\"");
    }

    @Test
    void lazyBeansProductsOfFactoriesAndRegisteredSingletonsAreBeansToo() {
        AtomicInteger counter = spring.getBean(AtomicInteger.class);

        assertThat(book(spring.getBean(Lazily.class).ledger())).isEqualTo("late booked tea");
        assertThat(book(ledger("made"))).isEqualTo("made booked tea");
        akkord.compute(Task.call(counter::incrementAndGet).effect());
        assertThat(counter).hasValue(1);
    }

    @Test
    void aPrototypeIsRefused() {
        assertThatThrownBy(() -> book(ledger("fresh"))).hasMessageContaining("a singleton bean");
    }

    @Test
    void aBeanIsNeverCopiedButConfigurationPropertiesAreValues() {
        Ledger euros = ledger("euros");

        assertThatThrownBy(() -> akkord.compute(Task.call(Ledger::book, euros, "tea")))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContaining("\"euros\", and a task would work on a copy");
        assertThatThrownBy(() -> akkord.compute(Task.call(List::size, List.of(new Holder(euros)))))
                .hasMessageContaining("\"euros\", and a task would work on a copy");
        assertThat(akkord.compute(Task.call((Prices prices) -> "at " + prices.tea, spring.getBean(Prices.class))))
                .isEqualTo("at 7");
        assertThat(akkord.<Integer>compute(Task.call(Map::size, System.getenv())))
                .isEqualTo(System.getenv().size());
    }

    @Test
    void theInjectedSessionIsThatOfTheTaskWithinAWorkflow() {
        Checkout checkout = spring.getBean(Checkout.class);

        assertThat(akkord.compute(Task.call(checkout::order, "oil").impure())).startsWith("euros booked oil at ");
        assertThat(akkord.compute(Task.call(checkout::retried).impure().withRetry(RetryPolicy.tries(2))))
                .isEqualTo(1);
    }
}
