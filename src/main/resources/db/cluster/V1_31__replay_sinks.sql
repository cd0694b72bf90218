-- What a replay knows about each of its sinks. Columns, so that any release deletes them with the job.

ALTER TABLE hw_replay
  -- Each sink's position, as in a node's store. Null if the job's cursor holds for all.
  ADD COLUMN progress bytea,
  -- By sink name, the dead letters since the last success there.
  ADD COLUMN sink_dead_in_a_row jsonb NOT NULL DEFAULT '{}';

ALTER TABLE hw_replay_outcome ADD COLUMN sink text NOT NULL DEFAULT '';

CREATE OR REPLACE FUNCTION hw_record_replay_outcome() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO hw_replay_outcome (replay, delivered, sink)
  VALUES (NEW.replay, NEW.state = 3, split_part(NEW.sink, '/', 3));
  RETURN NULL;
END $$;
