-- Stored sources, catch URLs, tenant limits, pauses, claim signing keys and the audit log.

-- The last change of a topic that a member has applied durably.
CREATE TABLE hw_confirmation (
  topic text NOT NULL,
  member integer NOT NULL,
  number bigint NOT NULL,
  PRIMARY KEY (topic, member)
);

-- Every writer of hw_state locks this row, so change numbers commit in order. They follow the
-- clock, so that a restored or emptied database does not give out a revision again.
CREATE TABLE hw_state_head (
  singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton),
  change bigint NOT NULL DEFAULT 0
);

CREATE TABLE hw_state (
  -- tenant/source, a tenant, or empty.
  scope text COLLATE "C" NOT NULL,
  kind text COLLATE "C" NOT NULL,
  name text COLLATE "C" NOT NULL,
  -- Nodes download in this order.
  change bigint NOT NULL UNIQUE,
  -- The version of the last deletion. Of two rows the greater (generation, version) wins.
  generation bigint NOT NULL,
  version bigint NOT NULL,
  -- The ETag, or the id of a catch URL.
  revision bigint NOT NULL,
  -- The name of the node that wrote the row.
  node text NOT NULL,
  -- Encrypted; null in a tombstone.
  value bytea,
  PRIMARY KEY (scope, kind, name)
);

CREATE TABLE hw_state_reader (
  member uuid PRIMARY KEY,
  -- Replaced whenever the member reads or writes a change. Another value shows a lost commit.
  token uuid NOT NULL,
  -- These take precedence over stored sources at that member.
  configured_sources text[] NOT NULL
);

CREATE TABLE hw_audit (
  -- The entry's time multiplied by 1000, plus a counter.
  id bigint PRIMARY KEY,
  -- Makes a repeated upload harmless.
  digest uuid NOT NULL UNIQUE,
  -- -1 for an entry from a version without quotas.
  pool integer NOT NULL,
  caller bigint NOT NULL,
  node text NOT NULL,
  -- As in a node's store.
  entry bytea NOT NULL
);
CREATE INDEX hw_audit_by_caller ON hw_audit (pool, caller, id);

CREATE TABLE hw_audit_count (
  pool integer NOT NULL,
  caller bigint NOT NULL,
  entries integer NOT NULL,
  oldest bigint,
  PRIMARY KEY (pool, caller)
);
CREATE INDEX hw_audit_count_by_size ON hw_audit_count (pool, entries DESC, oldest);

-- The last entry that a member uploaded, by its number in that member's store.
CREATE TABLE hw_audit_upload (
  member uuid PRIMARY KEY,
  number bigint NOT NULL,
  at bigint NOT NULL
);
