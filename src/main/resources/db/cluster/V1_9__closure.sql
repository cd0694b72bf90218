-- Has a row once the last node has begun to take everything back to wal: local.
CREATE TABLE hw_closure (
  singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton),
  -- Also kept in that node's store.
  token uuid NOT NULL,
  node text NOT NULL
);

-- The member is from before a return to wal: local, whose deletions left no tombstones.
ALTER TABLE hw_member ADD COLUMN before_reopening boolean NOT NULL DEFAULT false;
