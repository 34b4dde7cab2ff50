package io.akkord.spring;

import io.akkord.execution.instance.InstanceUnavailableException;
import io.akkord.execution.instance.ProgramInstances;
import io.akkord.execution.instance.TaskGate;
import io.akkord.execution.value.Immutability;
import java.io.File;
import java.net.URL;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.HierarchicalBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * The singleton beans of a context as instances, under their bean names. Beans are noted while they are created, so that looking one
 * up takes none of the context's locks. Immutable values and configuration properties are left out: they travel as values.
 */
final class SpringBeans implements ProgramInstances, BeanPostProcessor {
    private record Known(Object object, String name) {}

    private final ConfigurableListableBeanFactory factory;
    private final TaskGate gate = TaskGate.starting();

    /** By class, so that an ordinary value costs one look-up. Proxies and their targets are both here. */
    private final Map<Class<?>, List<Known>> known = new ConcurrentHashMap<>();

    SpringBeans(ConfigurableListableBeanFactory factory) {
        this.factory = factory;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        return postProcessAfterInitialization(bean, name);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (factory.containsBeanDefinition(name)
                && factory.getMergedBeanDefinition(name).isSingleton()) {
            // A factory is initialised before it is registered, and its product afterwards.
            Object registered = factory.containsSingleton(name) ? factory.getSingleton(name) : null;
            if (!(registered instanceof FactoryBean<?> maker) || maker.isSingleton()) {
                note(bean, name);
            }
        }
        return bean;
    }

    /** Notes the singletons that no post-processor has seen: those that were registered by hand, and those of parent contexts. */
    @SuppressWarnings("ReferenceEquality")
    void noteExisting() {
        for (BeanFactory each = factory;
                each instanceof ConfigurableListableBeanFactory level;
                each = level.getParentBeanFactory()) {
            for (String name : level.getSingletonNames()) {
                Object bean = level.getSingleton(name);
                if (bean != null && owner(name) == level) {
                    note(bean, name);
                }
            }
        }
    }

    /** The nearest context that defines the name. */
    private @Nullable BeanFactory owner(String name) {
        BeanFactory each = factory;
        while (each instanceof HierarchicalBeanFactory level && !level.containsLocalBean(name)) {
            each = level.getParentBeanFactory();
        }
        return each;
    }

    private void note(Object bean, String name) {
        if (!(bean instanceof FactoryBean<?>) && nameOfExactly(bean) == null && !isValue(bean, name)) {
            known.computeIfAbsent(bean.getClass(), type -> new CopyOnWriteArrayList<>())
                    .add(new Known(bean, name));
        }
    }

    private boolean isValue(Object bean, String name) {
        return AnnotatedElementUtils.hasAnnotation(bean.getClass(), ConfigurationProperties.class)
                || (factory.containsBeanDefinition(name)
                        && factory.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
                        && definition.getResolvedFactoryMethod() != null
                        && AnnotatedElementUtils.hasAnnotation(
                                definition.getResolvedFactoryMethod(), ConfigurationProperties.class)
                        && !(bean instanceof AutoCloseable))
                || isImmutable(bean)
                || isConstantOfJdk(bean);
    }

    /** Programs pass such objects as values without knowing that they are beans too, as {@code System.getenv()} is. */
    private static boolean isConstantOfJdk(Object bean) {
        return bean.getClass()
                        .getName()
                        .matches(
                                "java\\.util\\.(Collections\\$(Empty|Singleton|Unmodifiable|Reverse).*|Arrays\\$.*|Properties)")
                || Stream.of(
                                Path.class,
                                File.class,
                                Charset.class,
                                Currency.class,
                                Pattern.class,
                                TimeZone.class,
                                URL.class)
                        .anyMatch(type -> type.isInstance(bean));
    }

    /** A record whose components cannot be read is no value. */
    private static boolean isImmutable(Object bean) {
        try {
            return Immutability.of(bean);
        } catch (RuntimeException unreadable) {
            return false;
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private @Nullable String nameOfExactly(Object object) {
        for (Known each : known.getOrDefault(object.getClass(), List.of())) {
            if (each.object() == object) {
                return each.name();
            }
        }
        return null;
    }

    /** A proxy that is no bean itself, such as that of a {@code @Lazy} injection point, has the name of what it stands for. */
    @Override
    public @Nullable String nameOf(Object object) {
        String name = nameOfExactly(object);
        if (name != null || !(object instanceof Advised proxy)) {
            return name;
        }
        Object inner = targetOf(proxy);
        return inner == null ? null : nameOf(inner);
    }

    private static @Nullable Object targetOf(Advised proxy) {
        try {
            return proxy.getTargetSource().getTarget();
        } catch (Exception e) {
            throw new InstanceUnavailableException("the bean behind a proxy cannot be created: " + e, e);
        }
    }

    @Override
    public boolean has(String name) {
        return factory.containsBean(name);
    }

    /** A bean behind a proxy of its interfaces is known by the class of its target, too. */
    @Override
    public List<String> namesOf(Class<?> type) {
        return Stream.concat(
                        Arrays.stream(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(factory, type, false, false)),
                        known.entrySet().stream()
                                .filter(each -> type.isAssignableFrom(each.getKey()))
                                .flatMap(each -> each.getValue().stream())
                                .map(Known::name))
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public Object get(String name) {
        if (!gate.isOpen() && !isComplete(name)) {
            throw new InstanceUnavailableException(
                    "the bean \"" + name
                            + "\" is not initialized yet, or has already been destroyed. A bean must not wait"
                            + " for one of its own methods as a task while it is being initialized",
                    null);
        }
        try {
            return factory.getBean(name);
        } catch (BeansException e) {
            throw new InstanceUnavailableException("the bean \"" + name + "\" cannot be created: " + e.getMessage(), e);
        }
    }

    private boolean isComplete(String name) {
        return owner(name) instanceof SingletonBeanRegistry registry && registry.containsSingleton(name);
    }

    @Override
    public Object target(Object instance) {
        Object inner = instance instanceof Advised proxy ? targetOf(proxy) : null;
        return inner == null ? instance : target(inner);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean isBehindProxy(Object object) {
        String name = object instanceof Advised ? null : nameOfExactly(object);
        return name != null && isComplete(name) && factory.getBean(name) != object;
    }

    @Override
    public TaskGate gate() {
        return gate;
    }
}
