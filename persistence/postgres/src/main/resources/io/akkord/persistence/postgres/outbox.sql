-- The starts and signals that applications have committed in their own transactions. A row is deleted when the journal
-- has its request. A refused row stays until an operator retries or discards it with "akkord journal outbox".
CREATE TABLE IF NOT EXISTS ${schema}.outbox (
  id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  graph_key TEXT NOT NULL,
  is_signal BOOLEAN NOT NULL,
  request BYTEA NOT NULL,
  transaction_id BIGINT NOT NULL DEFAULT txid_current(),
  created TIMESTAMPTZ NOT NULL DEFAULT now(),
  due TIMESTAMPTZ NOT NULL DEFAULT '-infinity',
  tries INTEGER NOT NULL DEFAULT 0,
  refused BOOLEAN NOT NULL DEFAULT FALSE,
  problem TEXT NOT NULL DEFAULT ''
);

CREATE INDEX IF NOT EXISTS outbox_graph_idx ON ${schema}.outbox (graph_key, is_signal, id) WHERE NOT refused;

CREATE INDEX IF NOT EXISTS outbox_due_idx ON ${schema}.outbox (due, id) WHERE NOT refused;
