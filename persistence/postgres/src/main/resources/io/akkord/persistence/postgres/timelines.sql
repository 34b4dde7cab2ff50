-- One row names the time since the database last may have lost commits. The table must stay unlogged, so that a crash or a
-- promotion empties it. The row is void in another server process, and after a restore has written it again.
CREATE UNLOGGED TABLE IF NOT EXISTS ${schema}.journal_timeline AS
SELECT TRUE AS single, 0::BIGINT AS id, pg_postmaster_start_time() AS server_start, txid_current() AS written_by;

CREATE UNIQUE INDEX IF NOT EXISTS journal_timeline_single_idx ON ${schema}.journal_timeline (single);
