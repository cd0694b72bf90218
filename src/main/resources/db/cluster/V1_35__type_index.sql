-- Hooks by event type: the fingerprint of the rule that read the type, and the type's hash. Both are 0
-- for a hook of an earlier release, which a node then indexes.
ALTER TABLE hw_hook
  ADD COLUMN event_type_rule integer NOT NULL DEFAULT 0,
  ADD COLUMN event_type bigint NOT NULL DEFAULT 0;

-- Intake waits while this reads the table, so ClusterTypeIndex builds the index of a larger one.
DO $$
BEGIN
  IF pg_relation_size('hw_hook') < 16 * 1024 * 1024 THEN
    CREATE INDEX hw_hook_by_type ON hw_hook (event_source, event_type_rule, event_type, seq);
  END IF;
END $$;
