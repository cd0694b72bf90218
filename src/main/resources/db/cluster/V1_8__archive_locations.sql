-- Every location that holds archived hooks, also after its node has left.
CREATE TABLE hw_archive_location (
  -- Part of a replay's cursor.
  number smallint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  location text NOT NULL UNIQUE,
  -- Set by an operator once the location is gone. Nodes would upload a deleted row again.
  retired boolean NOT NULL DEFAULT false
);

-- Each member's highwater.archive.to at its last join; null if it had none.
CREATE TABLE hw_archive_writer (
  member integer PRIMARY KEY,
  location text
);
