package io.akkord.execution.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import io.akkord.api.OperationRefusedException;
import io.akkord.core.graph.Conventions;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.layout.Classless;
import io.akkord.execution.value.type.UndecodableException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BackReferencesTest {

    private static final Conventions LENIENT = Conventions.LENIENT;

    private final ValueCodec codec =
            new ValueCodec(AllowList.everything(), getClass().getClassLoader()).forGraph(Conventions.DEFAULT);

    static final class Order {
        @JsonManagedReference
        Set<Line> lines = new HashSet<>();

        String name = "";
    }

    static final class Line {
        int number;

        @JsonBackReference
        Order order;

        @Override
        public boolean equals(Object other) {
            return other instanceof Line line && number == line.number && order == line.order;
        }

        @Override
        public int hashCode() {
            return Objects.hash(number, order == null ? null : order.name);
        }
    }

    static final class Folder {
        List<Folder> children = new ArrayList<>();
        Folder parent;

        @JsonBackReference
        Folder getParent() {
            return parent;
        }

        Folder add() {
            Folder child = new Folder();
            child.parent = this;
            children.add(child);
            return child;
        }
    }

    private static Order order() {
        Order order = new Order();
        order.name = "tea";
        for (int number = 0; number < 3; number++) {
            Line line = new Line();
            line.number = number;
            line.order = order;
            order.lines.add(line);
        }
        return order;
    }

    @Test
    void theElementsOfASetReferToTheCopyOfTheirOwner() {
        byte[] bytes = codec.encode(order());

        Order copy = (Order) codec.decode(bytes);

        assertThat(copy.lines).hasSize(3).allMatch(line -> line.order == copy && copy.lines.contains(line));
        assertThat(codec.encode(copy)).isEqualTo(bytes);
        assertThat(codec.decodeWithoutClasses(bytes)).isInstanceOf(Classless.class);
    }

    @Test
    void aPartThatIsSentAloneBringsItsOwner() {
        Line copy = (Line) codec.copy(order().lines.iterator().next());

        assertThat(copy.order.name).isEqualTo("tea");
        assertThat(copy.order.lines).hasSize(3).contains(copy);
    }

    @Test
    void eachLevelOfATreeRefersToTheOneAbove() {
        Folder root = new Folder();
        root.add().add();

        Folder copy = (Folder) codec.copy(root);

        Folder child = copy.children.get(0);
        assertThat(child.parent).isSameAs(copy);
        assertThat(child.children.get(0).parent).isSameAs(child);
    }

    @Test
    void olderGraphsRefuseABackReference() {
        Folder root = new Folder();
        root.add();

        assertThatThrownBy(() -> codec.forGraph(LENIENT).encode(root)).isInstanceOf(OperationRefusedException.class);
        assertThatThrownBy(() -> codec.forGraph(LENIENT).encode(order())).isInstanceOf(OperationRefusedException.class);
    }

    @Test
    void aBackReferenceWithoutAnOwnerIsDamage() {
        assertThatThrownBy(() -> codec.decode(new byte[] {Tags.BACK_REFERENCE, 0}))
                .isInstanceOf(UndecodableException.class);
    }
}
