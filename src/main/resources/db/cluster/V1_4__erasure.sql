-- The log of erased hooks and removed quarantine entries. Every node copies it.
CREATE TABLE hw_tombstone (
  -- Drawn under a lock, so numbers commit in order.
  number bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  -- Tells a node whether a number still means the row that it read.
  token uuid NOT NULL DEFAULT gen_random_uuid(),
  created_at bigint NOT NULL,
  -- Uploaded by a node after the database lost it.
  restored boolean NOT NULL,
  -- What was deleted: the tombstone's key in a node's store.
  subject bytea NOT NULL,
  UNIQUE (subject, created_at)
) WITH (vacuum_truncate = false);
CREATE INDEX hw_tombstone_by_age ON hw_tombstone (created_at);

-- Tombstones last 30 days, and expire at midnight UTC.
CREATE OR REPLACE FUNCTION hw_tombstone_horizon() RETURNS bigint LANGUAGE sql STABLE
  AS $$ SELECT (hw_now() / 86400000 - 30) * 86400000 $$;

-- A new database may replace one whose tombstones have expired.
UPDATE hw_cluster SET tombstones_since = hw_tombstone_horizon();
