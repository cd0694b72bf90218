SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE FUNCTION public.hw_activity(self integer) RETURNS text
    LANGUAGE plpgsql
    AS $$
DECLARE
  activity text;
BEGIN
  SELECT md5(concat_ws('/',
      (SELECT string_agg(concat_ws(' ', incarnation, position, durable_position, accepts_work), ' ' ORDER BY number)
        FROM hw_member WHERE incarnation IS NOT NULL),
      (SELECT max(change) FROM hw_state),
      (SELECT token FROM hw_tombstone ORDER BY number DESC LIMIT 1),
      (SELECT max(seq) FROM hw_quarantine),
      (SELECT sum(number) FROM hw_audit_upload),
      (SELECT max(requested_at) FROM hw_breaker_probe),
      (SELECT string_agg(version::text, ' ' ORDER BY kind, member) FROM hw_report WHERE kind <> 'node')))
    INTO activity
    WHERE NOT EXISTS (
        SELECT FROM (SELECT 0 UNION ALL SELECT number FROM hw_member WHERE incarnation IS NULL) o (number),
          LATERAL (SELECT FROM hw_delivery WHERE owner = o.number AND state < 2 ORDER BY state, sink LIMIT 1) d)
      AND NOT EXISTS (SELECT FROM hw_notice WHERE member = self)
      AND NOT EXISTS (SELECT FROM hw_delivery_request WHERE NOT taken AND requested_at > hw_now() - 60000)
      AND NOT EXISTS (SELECT FROM hw_quarantine WHERE released_as IS NOT NULL)
      AND NOT EXISTS (SELECT FROM hw_replay WHERE state = 1);
  -- Rolling the block back frees its table locks, which would keep vacuum from shrinking the tables.
  RAISE SQLSTATE 'HW002';
EXCEPTION WHEN SQLSTATE 'HW002' THEN
  RETURN activity;
END $$;
CREATE FUNCTION public.hw_advance(member integer, known_incarnation uuid, known_epoch uuid, known_position bigint, known_heartbeat bigint, next_position bigint, durable bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
  UPDATE hw_member
  SET position = next_position, durable_position = durable, heartbeat = heartbeat + 1, seen_at = hw_now()
  WHERE number = member AND incarnation = known_incarnation AND position = known_position
    AND heartbeat = known_heartbeat AND (SELECT epoch FROM hw_cluster WHERE singleton) = known_epoch;
  IF NOT FOUND THEN
    RAISE 'member % must join again', member USING ERRCODE = 'HW001';
  END IF;
END $$;
CREATE FUNCTION public.hw_await_activity(self integer, known text, looks integer) RETURNS text
    LANGUAGE plpgsql
    AS $$
DECLARE
  activity text := known;
BEGIN
  FOR i IN 1 .. looks LOOP
    PERFORM pg_sleep(0.1);
    activity := hw_activity(self);
    EXIT WHEN activity IS DISTINCT FROM known;
  END LOOP;
  RETURN activity;
END $$;
CREATE FUNCTION public.hw_claim_keys(digests uuid[], hook_ids uuid[], windows bigint[], keys bytea[], singly boolean) RETURNS TABLE(lost uuid, holder uuid)
    LANGUAGE plpgsql
    SET lock_timeout TO '200ms'
    AS $$
DECLARE
  claimed integer;
BEGIN
  IF singly THEN
    PERFORM set_config('lock_timeout', '1ms', true);
  END IF;
  IF NOT singly OR cardinality(digests) = 1 THEN
    BEGIN
      INSERT INTO hw_dedupe_key AS k
      SELECT d, h, hw_now() + w, b FROM unnest(digests, hook_ids, windows, keys) AS n (d, h, w, b)
      ORDER BY d
      ON CONFLICT (digest) DO UPDATE SET hook_id = excluded.hook_id, expires_at = excluded.expires_at
      WHERE k.expires_at <= hw_now();
      GET DIAGNOSTICS claimed = ROW_COUNT;
      IF claimed < cardinality(digests) THEN
        RETURN QUERY SELECT k.digest, k.hook_id FROM hw_dedupe_key k
        WHERE k.digest = ANY (digests) AND k.hook_id <> hook_ids[array_position(digests, k.digest)];
      END IF;
      RETURN;
    EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
      IF cardinality(digests) = 1 THEN
        RETURN QUERY SELECT digests[1], NULL::uuid;
        RETURN;
      END IF;
    END;
  END IF;
  FOR i IN 1 .. cardinality(digests) LOOP
    RETURN QUERY SELECT * FROM hw_claim_keys(digests[i:i], hook_ids[i:i], windows[i:i], keys[i:i], true);
  END LOOP;
END $$;
CREATE FUNCTION public.hw_claim_keys_if_new(digests uuid[], hook_ids uuid[], windows bigint[], keys bytea[]) RETURNS boolean
    LANGUAGE plpgsql
    SET lock_timeout TO '20ms'
    AS $$
BEGIN
  INSERT INTO hw_dedupe_key
  SELECT unnest(digests), unnest(hook_ids), (SELECT hw_now()) + unnest(windows), unnest(keys);
  RETURN true;
EXCEPTION WHEN unique_violation OR lock_not_available OR deadlock_detected THEN
  RETURN false;
END $$;
CREATE FUNCTION public.hw_index_batch() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF NEW.event_batch IS NULL THEN
    DELETE FROM hw_event_batch WHERE hook_id = OLD.id;
  ELSE
    INSERT INTO hw_event_batch VALUES (NEW.id, NEW.event_batch)
    ON CONFLICT (hook_id) DO UPDATE SET hashes = excluded.hashes;
  END IF;
  RETURN NULL;
END $$;
CREATE FUNCTION public.hw_key_reclaimed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  NEW.claimed_at := hw_now();
  RETURN NEW;
END $$;
CREATE FUNCTION public.hw_notify_former_owner() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  INSERT INTO hw_notice (member, hook_id)
  SELECT number, OLD.hook_id FROM hw_member WHERE number = OLD.owner AND incarnation IS NOT NULL;
  RETURN NULL;
END $$;
CREATE FUNCTION public.hw_now() RETURNS bigint
    LANGUAGE sql STABLE
    AS $$ SELECT (extract(epoch FROM now()) * 1000)::bigint $$;
CREATE FUNCTION public.hw_queue_finished_delivery() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  INSERT INTO hw_finished (hook_id, finished_at, bytes)
  VALUES (NEW.hook_id, NEW.due, CASE NEW.sink WHEN '@archive' THEN 0 ELSE NEW.body_bytes END);
  RETURN NULL;
END $$;
CREATE FUNCTION public.hw_queue_hook() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  INSERT INTO hw_finished (hook_id, finished_at, bytes)
  VALUES (NEW.id, NEW.received_at, NEW.body_bytes);
  RETURN NULL;
END $$;
CREATE FUNCTION public.hw_record_replay_outcome() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  INSERT INTO hw_replay_outcome (replay, delivered, sink)
  VALUES (NEW.replay, NEW.state = 3, split_part(NEW.sink, '/', 3));
  RETURN NULL;
END $$;
CREATE FUNCTION public.hw_record_takeover() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  INSERT INTO hw_takeover (member_name, revoked_by) VALUES (NEW.name, NEW.revoked_by);
  DELETE FROM hw_takeover WHERE number IN (
    SELECT number FROM hw_takeover WHERE number <= (SELECT max(number) - 100 FROM hw_takeover)
    FOR UPDATE SKIP LOCKED);
  RETURN NULL;
END $$;
CREATE FUNCTION public.hw_server() RETURNS text
    LANGUAGE sql STABLE
    AS $$
  SELECT concat_ws(' ', extract(epoch FROM pg_postmaster_start_time()), oid, pg_relation_filenode('hw_availability'))
  FROM pg_database WHERE datname = current_database() $$;
CREATE FUNCTION public.hw_tombstone_horizon() RETURNS bigint
    LANGUAGE sql STABLE
    AS $$ SELECT (hw_now() / 86400000 - 30) * 86400000 $$;
CREATE FUNCTION public.hw_unstage(given bytea) RETURNS bytea
    LANGUAGE plpgsql
    AS $$
DECLARE
  whole bytea;
  expected integer;
BEGIN
  IF octet_length(given) <> 16 THEN
    RETURN given;
  END IF;
  SELECT string_agg(bytes, ''::bytea ORDER BY start), max(total) INTO whole, expected
  FROM hw_staged_part WHERE reference = given;
  IF (octet_length(whole) = expected) IS NOT TRUE THEN
    RAISE 'parts of a large hook were lost before its commit' USING ERRCODE = 'HW002';
  END IF;
  DELETE FROM hw_staged_part WHERE reference = given;
  RETURN whole;
END $$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.hw_archive_location (
    number smallint NOT NULL,
    location text NOT NULL,
    retired boolean DEFAULT false NOT NULL
);
ALTER TABLE public.hw_archive_location ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.hw_archive_location_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.hw_archive_writer (
    member integer NOT NULL,
    location text
);
CREATE TABLE public.hw_audit (
    id bigint NOT NULL,
    digest uuid NOT NULL,
    pool integer NOT NULL,
    caller bigint NOT NULL,
    node text NOT NULL,
    entry bytea NOT NULL
);
CREATE TABLE public.hw_audit_count (
    pool integer NOT NULL,
    caller bigint NOT NULL,
    entries integer NOT NULL,
    oldest bigint
);
CREATE TABLE public.hw_audit_upload (
    member uuid NOT NULL,
    number bigint NOT NULL,
    at bigint NOT NULL
);
CREATE UNLOGGED TABLE public.hw_availability (
    singleton boolean DEFAULT true NOT NULL,
    server text NOT NULL,
    since bigint NOT NULL,
    CONSTRAINT hw_availability_singleton_check CHECK (singleton)
);
CREATE UNLOGGED TABLE public.hw_breaker_probe (
    sink text NOT NULL COLLATE pg_catalog."C",
    sender uuid NOT NULL,
    requested_at bigint DEFAULT public.hw_now() NOT NULL
);
CREATE TABLE public.hw_closure (
    singleton boolean DEFAULT true NOT NULL,
    token uuid NOT NULL,
    node text NOT NULL,
    CONSTRAINT hw_closure_singleton_check CHECK (singleton)
);
CREATE TABLE public.hw_cluster (
    singleton boolean DEFAULT true NOT NULL,
    epoch uuid DEFAULT gen_random_uuid() NOT NULL,
    purged_before bigint DEFAULT 0 NOT NULL,
    tombstones_since bigint DEFAULT 0 NOT NULL,
    kept_seq bigint DEFAULT 0 NOT NULL,
    CONSTRAINT hw_cluster_singleton_check CHECK (singleton)
)
WITH (vacuum_truncate='false', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500', autovacuum_vacuum_cost_delay='0');
CREATE TABLE public.hw_confirmation (
    topic text NOT NULL,
    member integer NOT NULL,
    number bigint NOT NULL
);
CREATE TABLE public.hw_dedupe_key (
    digest uuid NOT NULL,
    hook_id uuid NOT NULL,
    expires_at bigint NOT NULL,
    key bytea NOT NULL,
    claimed_at bigint DEFAULT public.hw_now()
)
WITH (vacuum_truncate='false', vacuum_index_cleanup='on', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_cost_limit='2000', toast.vacuum_truncate='false');
CREATE TABLE public.hw_delivery (
    hook_id uuid NOT NULL,
    seq bigint NOT NULL,
    body_bytes integer NOT NULL,
    owner integer DEFAULT 0 NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    redelivered_at bigint DEFAULT 0 NOT NULL,
    due bigint NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    state smallint DEFAULT 0 NOT NULL,
    sink text NOT NULL COLLATE pg_catalog."C",
    replay uuid,
    detail bytea
)
WITH (vacuum_truncate='false', vacuum_index_cleanup='on', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_cost_limit='2000', toast.vacuum_truncate='false');
CREATE UNLOGGED TABLE public.hw_delivery_request (
    batch uuid NOT NULL,
    ordinal integer NOT NULL,
    requested_at bigint DEFAULT public.hw_now() NOT NULL,
    hook_id uuid NOT NULL,
    sink text NOT NULL COLLATE pg_catalog."C",
    action text NOT NULL,
    replay uuid,
    taken boolean DEFAULT false NOT NULL,
    outcome text
)
WITH (vacuum_truncate='false');
CREATE TABLE public.hw_encryption (
    singleton boolean DEFAULT true NOT NULL,
    key_history bytea NOT NULL,
    CONSTRAINT hw_encryption_singleton_check CHECK (singleton)
);
CREATE TABLE public.hw_erased_event (
    mark bytea NOT NULL
);
CREATE TABLE public.hw_event_batch (
    hook_id uuid NOT NULL,
    hashes integer[] NOT NULL
);
CREATE TABLE public.hw_event_rule (
    event_source bigint NOT NULL,
    rule integer NOT NULL,
    expires_at bigint NOT NULL
);
CREATE TABLE public.hw_finished (
    number bigint NOT NULL,
    hook_id uuid NOT NULL,
    finished_at bigint NOT NULL,
    bytes integer NOT NULL
)
WITH (vacuum_truncate='false', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500', autovacuum_vacuum_cost_delay='0');
ALTER TABLE public.hw_finished ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.hw_finished_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.hw_hook (
    id uuid NOT NULL,
    seq bigint NOT NULL,
    received_at bigint NOT NULL,
    "position" bigint NOT NULL,
    member integer NOT NULL,
    body_bytes integer NOT NULL,
    tenant text NOT NULL COLLATE pg_catalog."C",
    source text NOT NULL COLLATE pg_catalog."C",
    sinks text[] NOT NULL,
    content bytea NOT NULL,
    event_source bigint DEFAULT 0 NOT NULL,
    event_key bigint DEFAULT 0 NOT NULL,
    event_batch integer[]
)
WITH (toast_tuple_target='8160', vacuum_truncate='false', vacuum_index_cleanup='on', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_cost_limit='2000', toast.vacuum_truncate='false');
ALTER TABLE public.hw_hook ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.hw_hook_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.hw_journal (
    member integer NOT NULL,
    "position" bigint NOT NULL,
    hook_ids uuid[] NOT NULL
)
WITH (vacuum_truncate='false', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500', autovacuum_vacuum_cost_delay='0', toast.vacuum_truncate='false');
CREATE TABLE public.hw_key_proposal (
    member integer NOT NULL,
    incarnation uuid NOT NULL,
    key_id bigint NOT NULL
);
CREATE TABLE public.hw_lease (
    sink text NOT NULL COLLATE pg_catalog."C",
    member integer NOT NULL
)
WITH (vacuum_truncate='false', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500', autovacuum_vacuum_cost_delay='0', toast.vacuum_truncate='false');
CREATE TABLE public.hw_member (
    number integer NOT NULL,
    id uuid NOT NULL,
    name text NOT NULL,
    incarnation uuid,
    "position" bigint DEFAULT 0 NOT NULL,
    durable_position bigint DEFAULT 0 NOT NULL,
    heartbeat bigint DEFAULT 0 NOT NULL,
    takeover_after bigint DEFAULT 0 NOT NULL,
    accepts_work boolean DEFAULT true NOT NULL,
    reconcile_epoch uuid,
    reconcile_seq bigint,
    joined_at bigint DEFAULT public.hw_now() NOT NULL,
    seen_at bigint DEFAULT public.hw_now() NOT NULL,
    revoked_at bigint,
    revoked_by text,
    before_reopening boolean DEFAULT false NOT NULL,
    feature_level integer DEFAULT 0 NOT NULL,
    feature_incarnation uuid,
    ephemeral boolean DEFAULT false NOT NULL,
    forgotten_at bigint
)
WITH (fillfactor='10', vacuum_truncate='false', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500', autovacuum_vacuum_cost_delay='0', toast.vacuum_truncate='false');
ALTER TABLE public.hw_member ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.hw_member_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.hw_notice (
    member integer NOT NULL,
    number bigint NOT NULL,
    hook_id uuid NOT NULL
)
WITH (vacuum_truncate='false', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500', autovacuum_vacuum_cost_delay='0');
ALTER TABLE public.hw_notice ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.hw_notice_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE UNLOGGED TABLE public.hw_probe_bid (
    sink text NOT NULL COLLATE pg_catalog."C",
    bidder uuid NOT NULL,
    untried_since bigint NOT NULL,
    waiting_since bigint DEFAULT public.hw_now() NOT NULL,
    renewed_at bigint DEFAULT public.hw_now() NOT NULL
)
WITH (fillfactor='50', vacuum_truncate='false');
CREATE UNLOGGED TABLE public.hw_probe_turn (
    sink text NOT NULL COLLATE pg_catalog."C",
    holder uuid,
    free_at bigint NOT NULL,
    began_at bigint DEFAULT public.hw_now() NOT NULL
)
WITH (fillfactor='50', vacuum_truncate='false');
CREATE TABLE public.hw_problem_mute (
    id text NOT NULL COLLATE pg_catalog."C",
    muted_until bigint NOT NULL,
    muted_at bigint DEFAULT public.hw_now() NOT NULL
);
CREATE TABLE public.hw_pull_offer (
    sink text NOT NULL COLLATE pg_catalog."C",
    hook_id uuid NOT NULL,
    ordinal bigint NOT NULL,
    redelivered_at bigint NOT NULL,
    attempt integer NOT NULL,
    replay uuid,
    bytes bigint NOT NULL,
    collector uuid,
    changed boolean DEFAULT false NOT NULL,
    state text DEFAULT 'offered'::text NOT NULL,
    nonce bigint,
    leased_at bigint,
    expires_at bigint,
    lifetime_ends_at bigint,
    detail text,
    delay bigint,
    reason bytea,
    reason_truncated boolean
)
WITH (vacuum_truncate='false', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000');
ALTER TABLE public.hw_pull_offer ALTER COLUMN ordinal ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.hw_pull_offer_ordinal_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.hw_quarantine (
    id uuid NOT NULL,
    seq bigint NOT NULL,
    received_at bigint NOT NULL,
    bytes bigint NOT NULL,
    released_as uuid,
    tenant text NOT NULL COLLATE pg_catalog."C",
    source text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL,
    content bytea NOT NULL
)
WITH (vacuum_truncate='false', toast.vacuum_truncate='false');
CREATE TABLE public.hw_quarantine_mirror (
    member uuid NOT NULL,
    version bigint NOT NULL,
    copied_seq bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='10', vacuum_truncate='false');
ALTER TABLE public.hw_quarantine ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.hw_quarantine_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.hw_recovery (
    source bytea NOT NULL,
    runner integer DEFAULT 0 NOT NULL,
    lease_until bigint DEFAULT 0 NOT NULL,
    request integer DEFAULT 0 NOT NULL,
    state bytea
)
WITH (fillfactor='50', vacuum_truncate='false');
CREATE UNLOGGED TABLE public.hw_rejection (
    id bigint NOT NULL,
    first_at bigint NOT NULL,
    last_at bigint NOT NULL,
    count bigint NOT NULL,
    status integer NOT NULL,
    quota text NOT NULL COLLATE pg_catalog."C",
    node text NOT NULL,
    tenant text,
    source text,
    client text NOT NULL,
    method text NOT NULL,
    code text NOT NULL,
    reason text NOT NULL,
    hint text
);
CREATE TABLE public.hw_replay (
    id uuid NOT NULL,
    tenant text NOT NULL COLLATE pg_catalog."C",
    source text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    state smallint NOT NULL,
    runner integer DEFAULT 0 NOT NULL,
    delivered bigint DEFAULT 0 NOT NULL,
    dead bigint DEFAULT 0 NOT NULL,
    dead_in_a_row bigint DEFAULT 0 NOT NULL,
    job bytea NOT NULL,
    progress bytea,
    sink_dead_in_a_row jsonb DEFAULT '{}'::jsonb NOT NULL
)
WITH (fillfactor='50');
CREATE TABLE public.hw_replay_hook (
    replay uuid NOT NULL,
    hook_id uuid NOT NULL
);
CREATE TABLE public.hw_replay_outcome (
    number bigint NOT NULL,
    replay uuid NOT NULL,
    delivered boolean NOT NULL,
    sink text DEFAULT ''::text NOT NULL
);
ALTER TABLE public.hw_replay_outcome ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.hw_replay_outcome_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.hw_replay_tombstone (
    id uuid NOT NULL,
    deleted_at bigint DEFAULT public.hw_now() NOT NULL
);
CREATE UNLOGGED TABLE public.hw_report (
    kind text NOT NULL,
    member integer NOT NULL,
    version uuid NOT NULL,
    content bytea NOT NULL
);
CREATE TABLE public.hw_retention (
    singleton boolean DEFAULT true NOT NULL,
    bytes bigint DEFAULT 0 NOT NULL,
    CONSTRAINT hw_retention_singleton_check CHECK (singleton)
)
WITH (vacuum_truncate='false', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='500', autovacuum_vacuum_cost_delay='0');
CREATE TABLE public.hw_retention_batch (
    finished_at bigint NOT NULL,
    number bigint NOT NULL,
    bytes bigint NOT NULL,
    hook_ids uuid[] NOT NULL
)
WITH (vacuum_truncate='false', vacuum_index_cleanup='on', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_cost_limit='2000', toast.vacuum_truncate='false');
ALTER TABLE public.hw_retention_batch ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.hw_retention_batch_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.hw_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
CREATE TABLE public.hw_sign_out (
    expires_at bigint NOT NULL,
    session uuid NOT NULL
);
CREATE UNLOGGED TABLE public.hw_staged_part (
    reference bytea NOT NULL,
    start integer NOT NULL,
    total integer NOT NULL,
    staged_at bigint DEFAULT public.hw_now() NOT NULL,
    bytes bytea NOT NULL
)
WITH (vacuum_truncate='false', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='50', autovacuum_vacuum_cost_delay='0', toast.vacuum_truncate='false');
ALTER TABLE ONLY public.hw_staged_part ALTER COLUMN bytes SET STORAGE EXTERNAL;
CREATE TABLE public.hw_state (
    scope text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    change bigint NOT NULL,
    generation bigint NOT NULL,
    version bigint NOT NULL,
    revision bigint NOT NULL,
    node text NOT NULL,
    value bytea
);
CREATE TABLE public.hw_state_head (
    singleton boolean DEFAULT true NOT NULL,
    change bigint DEFAULT 0 NOT NULL,
    CONSTRAINT hw_state_head_singleton_check CHECK (singleton)
);
CREATE TABLE public.hw_state_reader (
    member uuid NOT NULL,
    token uuid NOT NULL,
    configured_sources text[] NOT NULL
);
CREATE TABLE public.hw_stats (
    key bytea NOT NULL,
    value bytea NOT NULL
)
WITH (fillfactor='70');
CREATE TABLE public.hw_takeover (
    number bigint NOT NULL,
    member_name text NOT NULL,
    revoked_by text NOT NULL,
    revoked_at bigint DEFAULT public.hw_now() NOT NULL
);
ALTER TABLE public.hw_takeover ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.hw_takeover_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.hw_tombstone (
    number bigint NOT NULL,
    token uuid DEFAULT gen_random_uuid() NOT NULL,
    created_at bigint NOT NULL,
    restored boolean NOT NULL,
    subject bytea NOT NULL
)
WITH (vacuum_truncate='false');
ALTER TABLE public.hw_tombstone ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.hw_tombstone_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE UNLOGGED TABLE public.hw_trouble (
    key text NOT NULL COLLATE pg_catalog."C",
    announced boolean NOT NULL,
    announced_at bigint DEFAULT 0 NOT NULL,
    used_at bigint DEFAULT public.hw_now() NOT NULL
);
CREATE UNLOGGED TABLE public.hw_trouble_report (
    key text NOT NULL COLLATE pg_catalog."C",
    member integer NOT NULL,
    reported_at bigint DEFAULT public.hw_now() NOT NULL
);
CREATE TABLE public.hw_version (
    sink text NOT NULL COLLATE pg_catalog."C",
    order_key uuid NOT NULL,
    rule bigint NOT NULL,
    is_time boolean NOT NULL,
    value numeric NOT NULL,
    hook_id uuid NOT NULL,
    expires_at bigint NOT NULL,
    change bigint NOT NULL
);
ALTER TABLE public.hw_version ALTER COLUMN change ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.hw_version_change_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
INSERT INTO public.hw_archive_writer VALUES (1, NULL);
INSERT INTO public.hw_audit VALUES (1799121330573001, '83436cee-9299-39c0-a1fc-dc8ed99e6951', 0, -8156879788420213188, 'first', '\x01000001a2e3fce18d05616c6963650561646d696e093132372e302e302e3104504f5354000000282f6170692f76312f73696e6b732f64656661756c742f746f6b656e2f7061757365642f706175736500c88336fbe4');
INSERT INTO public.hw_audit VALUES (1799121331008001, '689cd66e-a9f9-376b-9260-b0a6902817bd', 0, -8156879788420213188, 'first', '\x01000001a2e3fce34005616c6963650561646d696e093132372e302e302e3104504f5354000000222f6170692f76312f74656e616e74732f61636d652f736f75726365732f626f6f6b7300c9d9c1b594');
INSERT INTO public.hw_audit VALUES (1799121331122001, 'dee38fba-b1c1-3d8c-b59e-81cb0f188664', 0, -8156879788420213188, 'first', '\x01000001a2e3fce3b205616c6963650561646d696e093132372e302e302e3104504f5354000000242f6170692f76312f74656e616e74732f61636d652f736f75726365732f6d6f6e74686c7900c983139014');
INSERT INTO public.hw_audit VALUES (1799121331209001, 'b5078277-0bcf-3646-a7a8-16562b637fc2', 0, -8156879788420213188, 'first', '\x01000001a2e3fce40905616c6963650561646d696e093132372e302e302e3104504f5354000000212f6170692f76312f74656e616e74732f61636d652f736f75726365732f6f70656e00c9d16675d7');
INSERT INTO public.hw_audit VALUES (1799121331287001, 'b2132099-c7b0-3d10-b98c-3fc0d0f8628f', 0, -8156879788420213188, 'first', '\x01000001a2e3fce45705616c6963650561646d696e093132372e302e302e3104504f53540000002c2f6170692f76312f74656e616e74732f61636d652f736f75726365732f6f70656e2f63617463682d75726c7300c9a8fcbed5');
INSERT INTO public.hw_audit VALUES (1799121331391001, '55710bdd-43b7-38f7-b6d7-de6cfb5e5a0f', 0, -8156879788420213188, 'first', '\x01000001a2e3fce4bf05616c6963650561646d696e093132372e302e302e3104504f5354000000262f6170692f76312f73696e6b732f64656661756c742f7061792f7061757365642f706175736500c8184fb4fa');
INSERT INTO public.hw_audit VALUES (1799121331639001, 'cd52868d-1521-3da3-a2e7-8621bd14dc1b', 0, -8156879788420213188, 'first', '\x01000001a2e3fce5b705616c6963650561646d696e093132372e302e302e310644454c455445000000322f6170692f76312f686f6f6b732f30316132653366632d653531332d373935372d393762612d35366336303830303838343100c842c01662');
INSERT INTO public.hw_audit VALUES (1799121332700001, 'c559759b-6c49-30a9-99b8-437b6faf4e7d', 0, -8156879788420213188, 'first', '\x01000001a2e3fce9dc05616c6963650561646d696e093132372e302e302e3104504f5354000000302f6170692f76312f74656e616e74732f64656661756c742f736f75726365732f7061792f7265636f766572792f6a6f6200cab3182dd9');
INSERT INTO public.hw_audit_count VALUES (0, -8156879788420213188, 8, 1799121330573001);
INSERT INTO public.hw_audit_upload VALUES ('561018fd-9cf6-4c74-8e3e-b0c8a0290a8f', 8, 1799121332700);
INSERT INTO public.hw_availability VALUES (true, '1799121321.316489 16384 16838', 1799121328987);
INSERT INTO public.hw_cluster VALUES (true, '1a8242e6-af40-42b4-8be3-a373c3996c90', 0, 1796515200000, 0);
INSERT INTO public.hw_confirmation VALUES ('state', 1, 1799121331363);
INSERT INTO public.hw_confirmation VALUES ('erasure', 1, 1);
INSERT INTO public.hw_dedupe_key VALUES ('c2e0fad9-c8bd-1914-c4a8-2363003e3d9b', '01a2e3fc-e4d8-77ae-8d06-3803f4679221', 1799466931444, '\x750764656661756c7403706179086576745f6b657074', 1799121331444);
INSERT INTO public.hw_delivery VALUES ('01a2e3fc-e24d-7d6b-816c-d960bc106389', 1, 7, 1, 5, 0, 1799121330765, 0, 0, 'default/token/paused', NULL, NULL);
INSERT INTO public.hw_delivery VALUES ('01a2e3fc-e4d8-77ae-8d06-3803f4679221', 2, 39, 1, 8, 0, 1799121331416, 0, 0, 'default/pay/paused', NULL, NULL);
INSERT INTO public.hw_encryption VALUES (true, '\x8a0f0c38a7370847d1723db2f8486bd86a3a80e141385de3f07d2d6bd49eb4c6ec88a8136ff0c3fc8821aba8feaad895');
INSERT INTO public.hw_erased_event VALUES ('\x67650000516e7a038969f85755a3d8d0b7dae8492700');
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e3fc-e24d-7d6b-816c-d960bc106389', 1, 1799121330765, 5, 1, 7, 'default', 'token', '{paused}', '\xe1000001508a0f0c38a7370847d1723db2f8486bd86a3a80e13a1b76b3e30c1b16ba27dd1ff277edee526573f344cdd8cf6275b50694b8c9fa43574d4c0cdee3bfeee58ee98fa7abeacab396798d02d5094fb6574ea7aff790df9bf7323b0b1ce62b57ac5840fd2db0bf520c7655e830089702571b1a79ca1b9628c395506d25955be39c4933c96711a94ac6d592e557f9c61a07b69795cd59808be10fdb8c8ffeacc02185c3e05d6bd9759dd596f04f37314c4277c1465c697cdd2f2ced1465c02990f87d57b31b4efe0dfae86e409bf22600522a68c93f7e4897f10a94ee69f9dd0816d870ffecb4bf5a48e7704f5dbfe661f709e5544a3dffee65cb59cb37d9016aa00a94d89710da636e7b26b74488000d32e9a0f78af680f4add1491f8a8345be9052687b5befde0502db931c735bd5ee19383016010f29ada645e79fa8330fd8912355d2b4d3dc0bf10a6e675238b048eebf7b226e223a317d', -7121675635212394143, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e3fc-e4d8-77ae-8d06-3803f4679221', 2, 1799121331416, 6, 1, 39, 'default', 'pay', '{paused}', '\xe10000015f8a0f0c38a7370847d1723db2f8486bd86a3a80e1c05e8fae038e5f0b7c9b73238b76115b4179e64df27805d0e1e449a3123084eeb6f0e13a1d206f1588bd90e1bb330558921d04e0597258f91df7d4a6ca32d12f7427c391262a58ff44827a849100aac86b84ec226e6ab3f2445a0bc97b7af48928618f52a8d6de9ad1b700cd07e864a3fda766237dfaeb090837f1673e2d13d2ed400216f9710d94e4df57a48060932dd68c900df55df1107822d43ca5fb3cca45af4c9efdea4668090635fdd3c3bb51647a0229498d3544f2994028f7f4d66a4e1df67da6545623fede7e14ed9245edbd5ca625221937763150cd4afe0472784c5025784c12f0a2937f2a751f04f63c6302339edcea5d88dc036e7eae8d8fe1e8e9e5b490ad76e0b46d46671384fe8672de8be334d583140d6f4f15838d74a66be8b4281b9da3ebc27653897d11e3d55477be7c910eeb2c91517186a3bbc581ab10f2837fecc82d80220b7b226964223a226576745f6b657074222c2274797065223a22696e766f6963652e70616964227d', 3432042415495897249, -3887576067842160788, NULL);
INSERT INTO public.hw_lease VALUES ('default/pay/paused', 1);
INSERT INTO public.hw_member OVERRIDING SYSTEM VALUE VALUES (1, '561018fd-9cf6-4c74-8e3e-b0c8a0290a8f', 'first', '7a321634-57c4-4043-b132-b4c8de4ec88e', 9, 9, 25, 4000, true, '1a8242e6-af40-42b4-8be3-a373c3996c90', NULL, 1799121328686, 1799121332411, NULL, NULL, false, 3, '7a321634-57c4-4043-b132-b4c8de4ec88e', false, NULL);
INSERT INTO public.hw_recovery VALUES ('\x67720764656661756c7403706179', 0, 0, 0, '\x0100000025687474703a2f2f3132372e302e302e313a31383132302f76312f6576656e74732377655f31000001a2e3fce9d2000001a2e3c5f611000001a2e3fce9d20100001354be3e');
INSERT INTO public.hw_recovery VALUES ('\x67730764656661756c7403706179', 1, 1799121512704, 0, '\x0100000025687474703a2f2f3132372e302e302e313a31383132302f76312f6576656e74732377655f31000001a2e3fce3390000000000000000000001a2e3fce93500000000000000000000000000000000000000000000000000000000000000010a6576745f6d69737365645866b33beafc9081000001a2e3fce3380000000c696e766f6963652e70616964000000000750454e44494e4700000001000001a2e3fce9400087304cd6');
INSERT INTO public.hw_recovery VALUES ('\x67700764656661756c7403706179', 0, 0, 0, '\x0100000025687474703a2f2f3132372e302e302e313a31383132302f76312f6576656e74732377655f3100000001000000012a000001a2e3fcde8e0000000000000000000000000000000000000001a2e3fce9d204444f4e4500000000000000030000000000000001000000aa0100000025687474703a2f2f3132372e302e302e313a31383132302f76312f6576656e74732377655f31000001a2e3fce9d30000000000000000000001a2e3fce9f300000000000000000000000000000000000000000000000000000000000000010a6576745f6d69737365645866b33beafc9081000001a2e3fce3380000000c696e766f6963652e70616964000000000750454e44494e4700000000000001a2e3fce9f30092761ad4ea6c0175');
INSERT INTO public.hw_report VALUES ('sinks', 1, 'faa78ed2-ea67-41f7-aea5-59478e0d84a4', '\x7b226e6f6465223a226669727374222c2273696e6b73223a5b2264656661756c742f746f6b656e2f706175736564222c2264656661756c742f7061792f706175736564222c2261636d652f6f70656e2f6f7574222c2264656661756c742f6f6c642f6f7574222c2261636d652f626f6f6b732f6f6e65222c2261636d652f6d6f6e74686c792f6f7574225d7d');
INSERT INTO public.hw_report VALUES ('node', 1, 'd87f8e10-5a7a-44dd-8837-0f8ba5cba440', '\x7b22647261696e696e67223a66616c73652c227265636f6e63696c696e67223a66616c73652c2270656e64696e67223a322c22646561644c657474657273223a302c22756e7265706c696361746564223a302c226f7574626f78223a302c227374616e646279223a302c2273657474696e6773223a7b22726571756573746564223a5b5d2c2268616e646c6564223a5b5d2c2272656c6f6164223a7b226e6f6465223a226669727374222c227374617465223a2243555252454e54222c227761746368696e67223a747275652c226c6f616465644174223a22323032372d30312d30355430333a35353a32372e3032315a222c22636865636b65644174223a22323032372d30312d30355430333a35353a32372e3032315a222c2270726f626c656d223a6e756c6c2c2268656c64223a5b5d2c22726573746172745265717569726564223a5b5d2c22736f7572636573223a7b226164646564223a5b5d2c226368616e676564223a5b5d2c2272656d6f766564223a5b5d7d7d2c226e6f74696669636174696f6e73223a7b2274617267657473223a5b5d2c22726563656e74223a5b5d7d2c2270726f626c656d73223a7b2270726f626c656d73223a5b7b226964223a227061757365642e64656661756c742e746f6b656e2e706175736564222c226b696e64223a22706175736564222c227365766572697479223a225741524e494e47222c2274656e616e74223a2264656661756c74222c22736f75726365223a22746f6b656e222c2273696e6b223a22706175736564222c226e6f6465223a6e756c6c2c2273696e6365223a22323032372d30312d30355430333a35353a33302e3438385a222c22636f756e74223a312c22636f756e7473436c7573746572223a66616c73652c22737461747573223a6e756c6c2c2273756d6d617279223a2253696e6b2064656661756c742f746f6b656e2f70617573656420697320706175736564222c226361757365223a22416e206f70657261746f72207061757365642069742e2049747320686f6f6b73206172652073746f7265642c20627574206e6f742064656c6976657265642e222c22616374696f6e223a22526573756d65207468652073696e6b207768656e2069747320636f6e73756d65722069732072656164792e222c226c696e6b223a22232f73696e6b733f6e616d653d746f6b656e253246706175736564227d2c7b226964223a227061757365642e64656661756c742e7061792e706175736564222c226b696e64223a22706175736564222c227365766572697479223a225741524e494e47222c2274656e616e74223a2264656661756c74222c22736f75726365223a22706179222c2273696e6b223a22706175736564222c226e6f6465223a6e756c6c2c2273696e6365223a22323032372d30312d30355430333a35353a33312e3336335a222c22636f756e74223a322c22636f756e7473436c7573746572223a66616c73652c22737461747573223a6e756c6c2c2273756d6d617279223a2253696e6b2064656661756c742f7061792f70617573656420697320706175736564222c226361757365223a22416e206f70657261746f72207061757365642069742e2049747320686f6f6b73206172652073746f7265642c20627574206e6f742064656c6976657265642e222c22616374696f6e223a22526573756d65207468652073696e6b207768656e2069747320636f6e73756d65722069732072656164792e222c226c696e6b223a22232f73696e6b733f6e616d653d706179253246706175736564227d5d2c227061727469616c223a66616c73657d7d2c22636c6f636b536b65775365636f6e6473223a302c2276657273696f6e223a22312e322e30227d');
INSERT INTO public.hw_report VALUES ('backlog', 1, 'a41e7cd2-ae8c-48d3-96f1-68c00cfde9b3', '\x7b2273696e6b73223a7b2264656661756c742f746f6b656e2f706175736564223a7b2270656e64696e67223a312c2270656e64696e674279746573223a372c22646561644c657474657273223a302c22646561644c65747465724279746573223a302c22696e466c69676874223a302c226f6c64657374447565223a313739393132313333303738362c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a6e756c6c2c226661696c696e67223a66616c73657d2c2264656661756c742f7061792f706175736564223a7b2270656e64696e67223a312c2270656e64696e674279746573223a33392c22646561644c657474657273223a302c22646561644c65747465724279746573223a302c22696e466c69676874223a302c226f6c64657374447565223a313739393132313333313530382c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a6e756c6c2c226661696c696e67223a66616c73657d7d2c2264656c697665726564223a7b7d2c226c6561736573223a7b7d7d');
INSERT INTO public.hw_report VALUES ('activity', 1, '1d0a0919-574d-41e4-846d-8b60d629be95', '\x7b2262617463686573223a5b7b226964223a2238396661303366622d333834332d343162612d626437302d666338356638386262366261222c22636f756e7473223a5b7b226576656e74223a224143434550544544222c2274656e616e74223a2264656661756c74222c22736f75726365223a22706179222c2273696e6b223a6e756c6c2c22636f756e74223a327d2c7b226576656e74223a224143434550544544222c2274656e616e74223a2264656661756c74222c22736f75726365223a22746f6b656e222c2273696e6b223a6e756c6c2c22636f756e74223a317d5d7d5d7d');
INSERT INTO public.hw_retention VALUES (true, 0);
INSERT INTO public.hw_schema_history VALUES (1, '1', 'members and hooks', 'SQL', 'V1__members_and_hooks.sql', -1208235113, 'highwater', '2027-01-05 03:55:27.818307', 65, true);
INSERT INTO public.hw_schema_history VALUES (2, '1.1', 'encryption', 'SQL', 'V1_1__encryption.sql', -1589277595, 'highwater', '2027-01-05 03:55:27.818307', 10, true);
INSERT INTO public.hw_schema_history VALUES (3, '1.2', 'shared state', 'SQL', 'V1_2__shared_state.sql', -785058643, 'highwater', '2027-01-05 03:55:27.818307', 41, true);
INSERT INTO public.hw_schema_history VALUES (4, '1.3', 'replays', 'SQL', 'V1_3__replays.sql', 401882033, 'highwater', '2027-01-05 03:55:27.818307', 38, true);
INSERT INTO public.hw_schema_history VALUES (5, '1.4', 'erasure', 'SQL', 'V1_4__erasure.sql', -1218870578, 'highwater', '2027-01-05 03:55:27.818307', 11, true);
INSERT INTO public.hw_schema_history VALUES (6, '1.5', 'quarantine', 'SQL', 'V1_5__quarantine.sql', -362439869, 'highwater', '2027-01-05 03:55:27.818307', 29, true);
INSERT INTO public.hw_schema_history VALUES (7, '1.6', 'retention', 'SQL', 'V1_6__retention.sql', 183860580, 'highwater', '2027-01-05 03:55:27.818307', 15, true);
INSERT INTO public.hw_schema_history VALUES (8, '1.7', 'status', 'SQL', 'V1_7__status.sql', -1009581752, 'highwater', '2027-01-05 03:55:27.818307', 29, true);
INSERT INTO public.hw_schema_history VALUES (9, '1.8', 'archive locations', 'SQL', 'V1_8__archive_locations.sql', -1737498442, 'highwater', '2027-01-05 03:55:27.818307', 19, true);
INSERT INTO public.hw_schema_history VALUES (10, '1.9', 'closure', 'SQL', 'V1_9__closure.sql', 738340799, 'highwater', '2027-01-05 03:55:27.818307', 7, true);
INSERT INTO public.hw_schema_history VALUES (11, '1.10', 'event index', 'SQL', 'V1_10__event_index.sql', -1187016367, 'highwater', '2027-01-05 03:55:27.818307', 12, true);
INSERT INTO public.hw_schema_history VALUES (12, '1.11', 'rejections', 'SQL', 'V1_11__rejections.sql', 2104613979, 'highwater', '2027-01-05 03:55:27.818307', 15, true);
INSERT INTO public.hw_schema_history VALUES (13, '1.12', 'troubles', 'SQL', 'V1_12__troubles.sql', -57343815, 'highwater', '2027-01-05 03:55:27.818307', 35, true);
INSERT INTO public.hw_schema_history VALUES (14, '1.14', 'recovery', 'SQL', 'V1_14__recovery.sql', -1183848558, 'highwater', '2027-01-05 03:55:27.818307', 17, true);
INSERT INTO public.hw_schema_history VALUES (15, '1.15', 'feature levels', 'SQL', 'V1_15__feature_levels.sql', 1669247928, 'highwater', '2027-01-05 03:55:27.818307', 0, true);
INSERT INTO public.hw_schema_history VALUES (16, '1.16', 'delivery requests', 'SQL', 'V1_16__delivery_requests.sql', -1713174573, 'highwater', '2027-01-05 03:55:27.818307', 14, true);
INSERT INTO public.hw_schema_history VALUES (17, '1.17', 'probe turns', 'SQL', 'V1_17__probe_turns.sql', -1569034867, 'highwater', '2027-01-05 03:55:27.818307', 30, true);
INSERT INTO public.hw_schema_history VALUES (18, '1.18', 'clock steps', 'SQL', 'V1_18__clock_steps.sql', -1361097447, 'highwater', '2027-01-05 03:55:27.818307', 3, true);
INSERT INTO public.hw_schema_history VALUES (19, '1.19', 'batch index', 'SQL', 'V1_19__batch_index.sql', -810183013, 'highwater', '2027-01-05 03:55:27.818307', 13, true);
INSERT INTO public.hw_schema_history VALUES (20, '1.20', 'staged values', 'SQL', 'V1_20__staged_values.sql', 1191565287, 'highwater', '2027-01-05 03:55:27.818307', 11, true);
INSERT INTO public.hw_schema_history VALUES (21, '1.21', 'epoch start', 'SQL', 'V1_21__epoch_start.sql', -1101646491, 'highwater', '2027-01-05 03:55:27.818307', 2, true);
INSERT INTO public.hw_schema_history VALUES (22, '1.22', 'problem mutes', 'SQL', 'V1_22__problem_mutes.sql', 2085693351, 'highwater', '2027-01-05 03:55:27.818307', 6, true);
INSERT INTO public.hw_schema_history VALUES (23, '1.24', 'stats', 'SQL', 'V1_24__stats.sql', -1939562291, 'highwater', '2027-01-05 03:55:27.818307', 11, true);
INSERT INTO public.hw_schema_history VALUES (24, '1.26', 'sign outs', 'SQL', 'V1_26__sign_outs.sql', 1976864238, 'highwater', '2027-01-05 03:55:27.818307', 4, true);
INSERT INTO public.hw_schema_history VALUES (25, '1.27', 'pull offers', 'SQL', 'V1_27__pull_offers.sql', 367904928, 'highwater', '2027-01-05 03:55:27.818307', 6, true);
INSERT INTO public.hw_schema_history VALUES (26, '1.29', 'versions', 'SQL', 'V1_29__versions.sql', -222261672, 'highwater', '2027-01-05 03:55:27.818307', 8, true);
INSERT INTO public.hw_schema_history VALUES (27, '1.30', 'departures', 'SQL', 'V1_30__departures.sql', -1536209287, 'highwater', '2027-01-05 03:55:27.818307', 5, true);
INSERT INTO public.hw_schema_history VALUES (28, '1.31', 'replay sinks', 'SQL', 'V1_31__replay_sinks.sql', -2019970917, 'highwater', '2027-01-05 03:55:27.818307', 2, true);
INSERT INTO public.hw_schema_history VALUES (29, '1.32', 'mute start', 'SQL', 'V1_32__mute_start.sql', -146056520, 'highwater', '2027-01-05 03:55:27.818307', 0, true);
INSERT INTO public.hw_schema_history VALUES (30, '1.33', 'dedupe start', 'SQL', 'V1_33__dedupe_start.sql', 1022627647, 'highwater', '2027-01-05 03:55:27.818307', 0, true);
INSERT INTO public.hw_state VALUES ('', 'claim-key', 'ce55e7ca4288f6578a430dbaab405b41', 1799121328828, 0, 1799121328828, 0, 'first', '\x8a0f0c38a7370847d1723db2f8486bd86a3a80e18d68fef28739944fdd156aff5544634cbbf55222fc18a74bedbb7cc69e70b82c0dca13dd015406b9a049a1b0d2fc2898c5a466c493e8b654ecdba9e66cbc5d5c858d');
INSERT INTO public.hw_state VALUES ('default/token', 'pause', 'paused', 1799121330483, 0, 1799121330483, 0, 'first', '\x8a0f0c38a7370847d1723db2f8486bd86a3a80e13effc7cdfa73eef87b1ff84793afc3cd7dba5e819a25f106807d913fc7092b7625e0906c');
INSERT INTO public.hw_state VALUES ('acme/books', 'source', '', 1799121330945, 0, 1799121330945, 1799121330944, 'first', '\x8a0f0c38a7370847d1723db2f8486bd86a3a80e1194e9d3653aa4205683e9c0be5f183cc79b07ae9c9c868b64f33c832bc1eb60221f0df2f3e281cab677d70dd06ef420e4612ea4d0336f93489533e941cce03ac5e07bb116de6ae48fcab2c558090e215fce273d1ee7a82a751865b9505df0843a15199213a8cfdde605feb19ef0621b47f0b4792caca42be248f95a38c78e8b1a4d1cba8dffb46aab56d28e521c53b81847a7ad17a8a4f03b7983a7f6ec91f5f1946645d04130995f718dc8a87c93e1075c1eaca3743f60ad57e5298109fc10b81a45f3230713e1309be062f045b3491af41b8377a2f7fc1488b03c84f5ccf7c6338b9a5dfa141');
INSERT INTO public.hw_state VALUES ('acme/monthly', 'source', '', 1799121331070, 0, 1799121331070, 1799121331069, 'first', '\x8a0f0c38a7370847d1723db2f8486bd86a3a80e1eadecd413d07816641c921275e60fa9778ae5b0acc38a82badcbeb5378faed00c152f7f6bcb5c2f74c5d76c0ac06c0f0c61946c72cf3490ceb2981a6f49df5581a446469360b419367f7d7bde82be0589fa7710596f0542d16345f7b208c71a2ab9895cb9fc0681967360c94d61fdfbe7100a3ece823be0c9f2ca8ddb3882e97ed561b59c1aeee79b93cc5bcb3691c7d6e0a80498b5dba91f9c2dad1d93931f1b898454ca6c117f3565fd0b5dc8e401e98327352ca52e9b5b6259c3163cbdeff85b0f084440159');
INSERT INTO public.hw_state VALUES ('acme/open', 'source', '', 1799121331160, 0, 1799121331160, 1799121331159, 'first', '\x8a0f0c38a7370847d1723db2f8486bd86a3a80e122cd99f4803422bf035594b3bc3ecde3cf8f5153e0bc65a3c3a60db7ee9794c11a8c8584ffbf3dca9f71cc183a174219665fe9fc65ea9b857a5d7b7e678877d22d8630c67825787f0fa2f19be09498565b7a00150e2a35ebe2139e55b10a9d126122ab8d648ea0955c1b7caa3b00e1d390e9777dd4cc1b6dc084f12be00f8d546616d37b3a3a4c22a363da695d218c855e0437a5f58202b429c2a544ab72');
INSERT INTO public.hw_state VALUES ('acme/open', 'catch-url', '1f05506d784bc2cc26a51b3c7687e61c', 1799121331243, 0, 1799121331243, 1799121331242, 'first', '\x8a0f0c38a7370847d1723db2f8486bd86a3a80e126e3651d76674f2e3b5971cb7c91c8a3cc5646c59899c0c23443dbd399aa83db37f48d61888cf1b5cba5102d4060be2b180f2d35e3cd0f9362e2f438ec740fd17bfca932b5ab2925caad34bf837432972835d95c0a1c0b5d23360ae158');
INSERT INTO public.hw_state VALUES ('default/pay', 'pause', 'paused', 1799121331363, 0, 1799121331363, 0, 'first', '\x8a0f0c38a7370847d1723db2f8486bd86a3a80e1dd9c9ad2c4fdc505c3bd1e6b9f6e5c62083a8b14c82875c6f654e25f2665e84e22414f0d');
INSERT INTO public.hw_state_head VALUES (true, 1799121331363);
INSERT INTO public.hw_state_reader VALUES ('561018fd-9cf6-4c74-8e3e-b0c8a0290a8f', 'd038f8d3-566b-47ab-a761-9f622f05ffcb', '{default/old,default/pay,default/token}');
INSERT INTO public.hw_stats VALUES ('\x7362000101c98a4b000000', '\x01030000000000a5caf39fae3400ff72431ada');
INSERT INTO public.hw_stats VALUES ('\x7362000101c98a4b0764656661756c740000', '\x01030000000000a5caf39fae3400ff72431ada');
INSERT INTO public.hw_stats VALUES ('\x7362000101c98a4b0764656661756c740370617900', '\x01020000000000a5caf39fae3400ff26444f9c');
INSERT INTO public.hw_stats VALUES ('\x7362000101c98a4b0764656661756c7405746f6b656e00', '\x01010000000000efc4f39fae3400ff2bc5e4e2');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c98a14000000', '\x01030000000000a5caf39fae3400ff72431ada');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c98a140764656661756c740000', '\x01030000000000a5caf39fae3400ff72431ada');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c98a140764656661756c740370617900', '\x01020000000000a5caf39fae3400ff26444f9c');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c98a140764656661756c7405746f6b656e00', '\x01010000000000efc4f39fae3400ff2bc5e4e2');
INSERT INTO public.hw_stats VALUES ('\x7362016801c98960000000', '\x01030000000000a5caf39fae3400ff72431ada');
INSERT INTO public.hw_stats VALUES ('\x7362016801c989600764656661756c740000', '\x01030000000000a5caf39fae3400ff72431ada');
INSERT INTO public.hw_stats VALUES ('\x7362016801c989600764656661756c740370617900', '\x01020000000000a5caf39fae3400ff26444f9c');
INSERT INTO public.hw_stats VALUES ('\x7362016801c989600764656661756c7405746f6b656e00', '\x01010000000000efc4f39fae3400ff2bc5e4e2');
INSERT INTO public.hw_stats VALUES ('\x736205a001c98960000000', '\x01030000000000a5caf39fae3400ff72431ada');
INSERT INTO public.hw_stats VALUES ('\x736205a001c989600764656661756c740000', '\x01030000000000a5caf39fae3400ff72431ada');
INSERT INTO public.hw_stats VALUES ('\x736205a001c989600764656661756c740370617900', '\x01020000000000a5caf39fae3400ff26444f9c');
INSERT INTO public.hw_stats VALUES ('\x736205a001c989600764656661756c7405746f6b656e00', '\x01010000000000efc4f39fae3400ff2bc5e4e2');
INSERT INTO public.hw_stats VALUES ('\x7366eba3f5ac71824462a754ceea19544a2a', '\x010000000000000001000001a2e3fce55b42decab9');
INSERT INTO public.hw_tombstone OVERRIDING SYSTEM VALUE VALUES (1, '58e2ebcb-fc99-444c-86d5-241196e3b1c5', 1799121331531, false, '\x7a6801a2e3fce513795797ba56c608008841');
SELECT pg_catalog.setval('public.hw_archive_location_number_seq', 1, false);
SELECT pg_catalog.setval('public.hw_finished_number_seq', 1, false);
SELECT pg_catalog.setval('public.hw_hook_seq_seq', 3, true);
SELECT pg_catalog.setval('public.hw_member_number_seq', 1, true);
SELECT pg_catalog.setval('public.hw_notice_number_seq', 1, false);
SELECT pg_catalog.setval('public.hw_pull_offer_ordinal_seq', 1, false);
SELECT pg_catalog.setval('public.hw_quarantine_seq_seq', 1, false);
SELECT pg_catalog.setval('public.hw_replay_outcome_number_seq', 1, false);
SELECT pg_catalog.setval('public.hw_retention_batch_number_seq', 1, false);
SELECT pg_catalog.setval('public.hw_takeover_number_seq', 1, false);
SELECT pg_catalog.setval('public.hw_tombstone_number_seq', 1, true);
SELECT pg_catalog.setval('public.hw_version_change_seq', 1, false);
ALTER TABLE ONLY public.hw_archive_location
    ADD CONSTRAINT hw_archive_location_location_key UNIQUE (location);
ALTER TABLE ONLY public.hw_archive_location
    ADD CONSTRAINT hw_archive_location_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.hw_archive_writer
    ADD CONSTRAINT hw_archive_writer_pkey PRIMARY KEY (member);
ALTER TABLE ONLY public.hw_audit_count
    ADD CONSTRAINT hw_audit_count_pkey PRIMARY KEY (pool, caller);
ALTER TABLE ONLY public.hw_audit
    ADD CONSTRAINT hw_audit_digest_key UNIQUE (digest);
ALTER TABLE ONLY public.hw_audit
    ADD CONSTRAINT hw_audit_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.hw_audit_upload
    ADD CONSTRAINT hw_audit_upload_pkey PRIMARY KEY (member);
ALTER TABLE ONLY public.hw_availability
    ADD CONSTRAINT hw_availability_pkey PRIMARY KEY (singleton);
ALTER TABLE ONLY public.hw_breaker_probe
    ADD CONSTRAINT hw_breaker_probe_pkey PRIMARY KEY (sink);
ALTER TABLE ONLY public.hw_closure
    ADD CONSTRAINT hw_closure_pkey PRIMARY KEY (singleton);
ALTER TABLE ONLY public.hw_cluster
    ADD CONSTRAINT hw_cluster_pkey PRIMARY KEY (singleton);
ALTER TABLE ONLY public.hw_confirmation
    ADD CONSTRAINT hw_confirmation_pkey PRIMARY KEY (topic, member);
ALTER TABLE ONLY public.hw_dedupe_key
    ADD CONSTRAINT hw_dedupe_key_pkey PRIMARY KEY (digest);
ALTER TABLE ONLY public.hw_delivery
    ADD CONSTRAINT hw_delivery_pkey PRIMARY KEY (hook_id, sink);
ALTER TABLE ONLY public.hw_delivery_request
    ADD CONSTRAINT hw_delivery_request_pkey PRIMARY KEY (batch, ordinal);
ALTER TABLE ONLY public.hw_encryption
    ADD CONSTRAINT hw_encryption_pkey PRIMARY KEY (singleton);
ALTER TABLE ONLY public.hw_erased_event
    ADD CONSTRAINT hw_erased_event_pkey PRIMARY KEY (mark);
ALTER TABLE ONLY public.hw_event_batch
    ADD CONSTRAINT hw_event_batch_pkey PRIMARY KEY (hook_id);
ALTER TABLE ONLY public.hw_event_rule
    ADD CONSTRAINT hw_event_rule_pkey PRIMARY KEY (event_source);
ALTER TABLE ONLY public.hw_finished
    ADD CONSTRAINT hw_finished_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.hw_hook
    ADD CONSTRAINT hw_hook_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.hw_journal
    ADD CONSTRAINT hw_journal_pkey PRIMARY KEY (member, "position");
ALTER TABLE ONLY public.hw_key_proposal
    ADD CONSTRAINT hw_key_proposal_pkey PRIMARY KEY (member);
ALTER TABLE ONLY public.hw_lease
    ADD CONSTRAINT hw_lease_pkey PRIMARY KEY (sink);
ALTER TABLE ONLY public.hw_member
    ADD CONSTRAINT hw_member_id_key UNIQUE (id);
ALTER TABLE ONLY public.hw_member
    ADD CONSTRAINT hw_member_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.hw_notice
    ADD CONSTRAINT hw_notice_pkey PRIMARY KEY (member, number);
ALTER TABLE ONLY public.hw_probe_bid
    ADD CONSTRAINT hw_probe_bid_pkey PRIMARY KEY (sink, bidder);
ALTER TABLE ONLY public.hw_probe_turn
    ADD CONSTRAINT hw_probe_turn_pkey PRIMARY KEY (sink);
ALTER TABLE ONLY public.hw_problem_mute
    ADD CONSTRAINT hw_problem_mute_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.hw_pull_offer
    ADD CONSTRAINT hw_pull_offer_pkey PRIMARY KEY (sink, hook_id);
ALTER TABLE ONLY public.hw_quarantine_mirror
    ADD CONSTRAINT hw_quarantine_mirror_pkey PRIMARY KEY (member);
ALTER TABLE ONLY public.hw_quarantine
    ADD CONSTRAINT hw_quarantine_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.hw_quarantine
    ADD CONSTRAINT hw_quarantine_seq_key UNIQUE (seq);
ALTER TABLE ONLY public.hw_recovery
    ADD CONSTRAINT hw_recovery_pkey PRIMARY KEY (source);
ALTER TABLE ONLY public.hw_rejection
    ADD CONSTRAINT hw_rejection_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.hw_replay_hook
    ADD CONSTRAINT hw_replay_hook_pkey PRIMARY KEY (replay, hook_id);
ALTER TABLE ONLY public.hw_replay_outcome
    ADD CONSTRAINT hw_replay_outcome_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.hw_replay
    ADD CONSTRAINT hw_replay_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.hw_replay_tombstone
    ADD CONSTRAINT hw_replay_tombstone_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.hw_report
    ADD CONSTRAINT hw_report_pkey PRIMARY KEY (kind, member);
ALTER TABLE ONLY public.hw_retention_batch
    ADD CONSTRAINT hw_retention_batch_pkey PRIMARY KEY (finished_at, number);
ALTER TABLE ONLY public.hw_retention
    ADD CONSTRAINT hw_retention_pkey PRIMARY KEY (singleton);
ALTER TABLE ONLY public.hw_schema_history
    ADD CONSTRAINT hw_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY public.hw_sign_out
    ADD CONSTRAINT hw_sign_out_pkey PRIMARY KEY (expires_at, session);
ALTER TABLE ONLY public.hw_staged_part
    ADD CONSTRAINT hw_staged_part_pkey PRIMARY KEY (reference, start);
ALTER TABLE ONLY public.hw_state
    ADD CONSTRAINT hw_state_change_key UNIQUE (change);
ALTER TABLE ONLY public.hw_state_head
    ADD CONSTRAINT hw_state_head_pkey PRIMARY KEY (singleton);
ALTER TABLE ONLY public.hw_state
    ADD CONSTRAINT hw_state_pkey PRIMARY KEY (scope, kind, name);
ALTER TABLE ONLY public.hw_state_reader
    ADD CONSTRAINT hw_state_reader_pkey PRIMARY KEY (member);
ALTER TABLE ONLY public.hw_stats
    ADD CONSTRAINT hw_stats_pkey PRIMARY KEY (key);
ALTER TABLE ONLY public.hw_takeover
    ADD CONSTRAINT hw_takeover_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.hw_tombstone
    ADD CONSTRAINT hw_tombstone_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.hw_tombstone
    ADD CONSTRAINT hw_tombstone_subject_created_at_key UNIQUE (subject, created_at);
ALTER TABLE ONLY public.hw_trouble
    ADD CONSTRAINT hw_trouble_pkey PRIMARY KEY (key);
ALTER TABLE ONLY public.hw_trouble_report
    ADD CONSTRAINT hw_trouble_report_pkey PRIMARY KEY (key, member);
ALTER TABLE ONLY public.hw_version
    ADD CONSTRAINT hw_version_pkey PRIMARY KEY (sink, order_key);
CREATE INDEX hw_audit_by_caller ON public.hw_audit USING btree (pool, caller, id);
CREATE INDEX hw_audit_count_by_size ON public.hw_audit_count USING btree (pool, entries DESC, oldest);
CREATE INDEX hw_dedupe_key_by_expiry ON public.hw_dedupe_key USING btree (expires_at);
CREATE INDEX hw_delivery_dead ON public.hw_delivery USING btree (sink, due, seq) WHERE ((state + 0) = 1);
CREATE INDEX hw_delivery_open ON public.hw_delivery USING btree (owner, state, sink, seq) WHERE (state < 2);
CREATE INDEX hw_delivery_replayed ON public.hw_delivery USING btree (replay) WHERE (((state + 0) = 0) AND (replay IS NOT NULL));
CREATE INDEX hw_event_batch_by_hash ON public.hw_event_batch USING gin (hashes);
CREATE INDEX hw_hook_by_event ON public.hw_hook USING btree (event_source, event_key);
CREATE INDEX hw_hook_by_seq ON public.hw_hook USING btree (seq);
CREATE INDEX hw_hook_by_source ON public.hw_hook USING btree (tenant, source, seq);
CREATE INDEX hw_pull_offer_waiting ON public.hw_pull_offer USING btree (sink, ordinal) WHERE (state = 'offered'::text);
CREATE INDEX hw_pull_offer_watched ON public.hw_pull_offer USING btree (collector) WHERE (changed OR (state = 'leased'::text));
CREATE INDEX hw_quarantine_by_source ON public.hw_quarantine USING btree (tenant, source, seq);
CREATE INDEX hw_quarantine_released ON public.hw_quarantine USING btree (seq) WHERE (released_as IS NOT NULL);
CREATE INDEX hw_rejection_by_time ON public.hw_rejection USING btree (last_at, id);
CREATE INDEX hw_replay_by_state ON public.hw_replay USING btree (state, id);
CREATE INDEX hw_replay_tombstone_by_age ON public.hw_replay_tombstone USING btree (deleted_at);
CREATE INDEX hw_schema_history_s_idx ON public.hw_schema_history USING btree (success);
CREATE INDEX hw_tombstone_by_age ON public.hw_tombstone USING btree (created_at);
CREATE INDEX hw_trouble_by_use ON public.hw_trouble USING btree (used_at);
CREATE INDEX hw_version_change ON public.hw_version USING btree (sink, change);
CREATE INDEX hw_version_expiry ON public.hw_version USING btree (expires_at);
CREATE INDEX hw_version_hook ON public.hw_version USING btree (hook_id);
CREATE TRIGGER batch_changed AFTER UPDATE OF event_batch ON public.hw_hook FOR EACH ROW WHEN ((new.event_batch IS DISTINCT FROM old.event_batch)) EXECUTE FUNCTION public.hw_index_batch();
CREATE TRIGGER batch_deleted AFTER DELETE ON public.hw_hook FOR EACH ROW WHEN ((old.event_batch IS NOT NULL)) EXECUTE FUNCTION public.hw_index_batch();
CREATE TRIGGER batch_inserted AFTER INSERT ON public.hw_hook FOR EACH ROW WHEN ((new.event_batch IS NOT NULL)) EXECUTE FUNCTION public.hw_index_batch();
CREATE TRIGGER finished AFTER UPDATE OF state ON public.hw_delivery FOR EACH ROW WHEN (((old.state < 2) AND (new.state >= 2))) EXECUTE FUNCTION public.hw_queue_finished_delivery();
CREATE TRIGGER key_reclaimed BEFORE UPDATE OF hook_id ON public.hw_dedupe_key FOR EACH ROW EXECUTE FUNCTION public.hw_key_reclaimed();
CREATE TRIGGER owner_changed AFTER UPDATE OF owner ON public.hw_delivery FOR EACH ROW WHEN (((old.owner <> 0) AND (new.owner <> old.owner) AND (old.state < 2))) EXECUTE FUNCTION public.hw_notify_former_owner();
CREATE TRIGGER replayed_delivery_ended AFTER UPDATE OF state ON public.hw_delivery FOR EACH ROW WHEN (((new.replay IS NOT NULL) AND (old.state = 0) AND (new.state <> 0))) EXECUTE FUNCTION public.hw_record_replay_outcome();
CREATE TRIGGER taken_over AFTER UPDATE OF incarnation ON public.hw_member FOR EACH ROW WHEN (((old.incarnation IS NOT NULL) AND (new.incarnation IS NULL) AND (new.revoked_by IS NOT NULL))) EXECUTE FUNCTION public.hw_record_takeover();
CREATE TRIGGER uploaded_finished AFTER INSERT ON public.hw_delivery FOR EACH ROW WHEN ((new.state >= 2)) EXECUTE FUNCTION public.hw_queue_finished_delivery();
CREATE TRIGGER without_deliveries AFTER INSERT ON public.hw_hook FOR EACH ROW WHEN ((cardinality(new.sinks) = 0)) EXECUTE FUNCTION public.hw_queue_hook();
ALTER TABLE ONLY public.hw_trouble_report
    ADD CONSTRAINT hw_trouble_report_key_fkey FOREIGN KEY (key) REFERENCES public.hw_trouble(key) ON DELETE CASCADE;
