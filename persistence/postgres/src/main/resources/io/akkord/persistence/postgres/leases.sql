-- The one cluster that may use this journal. The foreign key below keeps its id from changing while a lease is held.
CREATE TABLE IF NOT EXISTS ${schema}.current_cluster (
  only_row BOOLEAN PRIMARY KEY DEFAULT TRUE CHECK (only_row),
  id TEXT NOT NULL UNIQUE
);

-- Each coordinator renews one row. A row without a cluster belongs to a coordinator that waits to be admitted.
-- The constraint admits no node of an earlier release, not even one that was already running.
CREATE TABLE IF NOT EXISTS ${schema}.coordinator_lease (
  holder TEXT PRIMARY KEY,
  address TEXT NOT NULL,
  process TEXT NOT NULL,
  lease_millis BIGINT NOT NULL,
  renewal BIGINT NOT NULL,
  is_member BOOLEAN NOT NULL,
  unreachable TEXT[] NOT NULL,
  renewed_at TIMESTAMPTZ NOT NULL,
  cluster TEXT REFERENCES ${schema}.current_cluster (id),
  admitted_at TIMESTAMPTZ,
  CONSTRAINT ${fence}
);
