-- Retention works from a queue of outcomes, so it never reads hooks that still wait.

-- One row per finished delivery, until a node groups them into batches.
CREATE TABLE hw_finished (
  number bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  hook_id uuid NOT NULL,
  finished_at bigint NOT NULL,
  bytes integer NOT NULL
);

CREATE TABLE hw_retention_batch (
  -- The latest of its outcomes.
  finished_at bigint NOT NULL,
  number bigint GENERATED ALWAYS AS IDENTITY,
  bytes bigint NOT NULL,
  hook_ids uuid[] NOT NULL,
  PRIMARY KEY (finished_at, number)
);

-- The total of all batches.
CREATE TABLE hw_retention (
  singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton),
  bytes bigint NOT NULL DEFAULT 0
);
INSERT INTO hw_retention DEFAULT VALUES;

CREATE OR REPLACE FUNCTION hw_queue_finished_delivery() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO hw_finished (hook_id, finished_at, bytes)
  VALUES (NEW.hook_id, NEW.due, CASE NEW.sink WHEN '@archive' THEN 0 ELSE NEW.body_bytes END);
  RETURN NULL;
END $$;

CREATE TRIGGER finished AFTER UPDATE OF state ON hw_delivery FOR EACH ROW
  WHEN (OLD.state < 2 AND NEW.state >= 2) EXECUTE FUNCTION hw_queue_finished_delivery();
CREATE TRIGGER uploaded_finished AFTER INSERT ON hw_delivery FOR EACH ROW
  WHEN (NEW.state >= 2) EXECUTE FUNCTION hw_queue_finished_delivery();

CREATE OR REPLACE FUNCTION hw_queue_hook() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO hw_finished (hook_id, finished_at, bytes)
  VALUES (NEW.id, NEW.received_at, NEW.body_bytes);
  RETURN NULL;
END $$;

-- A hook that matched no sink never has a delivery.
CREATE TRIGGER without_deliveries AFTER INSERT ON hw_hook FOR EACH ROW
  WHEN (cardinality(NEW.sinks) = 0)
  EXECUTE FUNCTION hw_queue_hook();

-- Truncating a table's empty end takes an exclusive lock, which would stall intake.
-- Queues are vacuumed by their number of dead rows, large tables at 2 % instead of 20 %.
DO $$
DECLARE
  name text;
BEGIN
  FOREACH name IN ARRAY ARRAY['hw_cluster', 'hw_member', 'hw_journal', 'hw_notice', 'hw_lease',
    'hw_finished', 'hw_retention']
  LOOP
    EXECUTE format('ALTER TABLE %I SET (vacuum_truncate = false, toast.vacuum_truncate = false,
      autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 500,
      autovacuum_vacuum_cost_delay = 0)', name);
  END LOOP;
  -- Claims read the start of an index, so its dead entries must go at every vacuum.
  FOREACH name IN ARRAY ARRAY['hw_hook', 'hw_delivery', 'hw_dedupe_key', 'hw_retention_batch']
  LOOP
    EXECUTE format('ALTER TABLE %I SET (vacuum_truncate = false, toast.vacuum_truncate = false,
      vacuum_index_cleanup = on, autovacuum_vacuum_scale_factor = 0.02,
      autovacuum_vacuum_cost_limit = 2000)', name);
  END LOOP;
END $$;
