-- Which key encrypts the secrets in this database.

CREATE TABLE hw_encryption (
  singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton),
  -- The earlier keys, encrypted with the current one.
  key_history bytea NOT NULL
);

-- A member whose first configured key is not the current one. Counts for that incarnation only.
CREATE TABLE hw_key_proposal (
  member integer PRIMARY KEY,
  incarnation uuid NOT NULL,
  key_id bigint NOT NULL
);
