-- Dead letters and replay jobs.

-- Queries repeat "state + 0" to get these indexes. With statistics from before a backlog,
-- the planner would otherwise scan all of hw_delivery_open.
CREATE INDEX hw_delivery_dead ON hw_delivery (sink, due, seq) WHERE state + 0 = 1;
CREATE INDEX hw_delivery_replayed ON hw_delivery (replay) WHERE state + 0 = 0 AND replay IS NOT NULL;

CREATE TABLE hw_replay (
  id uuid PRIMARY KEY,
  tenant text COLLATE "C" NOT NULL,
  source text COLLATE "C" NOT NULL,
  -- The idempotency key. Not unique: two stores that join may have used the same one.
  key text COLLATE "C" NOT NULL,
  -- 1 running, 2 paused, 3 done, 4 cancelled.
  state smallint NOT NULL,
  -- The member that advances it, or 0.
  runner integer NOT NULL DEFAULT 0,
  delivered bigint NOT NULL DEFAULT 0,
  dead bigint NOT NULL DEFAULT 0,
  dead_in_a_row bigint NOT NULL DEFAULT 0,
  -- As in a node's store, with cluster-wide seqs.
  job bytea NOT NULL
) WITH (fillfactor = 50);
CREATE INDEX hw_replay_by_state ON hw_replay (state, id);

-- Keeps nodes from uploading their copy of a deleted job.
CREATE TABLE hw_replay_tombstone (
  id uuid PRIMARY KEY,
  deleted_at bigint NOT NULL DEFAULT hw_now()
);
CREATE INDEX hw_replay_tombstone_by_age ON hw_replay_tombstone (deleted_at);

-- The hooks that an unfinished archive replay has handled. Several locations can hold the same one.
CREATE TABLE hw_replay_hook (
  replay uuid NOT NULL,
  hook_id uuid NOT NULL,
  PRIMARY KEY (replay, hook_id)
);

-- Outcomes not yet added to their job. Appending them never waits for the job's row lock.
CREATE TABLE hw_replay_outcome (
  number bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  replay uuid NOT NULL,
  delivered boolean NOT NULL
);

CREATE OR REPLACE FUNCTION hw_record_replay_outcome() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO hw_replay_outcome (replay, delivered) VALUES (NEW.replay, NEW.state = 3);
  RETURN NULL;
END $$;

CREATE TRIGGER replayed_delivery_ended AFTER UPDATE OF state ON hw_delivery FOR EACH ROW
  WHEN (NEW.replay IS NOT NULL AND OLD.state = 0 AND NEW.state <> 0)
  EXECUTE FUNCTION hw_record_replay_outcome();
