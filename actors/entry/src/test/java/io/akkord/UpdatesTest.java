package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.Update;
import io.akkord.api.Workflow;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class UpdatesTest extends OnVirtualCluster {

    record Deposit(int cents) {}

    record Receipt(int balance, UUID number) {}

    @Workflow("updated-account")
    static List<Receipt> account() {
        List<Receipt> receipts = new ArrayList<>();
        for (int balance = 0; ; ) {
            Update<Deposit> deposit = inside(Update.awaiting("deposit", Deposit.class));
            if (deposit.request().cents() < 0) {
                deposit.reject("the amount is negative");
                deposit.answer("ignored");
                continue;
            }
            if (deposit.request().cents() == 0) {
                return receipts;
            }
            balance += deposit.request().cents();
            receipts.add(new Receipt(balance, Session.current().randomUUID()));
            deposit.answer(receipts.get(receipts.size() - 1));
        }
    }

    private Receipt deposit(int cents, String id) {
        return Results.await(akkord.update("workflow", "deposit", new Deposit(cents), Receipt.class, id));
    }

    @Test
    void eachUpdateIsCarriedOutOnceAndItsAnswerIsWhatTheWorkflowRemembers() {
        GraphHandle<List<Receipt>> account = workflow(UpdatesTest::account);
        List<Receipt> answers = new ArrayList<>();
        for (int n = 1; n <= 120; n++) {
            answers.add(deposit(1, "d" + n));
            if (n % 50 == 0) {
                restart(false);
            }
        }

        assertThat(deposit(1, "d7")).isEqualTo(answers.get(6));
        assertThatThrownBy(() -> deposit(-1, "negative"))
                .isInstanceOf(GraphRejectedException.class)
                .hasMessageContaining("the amount is negative");
        assertThatThrownBy(() -> deposit(0, "close")).hasMessageContaining("ended without an answer");
        assertThat(account.await()).isEqualTo(answers).hasSize(120);
        assertThat(deposit(1, "d120")).isEqualTo(answers.get(119));
    }

    @Test
    void anUpdateOfAnotherTypeNeverReachesTheWorkflow() {
        workflow(UpdatesTest::account);
        pass(1);
        assertThatThrownBy(() -> akkord.update("workflow", "deposit", "ten", Receipt.class))
                .hasMessageContaining("Update<java.lang.String>");

        assertThat(deposit(5, "first").balance()).isEqualTo(5);
    }

    @Test
    void aWorkflowUpdatesAnotherOneOnceThroughItsReplays() {
        workflow(UpdatesTest::account);
        GraphHandle<Integer> payer = akkord.submit(
                "payer",
                Task.call(() -> {
                            Receipt receipt = Results.await(
                                    Session.current().update("workflow", "deposit", new Deposit(5), Receipt.class));
                            inside(after(600));
                            return receipt.balance();
                        })
                        .impure());
        restart(false);

        assertThat(payer.await()).isEqualTo(5);
        assertThat(deposit(1, "last").balance()).isEqualTo(6);
    }
}
