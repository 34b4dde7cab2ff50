-- The files of the checkpoint store that the database holds: results, states of entities and sent code. A folder is the
-- key of a graph, unless it begins with a dot. An empty content refers to a larger file in the directory or bucket.
CREATE TABLE IF NOT EXISTS ${schema}.stored_file (
  folder TEXT COLLATE "C" NOT NULL,
  name TEXT COLLATE "C" NOT NULL,
  written TIMESTAMPTZ NOT NULL DEFAULT now(),
  content BYTEA NOT NULL,
  PRIMARY KEY (folder, name)
);

-- Without compression, a part of a file can be read without the rest.
ALTER TABLE ${schema}.stored_file ALTER COLUMN content SET STORAGE EXTERNAL;
