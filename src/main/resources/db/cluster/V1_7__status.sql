-- What operators see. No delivery depends on these tables.

-- Each member's JSON reports. Unlogged, because members publish again whatever is missing.
CREATE UNLOGGED TABLE hw_report (
  kind text NOT NULL,
  member integer NOT NULL,
  -- New with every change, so that readers fetch only what they lack.
  version uuid NOT NULL,
  content bytea NOT NULL,
  PRIMARY KEY (kind, member)
);

-- Recent requests to probe a sink's circuit breaker on every node.
CREATE UNLOGGED TABLE hw_breaker_probe (
  sink text COLLATE "C" PRIMARY KEY,
  sender uuid NOT NULL,
  requested_at bigint NOT NULL DEFAULT hw_now()
);

-- The latest takeovers. A member's own row forgets one when the member returns.
CREATE TABLE hw_takeover (
  number bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  member_name text NOT NULL,
  revoked_by text NOT NULL,
  revoked_at bigint NOT NULL DEFAULT hw_now()
);

CREATE OR REPLACE FUNCTION hw_record_takeover() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO hw_takeover (member_name, revoked_by) VALUES (NEW.name, NEW.revoked_by);
  DELETE FROM hw_takeover WHERE number IN (
    SELECT number FROM hw_takeover WHERE number <= (SELECT max(number) - 100 FROM hw_takeover)
    FOR UPDATE SKIP LOCKED);
  RETURN NULL;
END $$;

CREATE TRIGGER taken_over AFTER UPDATE OF incarnation ON hw_member FOR EACH ROW
  WHEN (OLD.incarnation IS NOT NULL AND NEW.incarnation IS NULL AND NEW.revoked_by IS NOT NULL)
  EXECUTE FUNCTION hw_record_takeover();
