-- Requests that failed verification. Every node keeps a copy of each.
CREATE TABLE hw_quarantine (
  id uuid PRIMARY KEY,
  -- Drawn under the tombstone log's lock, so seqs commit in order.
  seq bigint GENERATED ALWAYS AS IDENTITY UNIQUE,
  received_at bigint NOT NULL,
  bytes bigint NOT NULL,
  -- The hook it became or duplicates. The entry stays, hidden, until a node has fsynced that hook.
  released_as uuid,
  tenant text COLLATE "C" NOT NULL,
  source text COLLATE "C" NOT NULL,
  reason text NOT NULL,
  content bytea NOT NULL
) WITH (vacuum_truncate = false, toast.vacuum_truncate = false);
CREATE INDEX hw_quarantine_by_source ON hw_quarantine (tenant, source, seq);
CREATE INDEX hw_quarantine_released ON hw_quarantine (seq) WHERE released_as IS NOT NULL;

CREATE TABLE hw_quarantine_mirror (
  member uuid PRIMARY KEY,
  -- Counts the member's transactions, so that it notices a lost one.
  version bigint NOT NULL,
  -- The member has fsynced all entries up to here.
  copied_seq bigint NOT NULL DEFAULT 0
) WITH (fillfactor = 10, vacuum_truncate = false);
