-- A key that was claimed in the future shows that the clock has stepped back.
-- Keys from before this column have no such time.
ALTER TABLE hw_dedupe_key ADD COLUMN claimed_at bigint;
ALTER TABLE hw_dedupe_key ALTER claimed_at SET DEFAULT hw_now();

-- hw_claim_keys reuses the row of a key that has expired.
CREATE OR REPLACE FUNCTION hw_key_reclaimed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.claimed_at := hw_now();
  RETURN NEW;
END $$;
CREATE TRIGGER key_reclaimed BEFORE UPDATE OF hook_id ON hw_dedupe_key
  FOR EACH ROW EXECUTE FUNCTION hw_key_reclaimed();
