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
INSERT INTO public.hw_audit VALUES (1799071136752001, '761d1502-8d8e-3c95-839a-3fdb0f664c21', 0, -8156879788420213188, 'first', '\x01000001a2e0fefbf005616c6963650561646d696e093132372e302e302e3104504f5354000000282f6170692f76312f73696e6b732f64656661756c742f70617274732f7061757365642f706175736500c85d04671d');
INSERT INTO public.hw_audit VALUES (1799071138695001, '89454bfd-61e6-39db-ace4-be43ecf81f55', 0, -8156879788420213188, 'first', '\x01000001a2e0ff038705616c6963650561646d696e093132372e302e302e3104504f53540000002b2f6170692f76312f73696e6b732f64656661756c742f7265706c617965642f626568696e642f706175736500c8dda58abd');
INSERT INTO public.hw_audit VALUES (1799071138771001, '0e946bdc-07f2-3c39-a109-ebdba46062f9', 0, -8156879788420213188, 'first', '\x01000001a2e0ff03d305616c6963650561646d696e093132372e302e302e3104504f53540000000f2f6170692f76312f7265706c61797300c9b8003ef2');
INSERT INTO public.hw_audit VALUES (1799071141615001, '246c3640-bf2a-3451-b750-9f90854e71c5', 0, -8156879788420213188, 'first', '\x01000001a2e0ff0eef05616c6963650561646d696e093132372e302e302e3104504f5354000000212f6170692f76312f74656e616e74732f61636d652f736f75726365732f6d61646500c914522aca');
INSERT INTO public.hw_audit VALUES (1799071141729001, '675a296e-05e1-3fc7-a2dc-66bbb47afd59', 0, -8156879788420213188, 'first', '\x01000001a2e0ff0f6105616c6963650561646d696e093132372e302e302e3103505554000000352f6170692f76312f70726f626c656d732f646561645f6c6574746572732e64656661756c742e77686f6c652e646561642f6d75746500c8cfb3c029');
INSERT INTO public.hw_audit_count VALUES (0, -8156879788420213188, 5, 1799071136752001);
INSERT INTO public.hw_audit_upload VALUES ('3dfcac48-266b-4f98-9c64-34a16dfa84e9', 5, 1799071141729);
INSERT INTO public.hw_availability VALUES (true, '1799071127.809342 16384 16838', 1799071135123);
INSERT INTO public.hw_cluster VALUES (true, '4e3b22b3-2e6e-4091-b31d-5b87929b25df', 0, 1796428800000, 0);
INSERT INTO public.hw_confirmation VALUES ('erasure', 1, 0);
INSERT INTO public.hw_confirmation VALUES ('state', 1, 1799071141532);
INSERT INTO public.hw_dedupe_key VALUES ('1a396817-5f79-262b-ddd9-9b55ed928d0f', '01a2e0fe-fca0-7923-89c1-5636d7a1bbd7', 1799330336969, '\x750764656661756c74057061727473027031', 1799071136969);
INSERT INTO public.hw_dedupe_key VALUES ('fdc80c40-f1cb-43d3-b88a-56ee80dc2aa0', '01a2e0fe-fca0-7923-89c1-5636d7a1bbd8', 1799330336969, '\x750764656661756c74057061727473027032', 1799071136969);
INSERT INTO public.hw_dedupe_key VALUES ('27bc8b2a-869c-1a48-fd15-69707a9611fe', '01a2e0fe-fd0d-7f97-ba4c-f08202e2cad2', 1799330337074, '\x750764656661756c74057061727473027034', 1799071137074);
INSERT INTO public.hw_dedupe_key VALUES ('cef2685a-b144-9e39-89a4-89e39f59f0a0', '01a2e0fe-fd0d-7f97-ba4c-f08202e2cad1', 1799330337074, '\x750764656661756c74057061727473027033', 1799071137074);
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-fca0-7923-89c1-5636d7a1bbd7', 1, 28, 1, 5, 0, 1799071136928, 0, 0, 'default/parts/paused', NULL, NULL);
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-fca0-7923-89c1-5636d7a1bbd8', 2, 25, 1, 5, 0, 1799071136928, 0, 0, 'default/parts/paused', NULL, NULL);
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-fd0d-7f97-ba4c-f08202e2cad1', 4, 28, 1, 6, 0, 1799071137037, 0, 0, 'default/parts/paused', NULL, NULL);
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-fd0d-7f97-ba4c-f08202e2cad2', 5, 25, 1, 6, 0, 1799071137037, 0, 0, 'default/parts/paused', NULL, NULL);
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-fca0-7923-89c1-5636d7a1bbd7', 1, 28, 1, 5, 0, 1799071137281, 1, 1, 'default/parts/dead', NULL, '\x010300000001000001a2e0fefe01000001a2e0fefdfe00000008485454502034313000000000000000000000000000000000fffffffe000001050000019a000000704151414141515541414147614177414341414141424552686447554141414164545739754c4341774e43424b595734674d6a41794e7941784d7a6f314f446f314e794248545651414141414f5132397564475675644331735a57356e64476741414141424d4141416e6434316b513d3d1923a30e');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-fca0-7923-89c1-5636d7a1bbd8', 2, 25, 1, 5, 0, 1799071137268, 1, 1, 'default/parts/dead', NULL, '\x010300000001000001a2e0fefdf4000001a2e0fefdec00000008485454502034313000000000000000000000000000000000fffffffe000000f30000019a000000704151414141504d41414147614177414341414141424552686447554141414164545739754c4341774e43424b595734674d6a41794e7941784d7a6f314f446f314e794248545651414141414f5132397564475675644331735a57356e64476741414141424d414141507536612f413d3daf9cbf5b');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-fd0d-7f97-ba4c-f08202e2cad1', 4, 28, 1, 6, 0, 1799071137281, 1, 1, 'default/parts/dead', NULL, '\x010300000001000001a2e0fefe01000001a2e0fefdfc00000008485454502034313000000000000000000000000000000000fffffffe000000aa0000019a0000007041514141414b6f41414147614177414341414141424552686447554141414164545739754c4341774e43424b595734674d6a41794e7941784d7a6f314f446f314e794248545651414141414f5132397564475675644331735a57356e64476741414141424d4141416d6c42304e413d3d6066e078');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-fd0d-7f97-ba4c-f08202e2cad2', 5, 25, 1, 6, 0, 1799071137281, 1, 1, 'default/parts/dead', NULL, '\x010300000001000001a2e0fefe01000001a2e0fefdfa00000008485454502034313000000000000000000000000000000000fffffffe000000a60000019a0000007041514141414b5941414147614177414341414141424552686447554141414164545739754c4341774e43424b595734674d6a41794e7941784d7a6f314f446f314e794248545651414141414f5132397564475675644331735a57356e64476741414141424d4141416755636b56413d3d8c5b09cf');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-fd5c-721d-8fb5-ffc3c05195d2', 6, 67, 1, 7, 0, 1799071137281, 1, 1, 'default/whole/dead', NULL, '\x010300000001000001a2e0fefe01000001a2e0fefdfb00000008485454502034313000000000000000000000000000000000fffffffe0000008c0000019a000000704151414141497741414147614177414341414141424552686447554141414164545739754c4341774e43424b595734674d6a41794e7941784d7a6f314f446f314e794248545651414141414f5132397564475675644331735a57356e64476741414141424d41414149785a7771773d3d02999be4');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-fd7c-7210-a28d-eef8e690d509', 8, 11, 1, 8, 0, 1799071137331, 1, 3, 'default/old/out', NULL, '\x010200000001000001a2e0fefe33000001a2e0fefe080000000000000000000000000000000000000000fffffffe00000071000000cc000000003766ce0b');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-fd7c-7210-a28d-eef8e690d50a', 9, 11, 1, 8, 0, 1799071137331, 1, 3, 'default/old/out', NULL, '\x010200000001000001a2e0fefe33000001a2e0fefe1d0000000000000000000000000000000000000000fffffffe00000081000000cc0000000013a5874a');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-fdba-7dd2-a0c2-10c0bbea1de1', 10, 47, 1, 10, 0, 1799071137357, 1, 3, 'default/states/dated', NULL, '\x010200000001000001a2e0fefe4d000001a2e0fefe4c0000000000000000000000000000000000000000fffffffe00000004000000cc0000000075eaa944');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-fdba-7dd2-a0c2-10c0bbea1de1', 10, 47, 1, 9, 0, 1799071137326, 1, 1, 'default/states/dead', NULL, '\x010300000001000001a2e0fefe2e000001a2e0fefe0800000008485454502034313000000000000000000000000000000000fffffffe0000002e0000019a000000704151414141433441414147614177414341414141424552686447554141414164545739754c4341774e43424b595734674d6a41794e7941784d7a6f314f446f314e794248545651414141414f5132397564475675644331735a57356e64476741414141424d4141417478633235513d3d9b08f1e5');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-fdba-7dd2-a0c2-10c0bbea1de1', 10, 47, 1, 11, 0, 1799071137358, 1, 3, 'default/states/numbered', NULL, '\x010200000001000001a2e0fefe4e000001a2e0fefe4d0000000000000000000000000000000000000000fffffffe00000008000000cc000000005f838591');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff0e-725a-a97f-a0f11e7fb36f', 11, 45, 1, 13, 0, 1799071137586, 1, 1, 'default/states/dead', NULL, '\x010300000001000001a2e0feff32000001a2e0feff3100000008485454502034313000000000000000000000000000000000fffffffe000000090000019a000000704151414141416b41414147614177414341414141424552686447554141414164545739754c4341774e43424b595734674d6a41794e7941784d7a6f314f446f314e794248545651414141414f5132397564475675644331735a57356e64476741414141424d414141384c5a5433513d3daf21c8f7');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff27-7331-9515-114e815f8895', 12, 17, 1, 14, 0, 1799071137606, 1, 1, 'default/bursts/dead', NULL, '\x010300000001000001a2e0feff46000001a2e0feff4300000008485454502034313000000000000000000000000000000000fffffffe0000000a0000019a000000704151414141416f41414147614177414341414141424552686447554141414164545739754c4341774e43424b595734674d6a41794e7941784d7a6f314f446f314e794248545651414141414f5132397564475675644331735a57356e64476741414141424d414141396e4f4878513d3d7d44a168');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff27-7331-9515-114e815f8895', 12, 17, 1, 14, 0, 1799157537575, 0, 0, 'default/bursts/delayed', NULL, '\x010100000000000001a2e6255b2700000000000000000000001177616974696e6720666f722064656c6179f3fb729c');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff48-7d82-b3c5-78168368b903', 13, 17, 1, 15, 0, 1799157537608, 0, 0, 'default/bursts/delayed', NULL, '\x010100000000000001a2e6255b4800000000000000000000001177616974696e6720666f722064656c6179f63c9e5c');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff61-747e-97a1-11924bb898be', 14, 7, 1, 17, 0, 1799071137633, 0, 0, 'default/pulled/offered', NULL, NULL);
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff48-7d82-b3c5-78168368b903', 13, 17, 1, 18, 0, 1799071137608, 0, 0, 'default/bursts/long', NULL, NULL);
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff48-7d82-b3c5-78168368b903', 13, 17, 1, 20, 0, 1799071137608, 0, 0, 'default/bursts/short', NULL, NULL);
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff61-747e-97a1-11924bb898be', 14, 7, 1, 21, 0, 1799071137633, 0, 0, 'default/pulled/leased', NULL, NULL);
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff7d-72d4-a570-63babb062fef', 15, 7, 1, 21, 0, 1799071137661, 0, 0, 'default/pulled/leased', NULL, NULL);
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff0e-725a-a97f-a0f11e7fb36f', 11, 45, 1, 22, 0, 1799071137746, 0, 3, 'default/states/dated', NULL, '\x010200000000000001a2e0feffd2000000000000000000000046736b69707065642062792076657273696f6e3a20737570657273656465642062792030316132653066652d666462612d376464322d613063322d313063306262656131646531ea8c2cc3');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff48-7d82-b3c5-78168368b903', 13, 17, 1, 15, 0, 1799071137637, 1, 1, 'default/bursts/dead', NULL, '\x010300000001000001a2e0feff65000001a2e0feff6400000008485454502034313000000000000000000000000000000000fffffffe0000000b0000019a000000704151414141417341414147614177414341414141424552686447554141414164545739754c4341774e43424b595734674d6a41794e7941784d7a6f314f446f314e794248545651414141414f5132397564475675644331735a57356e64476741414141424d414141434a546d59673d3dc417855e');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff61-747e-97a1-11924bb898be', 14, 7, 1, 17, 0, 1799071137666, 1, 1, 'default/pulled/dead', NULL, '\x010300000001000001a2e0feff82000001a2e0feff8200000008485454502034313000000000000000000000000000000000fffffffe0000000a0000019a000000704151414141416f41414147614177414341414141424552686447554141414164545739754c4341774e43424b595734674d6a41794e7941784d7a6f314f446f314e794248545651414141414f5132397564475675644331735a57356e64476741414141424d414141396e4f4878513d3da5c14d98');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff7d-72d4-a570-63babb062fef', 15, 7, 1, 19, 0, 1799071137705, 1, 1, 'default/pulled/dead', NULL, '\x010300000001000001a2e0feffa9000001a2e0feffa400000008485454502034313000000000000000000000000000000000fffffffe0000000a0000019a000000704151414141416f41414147614177414341414141424552686447554141414164545739754c4341774e43424b595734674d6a41794e7941784d7a6f314f446f314e794248545651414141414f5132397564475675644331735a57356e64476741414141424d414141396e4f4878513d3d60ae6b86');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff0e-725a-a97f-a0f11e7fb36f', 11, 45, 1, 23, 0, 1799071137784, 0, 3, 'default/states/numbered', NULL, '\x010200000000000001a2e0fefff8000000000000000000000046736b69707065642062792076657273696f6e3a20737570657273656465642062792030316132653066652d666462612d376464322d613063322d3130633062626561316465310edd082e');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff27-7331-9515-114e815f8895', 12, 17, 1, 18, 0, 1799157537575, 0, 0, 'default/bursts/long', NULL, '\x010100000000000001a2e6255b2700000000000000000000001477616974696e6720666f72206465626f756e6365082297d8');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff27-7331-9515-114e815f8895', 12, 17, 1, 20, 0, 1799071227575, 0, 0, 'default/bursts/short', NULL, '\x010100000000000001a2e1005eb700000000000000000000001477616974696e6720666f72206465626f756e6365b7dafa5b');
INSERT INTO public.hw_delivery VALUES ('01a2e0fe-ff61-747e-97a1-11924bb898be', 14, 7, 1, 17, 0, 1799071197850, 1, 0, 'default/pulled/failed', NULL, '\x010100000001000001a2e0ffea9a000001a2e0ff003a0000001872656a65637465642062792074686520636f6e73756d657200000000000000000000000000000000fffffffe000000180000000000000044415141414142674141414141417741414141787664585167623259676333527659327341414141414141414141414141414141414141476934502f716d674342443033469e21f1e1');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0da9', 16, 1, 1, 32, 1799071138826, 1799071138826, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff00fc000001a2e0ff00f90000000000000000000000000000000000000000fffffffe0000007b000000cc00000000ce941f68');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0da9', 16, 1, 1, 32, 1799071138826, 1799071138926, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff046e000001a2e0ff046c0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff040a0000000000000001000001a2e0ff00f900000000fffffffe00000007000000cc0000002041514141414163414141444d41414141414877414141444d414239377544413dc7267316');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0daa', 17, 1, 1, 35, 1799071138957, 1799071139079, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0507000001a2e0ff05060000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff048d0000000000000001000001a2e0ff00fc00000000fffffffe0000000e000000cc0000002041514141414134414141444d41414141414834414141444d414a45366c756b3d34dc2bca');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db9', 32, 1, 1, 45, 1799071139382, 1799071139382, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0168000001a2e0ff01610000000000000000000000000000000000000000fffffffe00000082000000cc00000000aa103f7c');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db9', 32, 1, 1, 45, 1799071139382, 1799071139490, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff06a2000001a2e0ff06a00000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff06360000000000000001000001a2e0ff017700000000fffffffe00000009000000cc000000204151414141416b414141444d41414141414759414141444d41414a304f7a343d2080fbea');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dba', 33, 1, 1, 48, 1799071139510, 1799071139510, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0168000001a2e0ff01620000000000000000000000000000000000000000fffffffe00000078000000cc0000000013077b9a');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbb', 34, 1, 1, 48, 1799071139510, 1799071139510, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff014d000001a2e0ff013e0000000000000000000000000000000000000000fffffffe00000053000000cc00000000bb87bd4f');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbc', 35, 1, 1, 48, 1799071139510, 1799071139510, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff017d000001a2e0ff01700000000000000000000000000000000000000000fffffffe00000085000000cc0000000076f3d009');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbd', 36, 1, 1, 48, 1799071139510, 1799071139510, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff014d000001a2e0ff01450000000000000000000000000000000000000000fffffffe00000059000000cc000000004045d3f6');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbe', 37, 1, 1, 48, 1799071139510, 1799071139510, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0168000001a2e0ff01610000000000000000000000000000000000000000fffffffe00000069000000cc000000009671da1a');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dba', 33, 1, 1, 48, 1799071139510, 1799071139616, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0720000001a2e0ff071f0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff06b60000000000000001000001a2e0ff014500000000fffffffe00000007000000cc0000002041514141414163414141444d41414141414449414141444d414267416248413d5852ceb5');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbb', 34, 1, 1, 48, 1799071139510, 1799071139616, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0720000001a2e0ff071f0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff06b60000000000000001000001a2e0ff017500000000fffffffe00000006000000cc0000002041514141414159414141444d41414141414749414141444d414c47472b71513d6c6731b9');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbc', 35, 1, 1, 48, 1799071139510, 1799071139616, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0720000001a2e0ff071f0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff06b60000000000000001000001a2e0ff017400000000fffffffe00000006000000cc0000002041514141414159414141444d41414141414749414141444d414c47472b71513da56ac2d3');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbf', 38, 1, 1, 51, 1799071139629, 1799071139629, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff017d000001a2e0ff01700000000000000000000000000000000000000000fffffffe0000005f000000cc0000000021b05746');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc0', 39, 1, 1, 51, 1799071139629, 1799071139629, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0168000001a2e0ff01620000000000000000000000000000000000000000fffffffe0000004f000000cc000000004b7b01e1');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc1', 40, 1, 1, 51, 1799071139629, 1799071139629, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff013c000001a2e0ff01380000000000000000000000000000000000000000fffffffe00000025000000cc0000000061d85a0e');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbf', 38, 1, 1, 51, 1799071139629, 1799071139762, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff07b2000001a2e0ff07b10000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff072d0000000000000001000001a2e0ff013200000000fffffffe00000010000000cc0000002041514141414241414141444d41414141414234414141444d41426a464e6c553d3fb9797f');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc0', 39, 1, 1, 51, 1799071139629, 1799071139762, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff07b2000001a2e0ff07b10000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff072d0000000000000001000001a2e0ff017400000000fffffffe00000010000000cc0000002041514141414241414141444d41414141414745414141444d414c56327237383d43a9085b');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc1', 40, 1, 1, 51, 1799071139629, 1799071139751, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff07a7000001a2e0ff07a40000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff072d0000000000000001000001a2e0ff017400000000fffffffe00000002000000cc0000002041514141414149414141444d41414141414673414141444d414f43664c65513dae1da572');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc2', 41, 1, 1, 54, 1799071139748, 1799071139923, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0853000001a2e0ff08530000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff07a40000000000000001000001a2e0ff017400000000fffffffe00000008000000cc0000002041514141414167414141444d4141414141466f414141444d41504c787a2b513d1d19910a');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0daa', 17, 1, 1, 35, 1799071138957, 1799071138957, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff00e6000001a2e0ff00df0000000000000000000000000000000000000000fffffffe00000061000000cc00000000308b4aaf');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcb', 50, 1, 1, 58, 1799071139995, 1799071139995, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01c8000001a2e0ff01c80000000000000000000000000000000000000000fffffffe00000067000000cc00000000c01a5891');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcc', 51, 1, 1, 58, 1799071139995, 1799071139995, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01d1000001a2e0ff01cc0000000000000000000000000000000000000000fffffffe00000054000000cc0000000054465a5e');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcc', 51, 1, 1, 58, 1799071139995, 1799071140084, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff08f4000001a2e0ff08f30000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff089b0000000000000001000001a2e0ff01c600000000fffffffe0000000b000000cc0000002041514141414173414141444d41414141414863414141444d414f4a566d68733da842ddae');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcd', 52, 1, 1, 61, 1799071140107, 1799071140107, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01d1000001a2e0ff01cc0000000000000000000000000000000000000000fffffffe00000053000000cc0000000093269444');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcd', 52, 1, 1, 61, 1799071140107, 1799071140210, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0972000001a2e0ff09700000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff090b0000000000000001000001a2e0ff01cc00000000fffffffe00000009000000cc000000204151414141416b414141444d41414141414634414141444d4143654b425a493da04090c3');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddd', 68, 1, 1, 73, 1799071140559, 1799071140683, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0b4b000001a2e0ff0b4a0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0acf0000000000000001000001a2e0ff022800000000fffffffe00000006000000cc0000002041514141414159414141444d41414141414a49414141444d414f5a794d436f3d1d533b31');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddc', 67, 1, 1, 73, 1799071140559, 1799071140685, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0b4d000001a2e0ff0b4d0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0acf0000000000000001000001a2e0ff022800000000fffffffe00000009000000cc000000204151414141416b414141444d41414141414a49414141444d414f64317873633d14c4c7e5');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dde', 69, 1, 1, 76, 1799071140675, 1799071140814, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0bce000001a2e0ff0bcd0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0b430000000000000001000001a2e0ff022800000000fffffffe00000008000000cc0000002041514141414167414141444d41414141414a49414141444d414944374f38593d056aabf8');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddf', 70, 1, 1, 76, 1799071140675, 1799071140814, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0bce000001a2e0ff0bcd0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0b430000000000000001000001a2e0ff022800000000fffffffe00000008000000cc0000002041514141414167414141444d41414141414a45414141444d414c52483842773d772f6333');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de0', 71, 1, 1, 76, 1799071140675, 1799071140814, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0bce000001a2e0ff0bce0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0b430000000000000001000001a2e0ff022800000000fffffffe00000008000000cc0000002041514141414167414141444d41414141414a45414141444d414c52483842773d30168b65');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de1', 72, 1, 1, 76, 1799071140675, 1799071140809, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0bc9000001a2e0ff0bc80000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0b430000000000000001000001a2e0ff021f00000000fffffffe00000002000000cc0000002041514141414149414141444d41414141414967414141444d4141596a4f6a303d07760b3f');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dae', 21, 1, 1, 39, 1799071139093, 1799071139093, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff00ec000001a2e0ff00e80000000000000000000000000000000000000000fffffffe00000063000000cc00000000c9539fcb');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0daf', 22, 1, 1, 39, 1799071139093, 1799071139093, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff00e6000001a2e0ff00df0000000000000000000000000000000000000000fffffffe0000005a000000cc000000000e4b0070');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db0', 23, 1, 1, 39, 1799071139093, 1799071139093, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff00fc000001a2e0ff00f90000000000000000000000000000000000000000fffffffe00000073000000cc0000000076e7edff');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dae', 21, 1, 1, 39, 1799071139093, 1799071139215, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff058f000001a2e0ff058f0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff05150000000000000001000001a2e0ff00f900000000fffffffe00000009000000cc000000204151414141416b414141444d41414141414851414141444d41426e3071384d3d3311b7be');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0daf', 22, 1, 1, 39, 1799071139093, 1799071139223, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0597000001a2e0ff05920000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff05150000000000000001000001a2e0ff00fc00000000fffffffe00000009000000cc000000204151414141416b414141444d41414141414863414141444d4143314959426b3d485acdca');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db0', 23, 1, 1, 39, 1799071139093, 1799071139222, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0596000001a2e0ff05920000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff05150000000000000001000001a2e0ff00f900000000fffffffe00000009000000cc000000204151414141416b414141444d4141414141484d414141444d414a2b395632343d45340730');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db2', 25, 1, 1, 42, 1799071139236, 1799071139236, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0123000001a2e0ff01220000000000000000000000000000000000000000fffffffe00000095000000cc00000000025714c2');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db3', 26, 1, 1, 42, 1799071139236, 1799071139236, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0110000001a2e0ff010f0000000000000000000000000000000000000000fffffffe00000082000000cc000000007338988e');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db2', 25, 1, 1, 42, 1799071139236, 1799071139349, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0615000001a2e0ff06120000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff05a40000000000000001000001a2e0ff010f00000000fffffffe00000007000000cc0000002041514141414163414141444d41414141414951414141444d4143694a6171453d7d01d4f0');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db3', 26, 1, 1, 42, 1799071139236, 1799071139349, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0615000001a2e0ff06120000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff05a40000000000000001000001a2e0ff00f800000000fffffffe00000006000000cc0000002041514141414159414141444d41414141414777414141444d414c6a356451383d557acbd8');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db4', 27, 1, 1, 42, 1799071139236, 1799071139349, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0615000001a2e0ff06120000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff05a40000000000000001000001a2e0ff012200000000fffffffe00000006000000cc0000002041514141414159414141444d41414141414a55414141444d414741377a49633da207ff59');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db5', 28, 1, 1, 42, 1799071139236, 1799071139349, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0615000001a2e0ff06110000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff05a40000000000000001000001a2e0ff011d00000000fffffffe00000006000000cc0000002041514141414159414141444d41414141414938414141444d414275395247553d5d4d2f93');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db6', 29, 1, 1, 45, 1799071139382, 1799071139382, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0110000001a2e0ff010f0000000000000000000000000000000000000000fffffffe00000081000000cc000000006a9794a7');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db7', 30, 1, 1, 45, 1799071139382, 1799071139382, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0110000001a2e0ff010f0000000000000000000000000000000000000000fffffffe00000075000000cc000000005ceede93');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db8', 31, 1, 1, 45, 1799071139382, 1799071139382, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff011d000001a2e0ff011c0000000000000000000000000000000000000000fffffffe00000082000000cc000000001c43eff9');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db6', 29, 1, 1, 45, 1799071139382, 1799071139490, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff06a2000001a2e0ff069c0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff06360000000000000001000001a2e0ff011000000000fffffffe00000006000000cc0000002041514141414159414141444d41414141414949414141444d41435a2b4142513d64c27f04');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db7', 30, 1, 1, 45, 1799071139382, 1799071139490, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff06a2000001a2e0ff069c0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff06360000000000000001000001a2e0ff011000000000fffffffe00000006000000cc0000002041514141414159414141444d41414141414867414141444d414d6f41636b593dc2480dfa');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db8', 31, 1, 1, 45, 1799071139382, 1799071139490, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff06a2000001a2e0ff06a00000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff06360000000000000001000001a2e0ff011000000000fffffffe00000009000000cc000000204151414141416b414141444d41414141414855414141444d41506245774e6f3d914f1609');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc6', 45, 1, 1, 55, 1799071139881, 1799071139881, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff017e000001a2e0ff01750000000000000000000000000000000000000000fffffffe0000004f000000cc00000000ebcf8573');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc7', 46, 1, 1, 55, 1799071139881, 1799071139881, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff017e000001a2e0ff01730000000000000000000000000000000000000000fffffffe0000004d000000cc000000000ed9973c');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc3', 42, 1, 1, 54, 1799071139748, 1799071139938, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0862000001a2e0ff08600000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff07a40000000000000001000001a2e0ff016300000000fffffffe00000014000000cc0000002041514141414251414141444d41414141414567414141444d4143526a534d453d68eec9d4');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc4', 43, 1, 1, 54, 1799071139748, 1799071139948, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff086c000001a2e0ff08650000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff07a40000000000000001000001a2e0ff016200000000fffffffe00000012000000cc0000002041514141414249414141444d41414141414563414141444d414a626d3149513d1b8c0fa5');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc6', 45, 1, 1, 55, 1799071139881, 1799071139971, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0883000001a2e0ff08810000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff08290000000000000001000001a2e0ff013200000000fffffffe0000000e000000cc0000002041514141414134414141444d41414141414267414141444d41484f7a5444733dc520c3dd');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc7', 46, 1, 1, 55, 1799071139881, 1799071139971, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0883000001a2e0ff08820000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff08290000000000000001000001a2e0ff017000000000fffffffe0000000e000000cc0000002041514141414134414141444d41414141414573414141444d41496b483744513d775b75e1');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc8', 47, 1, 1, 55, 1799071139881, 1799071139971, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0883000001a2e0ff08820000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff08290000000000000001000001a2e0ff016d00000000fffffffe0000000e000000cc0000002041514141414134414141444d41414141414563414141444d414676307731773d22338f25');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc9', 48, 1, 1, 58, 1799071139995, 1799071139995, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01a7000001a2e0ff01970000000000000000000000000000000000000000fffffffe00000048000000cc00000000ce1a2052');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc9', 48, 1, 1, 58, 1799071139995, 1799071140083, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff08f3000001a2e0ff08f20000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff089b0000000000000001000001a2e0ff017500000000fffffffe0000000b000000cc0000002041514141414173414141444d41414141414459414141444d41414e6871756b3db41d851d');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dce', 53, 1, 1, 61, 1799071140107, 1799071140107, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01a7000001a2e0ff019f0000000000000000000000000000000000000000fffffffe00000026000000cc000000009c4c1963');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dce', 53, 1, 1, 61, 1799071140107, 1799071140213, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0975000001a2e0ff09740000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff090b0000000000000001000001a2e0ff01c800000000fffffffe0000000b000000cc0000002041514141414173414141444d41414141414641414141444d414f486f6344733dbb175e5b');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcf', 54, 1, 1, 61, 1799071140107, 1799071140210, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0972000001a2e0ff09700000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff090b0000000000000001000001a2e0ff01cc00000000fffffffe00000007000000cc0000002041514141414163414141444d4141414141464d414141444d41487a415367383da4855806');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd1', 56, 1, 1, 64, 1799071140221, 1799071140221, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01d1000001a2e0ff01cc0000000000000000000000000000000000000000fffffffe00000041000000cc000000000bbcddfa');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd2', 57, 1, 1, 64, 1799071140221, 1799071140221, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01a7000001a2e0ff019f0000000000000000000000000000000000000000fffffffe00000014000000cc00000000eec17763');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd1', 56, 1, 1, 64, 1799071140221, 1799071140336, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff09f0000001a2e0ff09f00000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff097d0000000000000001000001a2e0ff019f00000000fffffffe0000000a000000cc000000204151414141416f414141444d41414141414359414141444d414b546a5a39593d2b255411');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd2', 57, 1, 1, 64, 1799071140221, 1799071140340, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff09f4000001a2e0ff09f30000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff097d0000000000000001000001a2e0ff01e300000000fffffffe0000000d000000cc0000002041514141414130414141444d4141414141466f414141444d4141366f7342413d9a456713');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd3', 58, 1, 1, 64, 1799071140221, 1799071140337, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff09f1000001a2e0ff09f00000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff097d0000000000000001000001a2e0ff019f00000000fffffffe00000009000000cc000000204151414141416b414141444d41414141414251414141444d414a49453571553dbe0e9654');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd4', 59, 1, 1, 67, 1799071140340, 1799071140340, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01e7000001a2e0ff01e20000000000000000000000000000000000000000fffffffe0000004d000000cc000000007b7b1844');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd5', 60, 1, 1, 67, 1799071140340, 1799071140340, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01d9000001a2e0ff01d60000000000000000000000000000000000000000fffffffe00000041000000cc00000000a830d66c');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd4', 59, 1, 1, 67, 1799071140340, 1799071140444, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0a5c000001a2e0ff0a5c0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff09f40000000000000001000001a2e0ff019f00000000fffffffe00000004000000cc0000002041514141414151414141444d4141414141424d414141444d414e70584675633dcbda8e07');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd5', 60, 1, 1, 67, 1799071140340, 1799071140445, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0a5d000001a2e0ff0a5d0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff09f40000000000000001000001a2e0ff01df00000000fffffffe00000004000000cc0000002041514141414151414141444d4141414141456f414141444d414a7470446a513d33bdb36b');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd6', 61, 1, 1, 67, 1799071140340, 1799071140448, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0a60000001a2e0ff0a600000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff09f40000000000000001000001a2e0ff01d600000000fffffffe00000004000000cc0000002041514141414151414141444d41414141414545414141444d414d2f543366453d62255d0f');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd7', 62, 1, 1, 70, 1799071140452, 1799071140452, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01d9000001a2e0ff01d50000000000000000000000000000000000000000fffffffe00000040000000cc00000000584de433');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd8', 63, 1, 1, 70, 1799071140452, 1799071140452, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01d9000001a2e0ff01d50000000000000000000000000000000000000000fffffffe00000040000000cc00000000584de433');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd7', 62, 1, 1, 70, 1799071140452, 1799071140574, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0ade000001a2e0ff0adc0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0a640000000000000001000001a2e0ff01e200000000fffffffe00000006000000cc0000002041514141414159414141444d41414141414530414141444d414e4939434a733d77a894cb');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd8', 63, 1, 1, 70, 1799071140452, 1799071140574, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0ade000001a2e0ff0adc0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0a640000000000000001000001a2e0ff01e200000000fffffffe00000006000000cc0000002041514141414159414141444d41414141414530414141444d414e4939434a733d77a894cb');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd9', 64, 1, 1, 70, 1799071140452, 1799071140577, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0ae1000001a2e0ff0ae10000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0a640000000000000001000001a2e0ff01df00000000fffffffe0000000b000000cc0000002041514141414173414141444d4141414141456f414141444d414a70752b4e6b3d43aa26c8');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddb', 66, 1, 1, 73, 1799071140559, 1799071140559, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0205000001a2e0ff02050000000000000000000000000000000000000000fffffffe0000006e000000cc00000000b1461460');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddc', 67, 1, 1, 73, 1799071140559, 1799071140559, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0200000001a2e0ff01ff0000000000000000000000000000000000000000fffffffe00000068000000cc00000000df1746e5');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddd', 68, 1, 1, 73, 1799071140559, 1799071140559, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0200000001a2e0ff01fe0000000000000000000000000000000000000000fffffffe00000068000000cc0000000020723747');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddb', 66, 1, 1, 73, 1799071140559, 1799071140683, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0b4b000001a2e0ff0b4a0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0acf0000000000000001000001a2e0ff01d500000000fffffffe00000007000000cc0000002041514141414163414141444d41414141414438414141444d414358444b41453d336db79c');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dde', 69, 1, 1, 76, 1799071140675, 1799071140675, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0200000001a2e0ff01fe0000000000000000000000000000000000000000fffffffe00000067000000cc000000005f610bca');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddf', 70, 1, 1, 76, 1799071140675, 1799071140675, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01fb000001a2e0ff01f30000000000000000000000000000000000000000fffffffe0000005c000000cc00000000f5e8e696');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de0', 71, 1, 1, 76, 1799071140675, 1799071140675, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01e8000001a2e0ff01e30000000000000000000000000000000000000000fffffffe0000004c000000cc00000000068988d3');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de1', 72, 1, 1, 76, 1799071140675, 1799071140675, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01e8000001a2e0ff01e50000000000000000000000000000000000000000fffffffe0000002f000000cc000000002c7452e7');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de2', 73, 1, 1, 78, 1799071140786, 1799071140786, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01e7000001a2e0ff01e30000000000000000000000000000000000000000fffffffe00000027000000cc00000000ea295f23');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de3', 74, 1, 1, 78, 1799071140786, 1799071140786, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01e8000001a2e0ff01e30000000000000000000000000000000000000000fffffffe00000024000000cc00000000852f6477');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de2', 73, 1, 1, 78, 1799071140786, 1799071140820, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0bd4000001a2e0ff0bd30000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0bb20000000000000001000001a2e0ff021d00000000fffffffe00000007000000cc0000002041514141414163414141444d41414141414955414141444d414d65354162673defd738b8');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de3', 74, 1, 1, 78, 1799071140786, 1799071140820, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0bd4000001a2e0ff0bd30000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0bb20000000000000001000001a2e0ff021800000000fffffffe00000006000000cc0000002041514141414159414141444d41414141414941414141444d415033796f4e633db163d57f');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de9', 80, 1, 1, 26, 0, 1799071138299, 1, 3, 'default/replayed/behind', NULL, '\x010200000001000001a2e0ff01fb000001a2e0ff01eb0000000000000000000000000000000000000000fffffffe00000014000000cc00000000be460d34');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dea', 81, 6, 1, 26, 0, 1799071138299, 1, 3, 'default/replayed/behind', NULL, '\x010200000001000001a2e0ff01fb000001a2e0ff01f30000000000000000000000000000000000000000fffffffe0000001b000000cc00000000e34a1101');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dab', 18, 1, 1, 35, 1799071138957, 1799071138957, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff00e6000001a2e0ff00df0000000000000000000000000000000000000000fffffffe00000061000000cc00000000308b4aaf');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dac', 19, 1, 1, 35, 1799071138957, 1799071138957, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff00e6000001a2e0ff00e10000000000000000000000000000000000000000fffffffe00000060000000cc000000006aa2d87e');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dad', 20, 1, 1, 35, 1799071138957, 1799071138957, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff00fc000001a2e0ff00f90000000000000000000000000000000000000000fffffffe00000074000000cc00000000b18723e5');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dab', 18, 1, 1, 35, 1799071138957, 1799071139071, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff04ff000001a2e0ff04fd0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff048d0000000000000001000001a2e0ff011000000000fffffffe00000005000000cc0000002041514141414155414141444d41414141414a49414141444d414537684e796b3df50e6067');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dac', 19, 1, 1, 35, 1799071138957, 1799071139079, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0507000001a2e0ff05060000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff048d0000000000000001000001a2e0ff010e00000000fffffffe0000000d000000cc0000002041514141414130414141444d41414141414a41414141444d414b63753550453d62f2d879');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dad', 20, 1, 1, 35, 1799071138957, 1799071139092, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0514000001a2e0ff05130000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff048d0000000000000001000001a2e0ff011000000000fffffffe0000001a000000cc000000204151414141426f414141444d41414141414977414141444d414f49546d47633d9b758ec1');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db1', 24, 1, 1, 39, 1799071139093, 1799071139093, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff00da000001a2e0ff00d10000000000000000000000000000000000000000fffffffe00000047000000cc00000000dca3dbaf');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db1', 24, 1, 1, 39, 1799071139093, 1799071139223, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0597000001a2e0ff05920000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff05150000000000000001000001a2e0ff00fd00000000fffffffe00000009000000cc000000204151414141416b414141444d41414141414851414141444d41426e3071384d3dd75149b9');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db4', 27, 1, 1, 42, 1799071139236, 1799071139236, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0123000001a2e0ff01220000000000000000000000000000000000000000fffffffe00000095000000cc00000000025714c2');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db5', 28, 1, 1, 42, 1799071139236, 1799071139236, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff010d000001a2e0ff01010000000000000000000000000000000000000000fffffffe00000073000000cc00000000db7bc001');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbd', 36, 1, 1, 48, 1799071139510, 1799071139616, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0720000001a2e0ff071f0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff06b60000000000000001000001a2e0ff013200000000fffffffe00000004000000cc0000002041514141414151414141444d41414141414238414141444d4141696b4f59383d5fed97f2');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbe', 37, 1, 1, 48, 1799071139510, 1799071139625, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0729000001a2e0ff07270000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff06b60000000000000001000001a2e0ff016300000000fffffffe0000000d000000cc0000002041514141414130414141444d41414141414641414141444d414c5569434d773deb5d507c');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc2', 41, 1, 1, 54, 1799071139748, 1799071139748, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff017e000001a2e0ff01770000000000000000000000000000000000000000fffffffe00000064000000cc000000005b22c9c6');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc3', 42, 1, 1, 54, 1799071139748, 1799071139748, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff017e000001a2e0ff01750000000000000000000000000000000000000000fffffffe00000061000000cc000000008af54808');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc4', 43, 1, 1, 54, 1799071139748, 1799071139748, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff017e000001a2e0ff01770000000000000000000000000000000000000000fffffffe0000005e000000cc0000000091dc5551');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc5', 44, 1, 1, 54, 1799071139748, 1799071139748, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff017e000001a2e0ff01750000000000000000000000000000000000000000fffffffe0000005b000000cc00000000400bd49f');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc8', 47, 1, 1, 55, 1799071139881, 1799071139881, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0168000001a2e0ff01630000000000000000000000000000000000000000fffffffe0000003d000000cc00000000175127ce');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc5', 44, 1, 1, 54, 1799071139748, 1799071139940, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0864000001a2e0ff08600000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff07a40000000000000001000001a2e0ff016200000000fffffffe0000000d000000cc0000002041514141414130414141444d41414141414563414141444d41504e6e7846383d384c7243');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dca', 49, 1, 1, 58, 1799071139995, 1799071139995, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01a7000001a2e0ff019f0000000000000000000000000000000000000000fffffffe0000004f000000cc00000000ebd4238f');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dca', 49, 1, 1, 58, 1799071139995, 1799071140080, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff08f0000001a2e0ff08ef0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff089b0000000000000001000001a2e0ff017000000000fffffffe00000008000000cc0000002041514141414167414141444d41414141414441414141444d414d4b4c4f6c343df23147d6');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcb', 50, 1, 1, 58, 1799071139995, 1799071140084, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff08f4000001a2e0ff08f30000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff089b0000000000000001000001a2e0ff016300000000fffffffe0000000b000000cc0000002041514141414173414141444d4141414141434d414141444d414a366f78726b3df34f8b9b');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcf', 54, 1, 1, 61, 1799071140107, 1799071140107, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01a7000001a2e0ff019f0000000000000000000000000000000000000000fffffffe00000026000000cc000000009c4c1963');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd0', 55, 1, 1, 61, 1799071140107, 1799071140209, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0971000001a2e0ff09700000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff090b0000000000000001000001a2e0ff019f00000000fffffffe00000006000000cc0000002041514141414159414141444d41414141414359414141444d414131336c6a673d20d2f701');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd3', 58, 1, 1, 64, 1799071140221, 1799071140221, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01d9000001a2e0ff01d50000000000000000000000000000000000000000fffffffe00000041000000cc00000000ac73327b');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd6', 61, 1, 1, 67, 1799071140340, 1799071140340, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01e7000001a2e0ff01e30000000000000000000000000000000000000000fffffffe0000004e000000cc000000009db165cf');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de5', 76, 1, 1, 80, 1799071140893, 1799071140923, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0c3b000001a2e0ff0c3b0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0c1d0000000000000001000001a2e0ff01e300000000fffffffe00000002000000cc0000002041514141414149414141444d41414141414351414141444d414530737441343d787fa8cc');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de7', 78, 1, 1, 83, 1799071141002, 1799071141002, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01fb000001a2e0ff01ef0000000000000000000000000000000000000000fffffffe00000023000000cc00000000159b2ad4');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de7', 78, 1, 1, 83, 1799071141002, 1799071141043, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0cb3000001a2e0ff0cb20000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0c8a0000000000000001000001a2e0ff01e400000000fffffffe00000005000000cc0000002041514141414155414141444d41414141414349414141444d41426352706b773d448af372');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de8', 79, 1, 1, 86, 1799071141110, 1799071141110, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01fb000001a2e0ff01f80000000000000000000000000000000000000000fffffffe00000024000000cc00000000e5a8b03d');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de8', 79, 1, 1, 86, 1799071141110, 1799071141156, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0d24000001a2e0ff0d240000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0cf60000000000000001000001a2e0ff01f100000000fffffffe00000003000000cc000000204151414141414d414141444d41414141414355414141444d414d57534968593dd99d4e86');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de9', 80, 1, 1, 89, 1799071141220, 1799071141278, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0d9e000001a2e0ff0d9e0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0d640000000000000001000001a2e0ff01ee00000000fffffffe00000003000000cc000000204151414141414d414141444d41414141414345414141444d4148646e4657453d2f9fd4e1');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd0', 55, 1, 1, 61, 1799071140107, 1799071140107, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01a7000001a2e0ff019f0000000000000000000000000000000000000000fffffffe00000026000000cc000000009c4c1963');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd9', 64, 1, 1, 70, 1799071140452, 1799071140452, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0216000001a2e0ff02150000000000000000000000000000000000000000fffffffe0000007f000000cc00000000b619ac6d');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0f1a-7fd4-bb2f-1d88f80cf9b0', 82, 2, 1, 92, 0, 1799071141691, 1, 1, 'default/quiet/dead', NULL, '\x010300000001000001a2e0ff0f3b000001a2e0ff0f3900000008485454502034313000000000000000000000000000000000fffffffe000000110000019a000000704151414141424541414147614177414341414141424552686447554141414164545739754c4341774e43424b595734674d6a41794e7941784d7a6f314f546f774d534248545651414141414f5132397564475675644331735a57356e64476741414141424d41414166757a4b54413d3d9c5d1980');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dda', 65, 1, 1, 70, 1799071140452, 1799071140452, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0216000001a2e0ff02150000000000000000000000000000000000000000fffffffe0000007f000000cc00000000b619ac6d');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dda', 65, 1, 1, 70, 1799071140452, 1799071140574, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0ade000001a2e0ff0ad80000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0a640000000000000001000001a2e0ff01df00000000fffffffe00000001000000cc0000002041514141414145414141444d4141414141456b414141444d41464f4d75686f3d718f59a8');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de4', 75, 1, 1, 78, 1799071140786, 1799071140786, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01e8000001a2e0ff01e30000000000000000000000000000000000000000fffffffe00000021000000cc00000000afde700c');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de4', 75, 1, 1, 78, 1799071140786, 1799071140820, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0bd4000001a2e0ff0bd30000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0bb20000000000000001000001a2e0ff01e300000000fffffffe00000006000000cc0000002041514141414159414141444d4141414141436f414141444d414e2b457556413da9d2a3b2');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de5', 76, 1, 1, 80, 1799071140893, 1799071140893, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01e8000001a2e0ff01e50000000000000000000000000000000000000000fffffffe00000022000000cc00000000bef6b40b');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de6', 77, 1, 1, 80, 1799071140893, 1799071140893, 0, 0, 'default/replayed/behind', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff01e9000001a2e0ff01e90000000000000000000000000000000000000000fffffffe00000025000000cc000000000609cefc');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de6', 77, 1, 1, 80, 1799071140893, 1799071140925, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0c3d000001a2e0ff0c3d0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0c1d0000000000000001000001a2e0ff01e700000000fffffffe00000003000000cc000000204151414141414d414141444d41414141414355414141444d414d57534968593d81409b55');
INSERT INTO public.hw_delivery VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dea', 81, 6, 1, 89, 1799071141220, 1799071141278, 1, 3, 'default/replayed/ahead', '01a2e0ff-03be-733c-bc56-1e6fa81003d8', '\x010200000001000001a2e0ff0d9e000001a2e0ff0d9e0000000001a2e0ff03be733cbc561e6fa81003d8ffffffff000001a2e0ff0d640000000000000001000001a2e0ff01f400000000fffffffe00000002000000cc0000002041514141414149414141444d41414141414238414141444d414678755158673df2d536f1');
INSERT INTO public.hw_encryption VALUES (true, '\x8a0f0c38a7370847d17ef57490f623379b685c96930beae95d17f88b0d02969a337d8e58248f42e46f6dfd646dbc8309');
INSERT INTO public.hw_event_batch VALUES ('01a2e0fe-fd5c-721d-8fb5-ffc3c05195d2', '{1623546127,116980458}');
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0fe-fca0-7923-89c1-5636d7a1bbd7', 1, 1799071136928, 5, 1, 28, 'default', 'parts', '{dead,paused}', '\xe10000017d8a0f0c38a7370847d17ef57490f623379b685c96acb42a3c1e247c35c622c82bdd744bf434fdf1dd6ce4a034b2bcf61b82a328e3ad5d3ddd0280c01ecfa09a3fa0f37b286cd7824d18e62f064389f2ce276d5562a8789fa44721c830f2eacff0258b43ea85c60b0cee765b419c5f9cffc572df49383d4a673939a621889bbcb4c82b02a922bf4baedaa7f7c72a4a08348fb6ea65317a0e06f1d70688d125ced0666c92eed0096edb237a9611e07f9ba793abffb15224969aebee8793cd5c2347c8312215e558c56ad62421942a5827ec4db74a0d24b33db62cfd3fdbaa55705eaad06a0d3026b07616d64547f32e6e6dc46cca514d5ef70408a9a3283650dff28009a2868a423d87279b5abbbee3958a5d7364b0f2af9c551e58d938ccf4ea3df5f4c8661a01171cceb2f92f55cd6f738d3e1c5dc528eae0fbc4e1b229fae32127a9622fd1e985f55d7016fdcb6fe9d85aeb50c2e2696b2824fa708e66404bdcf6eb5a0f99892ec372f1903540a0d77b78a1901da5f0c97a98ecbad1fd7b226964223a227031222c2274797065223a2263726561746564227d', -2750666629767791269, -3689140409348042244, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0fe-fca0-7923-89c1-5636d7a1bbd8', 2, 1799071136928, 5, 1, 25, 'default', 'parts', '{dead,paused}', '\xe10000017d8a0f0c38a7370847d17ef57490f623379b685c9696ae63ffc61c3a167a38685d9c9f597fa8e671d71f854e01bb6c3af78d13236211a2c8e99d03a664a813d22ce7392644149b732264dff30c51e88308eb48156ae7891367f543b11408c66f0520291f23a2ceea8282a0fd78a7d928f9e9c2816e238d5eb572d85098ae0bcf3dc2deee374c50b42ec671485f7c7aee49aa194dcd3cf2fc5b93f0efec7dd14ff9ea31a1e3b928646eebce1ae8d1802403044e6113b0ddbe4e415339dbd5f4b2b159fda66fea010b27cfab99cda329f479bdc53eb7a51d6cf3105925fecc778aad01f23792c916c6815b92e0474bda2e61d26166572e2065571b7b6fae597fb6971829d8b8a70a45767c2f9f5df63b7160634700237cd6da2fe38e4d7258edcefa0c19c821e42545c3b9989c3711e19904b80501def23cc563e1123a6d087ec62f96e2dd06668df28c807f34a47ad438fb7a9ea27cab762b3ba41fa7948420160404277410452dd0368a5d620bf3896a66cd1d2ddfb165013bcf335057da7b226964223a227032222c2274797065223a2270616964227d', -2750666629767791269, -3689140412518839708, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0fe-fd0d-8f97-ba4c-f08202e2cad1', 3, 1799071137037, 6, 1, 3044, 'default', 'parts', '{}', '\xe1000000a58a0f0c38a7370847d17ef57490f623379b685c967dd3e1d21be0ad2e92ca7ef04b7781238056b6f6d3aa9d60df91547394e3a1afcbede0af795bef48016d7d8f0b5f7ac4b07da405c85452a85aa486cd992f7108d4cb50a987004783a89f9a14fa2499f74a72fd0b867ab666850335f9e8ff1d13e80d4734440ba62d7e1f032014c09dc254fdf97ffffef4be91fe38266b75b9c8e908220a45fb4e0fcb76f51e57a9372f857b226163636f756e74223a22756d6272656c6c61222c226e6f7465223a22787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878222c226576656e7473223a5b5d7d', -2750666629767791269, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0fe-fd0d-7f97-ba4c-f08202e2cad1', 4, 1799071137037, 6, 1, 28, 'default', 'parts', '{dead,paused}', '\xe1000001c68a0f0c38a7370847d17ef57490f623379b685c96db17133282566ef1605d99692d341c1dcfd8657a8961c1d900d8153ba81da44eeb12cbee41245afc46edecb9ed5ab8fa5e7e6f74fdd979774acffb5e5a4914b64d621ecf10e97a2a21a83ef7a994bf566090c18a03e649ea2b8a2eb73cc2d6f960484425db4ac0a7f711a3ef8b9d532c651593f83df3fe07608e565225e1f314e4d70554aec0f87cf220712f33aa4e2830b6cea547a6955b969dbadb531d1c49be0fe55702a783f112493c87a4999972bd4e881f98b9efdb42aee49925e4857371c6b60cf2849330dcbdedf777962e93a968faca1be0fd5792fe874c54bee1f5dce704964f3ddd0a53c233f3d8877d840c66e6bfec5905c9050c79316bcab6d01ffd2253df7743d1b774a1002dd5256d9003c2fadfefe713b851c387ed0a319cfe1efc3a9df06d09ab467cb358e7b82796c697217aa134f3be8d671203b799651ad43cbbd9776606db5f3ae914d564e55fb2d1106c368c51eae1c4800a8150cffa682aae866333a049307f29ac7f33bfc3d3ce871cc481b5b26718a7c4a940f5802103830f60a3348dc7eb0eebb0a43e011b84d2c97399ee7415af9dc91a94c5b8f9ba769f431de04cdbbbd7e8022f9bb59f7b226964223a227033222c2274797065223a2263726561746564227d', -2750666629767791269, -3689140412343451440, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0fe-fd0d-7f97-ba4c-f08202e2cad2', 5, 1799071137037, 6, 1, 25, 'default', 'parts', '{dead,paused}', '\xe1000001c68a0f0c38a7370847d17ef57490f623379b685c9615f0001e3822f3edfd09aff15ed02512ba546f6bee1b6462802fbcaef2d3d9cb222f3088c46d48852115435a494aa60035d732c14e81a1771d465eb9f9f451db402c1e0cb35f9f9ac1b1be47d533216aae9324b6f7c37ec214b80a850bda65a0e4694241a5fd69e3067d86ce08f7bc978a9dfe5967e7837f032d4003626e09f7cbfef94ffeeaf7ab8841af6613312a3950f005fdc3793ff85991955aa168bf0f18f38f08c29c261f6eb868cd38327a4b2079f2096072259100f4ee19591269b26ef51ca3fa76ad59d7287bdc29903c625ededb915a3d695b94fdd05b4bc4837b2ab73c480dca23d775e50bcd19f43ad77eb1fd7c9ba8dda25d5455c006f4064dcf74c09e6bc4bfc18d7dea4bc6ef4c500e9aae278158495a558a71df70ea21a2a9882112e53358e88235f581e66e516268580326a91eae41d7faa019cdb178b2d45168c552b3e6da63030cbce02e8488b74d43fcc4f3313a928171666af25c54be4540a1e71060bd3deb13adda23ff258ada75528baf4435acc19dcec887bf7282f4c7185417ed54db98002d6e33039fea72b6e502bb85a873e3edc0999d09e350f85faadacf4f09aeaae9960ca97ba78dcf7b226964223a227034222c2274797065223a2270616964227d', -2750666629767791269, -3689140410603406260, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0fe-fd5c-721d-8fb5-ffc3c05195d2', 6, 1799071137116, 7, 1, 67, 'default', 'whole', '{dead}', '\xe10000010f8a0f0c38a7370847d17ef57490f623379b685c96e717f40a56f100ad3c1c0e7173de8aa46ba072c8ee23323ecb4f7adeac67876a66c0e7539cbbb9e8fd3b5bd3b8124c51bf1b851fb3e431d2eaf7f299f2e9e87a5b40b2b4b348947c9653566af51d00a66677b4e65f930df6df88369a14115c3127ac45c2a9f4ddb402d31fd94f8a35605c615cc26510fc42c5735189b4d8236662c180c678297aaabddb3b486162ddcdccca7af69b014d0bc52bab5ef3baa7b721a6cdf1a335c0c8417c63b63aa1086d747ab5f6264373fa9796a0281ccbad4df5c0f1ea460e732894d8ce91ace22e0ce41ade0f6047ff1c0e0482ed529cc61535e7e1ba268fb21878bc8a7e65e7952a77ab32096567691735f5b47b226576656e7473223a5b7b226964223a227731222c2274797065223a2263726561746564227d2c7b226964223a227732222c2274797065223a2270616964227d5d7d', 6207487429264967735, 7759440143479472129, '{1623546127,116980458}');
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0daa', 17, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001338a0f0c38a7370847d17ef57490f623379b685c9661af8bd6340e2a4c930670c18260a7e595b3c445ffe97e2c03dfbe5fb0c1cb9d3adfe507290c1d845081671e0a46ec55db9fb3a8e2cba2836c3f0c2a1bfb19699fd9459f21aeba1cb6c6de7ccc6660f097c5f3710d93cff697c460a5729927d9a0063845eec1235e0d1a5324b04612bde148f1efae15f3a94ccdccadab05fabe731580b7bbb06b71d9e381bc81109ec07a44d5bc46dd16115298709b041801c3ee6000a71879e697b7e3a739779b46ee23b6d76df13734a4b6a53f5415ffbc1558bf726349187e0b572446a2022b3ec1df8b5c3914723924206cca313f4579e7722a0563a9dab1ee217cce7671222a3c014dc93de0cb703cedc8629261dde45e50dfefc02bb7c8f639a5e222317c5b0e6040d43728a5f9046aae90268d613630', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dab', 18, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001338a0f0c38a7370847d17ef57490f623379b685c961bd84e4a4549f13a80e5e36f1e490d23c5bff580f4b58bc5a150df342447f83b959a87935ef91d6ea6b517330adb193986165f8f2275054c4477677523c911d10aa4e7874b51f4519ed4360d1465251bfd4453a1237fe7e4e6a6f2d3607d50c7e2ec2e0fcdba838f96fbeb80a1e7e6da58eb7fce4e858b8032ee31b8f663a12d59fcda7346a0a4c6e82cd90a04f8546d83e2f44d35c26251c1f6173c1d4127807285c56623a28f72242ef87ccec4a37adc123a9619a03a40dfe5f4f3fcd527dc904386d00efd9b594cd91ec4087681ff8e22e0b886597bbb588332f079a62b31dca9f1da3f5072ec3fb13acf93f18590d4d4e42e3595bb23e2914494c0160b32c2b81413a787a709f1b6712f45f1e02560afc2102223a2ac9b9fbbfef6304d30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dac', 19, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001338a0f0c38a7370847d17ef57490f623379b685c9685027e0e1e2033917c9af8487edb39fdf9450864113e040699ff9eb8c10cdeb48dcfe31c8cd893e6dc3f31beda042752a3581df03df7cf7f1f84a29c57d49511f2bc433f40ef4b275b2293117ae15815033fa67e6ab1de8d21ea73b89dd13496857cb6e5911aa650e9aa3dccc7c4729af1ba43ef7f957d1e66cc54f1728d740fab1d828c06d876a4c5eb3dcf02c0f43e530229166ecd363cdd037704dfac5c448de096a7d2ca359811942ce9c2b6eab54715de17647d1146d5ea4cd48cdda167de621eb9ea0e26c7f08e58c97f559c356b23d010868553022da77c970451943d76651c652576dfa21ea62428fad7b2d9cb18643ae3a3c440da8c1d728ef26456b51d81d9dede3bf15906faa3ebb6db2a25d6036863999d17b93e0018da8d1730', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0fe-fd7c-8210-a28d-eef8e690d509', 7, 1799071137148, 8, 1, 3043, 'default', 'old', '{}', '\xe1000000a38a0f0c38a7370847d17ef57490f623379b685c96f705639895fb9c980317e6570113c9d3bf567e0688c67da51476f1e6f1a7a86bfdf9ee61a65569bcb1d27f2ced7ba63cb5a9670ddf259c0dbaf4fba798bfbd967b875708e60a87f23030c6d1a530e9ce7348eb4b7019a88dd83916b440671fb5d9315656b3bea7c93f39246de9d75a61da50bec9830fb89977a78f28086732f6ab876f642c1231916ce436af267d3d7b226163636f756e74223a22696e6974656368222c226e6f7465223a22787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878222c226576656e7473223a5b5d7d', -508372218931562861, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0fe-fd7c-7210-a28d-eef8e690d509', 8, 1799071137148, 8, 1, 11, 'default', 'old', '{out}', '\xe1000001b78a0f0c38a7370847d17ef57490f623379b685c960aa7c0bfceece0bde168ee46e8ee62492ca316d7c200e245cf7460c5020d23b353bcccb8cab3a32fde46253cc95374dcea8410a3868341efd2f3bd75e5576fe22503eb84799a5a2447cfad5bd66ac000b8065c3ee9feb808f1cd593b76d9490a5d07518679b4c833a7a576240fd0cdd96b5c6e3c4de4a3b48a56967aeae8591ed28aec92ffea8e24cdfed4ae427565122e089cc08be1dfd3e18727e84687679fd565f12e9b1d1fdf63b2301d63f4a60c83ac199d31796ea45670884eb26aa68eba6a1335a0ebd2002949510931173b063874d246b21b8d0672d4a578e502b57e683ac0730f5b73e0cdde051e8f98e083f0ca5bcb813bf71b59cca1b57fc785548c7d3ce335f8ba0aff7dcbda8af8ec6005e462f980349d149fc404723c6e613df029fcc30dbdd7e80d614894b2facc8ccc32d749b45bc97cf38aef51511c24a16288f2b6ac64480f6213e367f338b4021cc0132a46b494bea4559699b6a5ca8c8b107201eaaf6cc40fd96d0ff533d5a168e64b4714c5bcd4a072e1e0e350424bd51e6605bcefebbf40ec49e8bd9caee9f64401ddc14939db32f0e913d4031241b7afaa7b226964223a226f31227d', -508372218931562861, -3689140412887147918, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0fe-fd7c-7210-a28d-eef8e690d50a', 9, 1799071137148, 8, 1, 11, 'default', 'old', '{out}', '\xe1000001b78a0f0c38a7370847d17ef57490f623379b685c96a6f17578482d91456a9a2c750fb6493a524419c09e4a8ef634ff93f71b34e2ec2173e135d55d92033fad8abe977e337b8b2df6727c6c82cde386ebce568a28293fda3b75c9457a173e468874d78ef8edfa05a41b45d1f6d46fa468b69f9e665447f09d8dea00c4f9d0d24568f91a7e0460c0f4b5423124a10b0a8a11faf76386736de7bb991c8679571adae22b813e9eb4e94402dae482297f96f68f4db0388cdf96baaa351e07a57699124d0f89f5813fb1885750e4d893a501ac1e3fd15a58e228615db00cfbbc1d378a2a171884db45fa9305fd9b20c6d4128a5952cf206a3d7bc3d6a0f8fd62c3dc4df76ff82174df75c0f5ee92827c92f866ec9a50ef0837d66abaec271f9c66288be68e131e6dd4d69f4dd3b43d7447c93883575fe4011a2f05fffdae1da50f48b2e545a274575557c328dc37cab37a286d68719ea4ff16b99e8485bfd0be0c881a0dd58be629aec8f82734acda55ed36da2db9effc3e964aee8a2db0ec13958d047cc90877c3e2ca85f42a798eb4a2b2fc11309d4a181e9a44c03ab458f7c8d4f9dab1b3696108bebbcdb0f3b938ea1fefef681ebb3c42ee407b226964223a226f32227d', -508372218931562861, -3689140411025016431, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0fe-fdba-7dd2-a0c2-10c0bbea1de1', 10, 1799071137210, 9, 1, 47, 'default', 'states', '{dead,numbered,dated}', '\xe10000012d8a0f0c38a7370847d17ef57490f623379b685c966cb2d06c156b3f971d4e299f93d02c69d35ba7a1f50bf808b38fece0a232488d1b873b072d34a2744b867d102d1a955e065890e77faa37c217aa4b9e3550a8091fe0eb916ba696da726be95faa5a95f9b19f62ff5cee7297d86e7cfd789f19b003ed40917030351080f3b7bc6c9aff8b24caa1572d8900b0f9389ac6d1700537e70602d6498259415a6a46f973138a4b7f1fd19159c62c68ba2fb769b30c8cee847c467d879a1cbe742dc149214cc6226d03267c072106a8d4d867ac2a19a949d67f795da69a13e20ae0b181b691bf5c51603539c04332a190ec39aefc22f1b689c76dee166f255cceadd7fc41db45f75e698ea3f780585ce043021b9cbeaf6988815fc769cf4be69a1a38b7f96e2f8a41ee58f64de8be61b57b226b6579223a2261222c226e223a352e352c226174223a22323032302d30352d30355430303a30303a30305a227d', -6267212817283087407, -1511414302021059578, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0fe-ff0e-725a-a97f-a0f11e7fb36f', 11, 1799071137550, 13, 1, 45, 'default', 'states', '{dead,numbered,dated}', '\xe10000012d8a0f0c38a7370847d17ef57490f623379b685c961f954820d7390d798889573e1690ee9708d0c730c1d0ec4322a431650d5c7075b7a79478c219917898be0dda29126b06d18799d372723e5f00d7db1f9221dbce33a2954ff540234786f3baec2c8421e0862b9fbf1eb4cd8acf574abea0592d845963725b14f289f7bd27da29c390faf12c3157aa7568b98640aa51a2ede3fcb3e4d57905a0bf668937c09ad880ac79b73d7bc885bf3fc7c816c2127f59fefd7bc401bfd92174fc427fcf9923b46bcb9b289f1e0163d792c45b89daaa8f1d3775a2b3f8f375cc7b13ab4a1959f69c58fea01d9bae294b822cc5fbafcb44811ba7dbc84c11bda302421e04670f0babb118a2785d7828377c65c58f9e3dd0a0bffe2e5ac51f2d31deb254c41cf55d1fa8c4b47ab11273e08764517b226b6579223a2261222c226e223a342c226174223a22323032302d30342d30345430303a30303a30305a227d', -6267212817283087407, -1511414301485432489, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0fe-ff27-7331-9515-114e815f8895', 12, 1799071137575, 14, 1, 17, 'default', 'bursts', '{dead,short,long,delayed}', '\xe1000001118a0f0c38a7370847d17ef57490f623379b685c96ce0f2af10eae7da05bce6b865aeabaac7b16982df7591a889fc926104a9eaa895c4a2040f8f253e79780ff360828f8f8442b481085faa88d17f757ef7c57a0eafd2be251ce502310011687a9c93a1b8200b58e1349aa7f41c97b1a46999b4b5b52713911af52701ef391df1573341fcb80c273586dcf665e187d1003dd194f4bd3211d314fba451d3532168450a3ca518f4b31b2bfb2eaaf6fba80df3770316bab408f125aee9e0952a066e39b6dfbb2ba7f3e89aa589b76ea9f1d4fd1bc4b47a397833c4b3d1deadf1ac44ffc6e7e30febbdea3e25169bee0f8f9a46457d592112b84f0a70bbf0edee991d5c56d08518256e942443d98579065bfd4587b226b6579223a2261222c226e223a317d', -6535087045016993583, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0fe-ff48-7d82-b3c5-78168368b903', 13, 1799071137608, 15, 1, 17, 'default', 'bursts', '{dead,short,long,delayed}', '\xe1000001118a0f0c38a7370847d17ef57490f623379b685c960ceff74c463963d99b571e83aa62ccf4147e224eaebdc0fa2200e05ed2e568e833e482d238967d9b772030623bb64ebdf251125ea55e36b8cb1bfdccf32e9c33ccd555a72d2bc2301fa1f4f02f03ebeed28c5856f41cdab716d535338a8274f1d82fa79457f5c356403f6a5ba9c51cfb6cb2b6d8ad3f524b96e0cb008fdcd16a7403bb103086241b0b2b86143be1b0c203196c164487e99592d19680c7a1da3504287ed81e22a70beaba2d01ec92c129802795650752da72b367ecc0973b6d0b92f1f9da8aaa198a859c602079c38a1c42413208b118fcdfa8868d2974bb0a235fd4c05a50b4aa866094e3381ddde9e09aae8a2d35279fc34d2052d87e7b226b6579223a2261222c226e223a327d', -6535087045016993583, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0fe-ff61-747e-97a1-11924bb898be', 14, 1799071137633, 17, 1, 7, 'default', 'pulled', '{dead,leased,failed,offered}', '\xe1000001108a0f0c38a7370847d17ef57490f623379b685c96bb48c33cfce315d2cea7a9be49df7da143808cdd3cd3b2d869cb48535bef1fed2d1bf1883b730e7831a83c6c5ce5ce6ab1be73bedc2295ed9b715289e39cf843ef2372a9c7f787a1156f2c52391b9db55ad60f24f7364e59044ccdbb16ecd56c77bcf89924f56b8efa3c08c793739cdc3dd9028f252ca2eaac17c63d039f76ae381af9b67e1f8235b7847759c2e2228bce0bf5ad139b9768135ddf7f2877c1a5461253e2ee4320166524d3e626ab45ec32dac1a68bc5fdeba1af12551c915b375753310a2a5c533c1a2540580f2a93ced2f29df49c359819a2baed611752f263c70d50cb5284440b2819eca9f70cdd5f4cbee0a35b90e9d9c3416e637b226e223a317d', 7801804493090350783, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0fe-ff7d-72d4-a570-63babb062fef', 15, 1799071137661, 19, 1, 7, 'default', 'pulled', '{dead,leased}', '\xe1000001108a0f0c38a7370847d17ef57490f623379b685c96da3c0d56ef844a62fb74c47265f76648629eb841ef92014e31fd1377f9d06f0f918ba4126425e94a3e14b51af97b393aa66242cb22fb094ffd086d306d32920aef91cfd50cae9920dde7661919aaa2187c0ace6b93aba009d1ea10f6655d0163bcf8d45a9640de186087d4383cc9ea05f9551632d1d593a71ed69eebd5584456445a52d1fd95502b3bdd91f3ec59dcf6c04cdb8434b8596277d1d68bd0de67e720263a0fc8eaea9df64989fb7373158f8e1705227e5aa621e65dd197f917cdd9794af56ca818797dbf9869a68bb8fc4c7539a26dcf8f162a54a7194b0af5480d0b0f57303106524639b703494e88c2c4bb0c96cc3d3f40bcd73b8cdd7b226e223a327d', 7801804493090350783, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0da9', 16, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001338a0f0c38a7370847d17ef57490f623379b685c96d878c43e4bdf13ea1b05fea84ceab782ad986ebed4907e1b07eeeb8bce35c3546b6e589358ad9bb69dcf544a37c47817ce5399ddca9a94c57a2920566d7a35b18d2c456273ac50ef2b1c6687146975d831e820d48c2cb0526b6cdb0ab844789ced7abd8c639a84ce92493a68b3fb4021651a0120730345b79925b8b5e720b6410e3bb76b51af04dbc8cae22728213e243763562d96c8dd267ce0c5f142b7f647a888f5edf13d5e2c8dafda9605a3d06c41ea46144db444b29a096f04f2b82d47833b8f36e036eae16104f7d5bb4734a70f62750afb3e3c15a23c47b5e55aa781d4ce9f518930b364d5b47eecd1c2cb04bcec8828b04a2373564e5a2a272152fef0dc72cd11cd88567ebdc7df0096c45180f7db1b10c794447f471bd11752a730', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dad', 20, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001338a0f0c38a7370847d17ef57490f623379b685c96b4a4a1290cb6146bd0ca0a2a177209b95158731d3f5ebcf260aa37e02e174b461b00466077fdeac414d789ed5558dccccb58332e68a1c247125688dc0ac8b6999f4bc814a289bebfd86e93c5fc6e7b7b0e4f82f91abafb5ca1464399754861f05a09e3b97caa7628b3f491aaa49ea4d94571fa99a1868ee46ea54d9175bcf1e2a83ff1983cb4b1a3f1936ab76b1ab4e30fb0c4c58bf05143741af574e842c660def431dc065c51e47b49652f6a64d1590437eabf6e47fb6d5c2c6a2241d83e07a203d18fa9848e8f0449fd956438173eb978643bd1eda723f1488e08e85046844cd292be26a2b0783fd71a6bdb85c4c025019b4e08dba7f7281d84eefd7b7d7b2c6058d71a4a9dccfaa423b214d13346b74cf811ecbebb4d5f83dd3712f25d30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dae', 21, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001338a0f0c38a7370847d17ef57490f623379b685c9690a60abb87167e47109dc104e183836388d183b69388edee5bb95d7913970a09e10ebf37f6a87cf539c7b571f22099130e80a45191686de9c6a36100f6b0f21bb2b5ab2858620f0347f04a5639187634c264602db625172a82a428f0209e13afadb9850395514ee9081b8e44c18cfbd8f386e74844d66adb36f1518e9eb8782603de908571dfbfbdfd98ccc932c9b3eab51485267d6ced6f7792439d0352a191dcfbcf6cf27c170496aabd6adf105e665ee25e7ebaff7098521ddc5916021fb4780a0ce10fc1b5c72ae6fa43c951596325bb94bc321a8e23565c26c53f2718235f688a04814a590549566f5645c6eeb28c24cf02a635ca277427fda2a2779901351443637d7e80bfa8f05cd3c1e17c31e994c2f8c3ce8003fab5de4800913130', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0daf', 22, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001338a0f0c38a7370847d17ef57490f623379b685c9662d9cdcecab62a4b08909ae46a2297032f6efbf2cb52bd6a54118bf42a2bbea857df0e7180161b25b1fb49f1a89aa3b3044627283023d7c4825ca06ee8d7f11f6b362ae783e9d0ded5016a8adb84db4b9a0197f558cf279ce98a6ac899b0aec1f52576d7afc45a382ab1a67e15056c64fd31e41db74c077b40206b9328cdd3997f94c1df3bbfdee126005649f50439768d842a60fba8a07dc1f5b516fa1454a69248e70ea382709a1d3ac55c99473f37c965329b3f88615d2bb4a94c0705f79cc394b1096d884b3c5acaf3132f32a6a9944a7a05064bfa41262990ecbee8c5b0598253b3de7358057938660fdee9f3eb8c7216df94fdd69b1c65aa0c38bc5f57718bc012c5ab9980b5f48ddd9fd186922bf60d9e0f49fa2b2d69dc4407e9c630', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db0', 23, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001338a0f0c38a7370847d17ef57490f623379b685c9676b17554a39e3782314c897a73e7cc2c077fba9cb9795688a77968e8afd4a9ede819b4bc25bf4cd4a84f0a71646cfead457c14f22824649ef8242cebbc3de7075a4c58fc8852106673df48e60e79d6c139c435054e6f523cd781f9be64ad47de27cf154d344cf900c45ac51f2d62cb38921a685bbea156aa08c51d9f2e0b7c9b9cc3c21d2148e8f7f453cb54df0aa9cd12f80046f3d75b7dd6665e865b11202cca78f010bffc041318ee01a6f377e9d63d01d1f22e0d2f060f9df4dab776a7e4d38d080940a98287d7ab5d2acb3d8355389e1f91c0ef19239f3878e6f35f2f29fff8d73f333e3b96eca8036bf8d7d906d2a38861392b5391682e81a35502ca93a9774accf59663f115e45b789ef1ececd7afa7a1635c856dddca06082e37d630', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db1', 24, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001338a0f0c38a7370847d17ef57490f623379b685c96d82316a3a63e2c45d1234606f25c77a304639192c14a87034f9cdf2f473c78d86a4f9df54c83cfa967ef2b88c9070896fb466b5413e05e1de8ecd24f5679e4d9afd1f90df81976eda43b4664bb142f4dc7f961b24e3311ffd35354b0d0b260e045cc9804f35a80effc1e313a050d1fc61121b963c6d04d3ecd7edecedbf5df5fbe03e626993322c97ee6dead267a3143e701bf128b862c27cca2a1325186ed1533a7798dbd02ce0c8b0b82c962d54801c2b4f476cd953b3caa4aed72daa33f392260aa678045c9a65bdb921e15b86b714462d3f261a87dbcb5c94ddecc50bf062ffd78131ea76d3c84d005bed6c322bb5ec3aa737c8b57bfc48920cec7df383e5feab53f2214887cf159d1378cb8e2341980f143be977e1f90486f353f64ff30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db2', 25, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c967dd9e7ea2e305331580f241478020ef78a7523bd3e9001eb8d6e947d6544a66e19856da29e75b670a3b622d02093c876e1636071cc9a32f31f36156ed2824aa4ea03406f2dad4e10b2dd6e0e89a067e606f6612e77d7ef2c363bdc2c1b8b76229d4c25e7d217c60513dc39fbb607aa231eb22eac4d2807abba22205e3e2913846a3ecbedbf3706e572f502eb01fcb7fedc375892ffb465f8fa33de77ceda1677c48c48bf32fb85e1f6d67d7e99e4794467338b22b8e3d1abc7434f4141a11c8122823bfbc935a35afda0f137a0b6568636c7e9649bf134a1d126dc151090851905afbf4a5e0af1780ffc34e1969e1ded434f7fe17f9cf765c9d8a571246dd5681b421f1ba99051750e697a38764aeea3dcac3f606efb801273b470bb3a53ac2130', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db3', 26, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c964e86e1b65952130dc9f03d3bfd622b0d61897f1bcf28e21c3e010a1ed960bd1f6f4ee490eb9d37c2944056eb2c586185efd4b06c935dff776a88af8b0725216d37e6c828d27c4fb8a628cfa1d9018a58345714888c5b592b7c13fb20a329834c8f46abdb96289ad247196ed31b135afddbadcedd9973468e5cdd96c68d2c06b85a2efae4042b57a86a666e1cb78301b78ca8d0a2e39e1c0c5374619d081549db68e787d4b06b4e7f2c9dd95ae2db4b5468ae121ae76a5b636721a44cbc788c3dfccdb422c40b84624d698aeb558f5e5bcd55ef3108696543353f35edb6e76d8159a6e0b0c0b71853e12dcadf5def32724e0a9ccb7020d0909c0c4cb2ff32b3a75beea4a1a101a42db5e0d91002377675760ae0de43b86e5e8b521676af9347ee30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db4', 27, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c9692d68bb6c04aae47b44df6822845e2f12ce6642474bdc602b5037b6a9c135c98926d473d995956654d94e1ac332a75927cd6385b0bafaff5210da9861b4cb391fb6c63d2f90a214371c7f5ff69160ed26a10a19d9f15a48f6da172cb335bface34e5d54553d6323288cc6383155b06300af9365bf86373abf8fda1d342541daf0085642a15c39688c9541f54a966974654cc04ebdbe5aaf62ab2a53099b027a9f737a3f38884fd2f86c0187d09ba3a0af19bccdd58f1b73a034ee5a116482f7d1596a73151300534e8454347777ab5efa94029810dfd226b36764ca448f79009f296ba159cd8439ad7b2e63f17cec91541a10822c1eb16b2094ad2e04da947e8ecaaccd69d26c6febd756eb90bed1f9dae2414df46cc48abc0ad50617e807d8330', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db5', 28, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96224762b7c5c6042beb87b6031ddadb7fe5606837efaf410d0a67e4956426e6d3c99452c8003248c7d79bbb1f32592d542046f983f314b6fd03e401dd71ca760c910850e6675fb33eb19b6248ed3651db5ea066802594bfd2c1ebf2e515e725cabeff631d477ae1efd230559d62c9c3f4be9a7876b24f2ff0288ed02816160ef6b8383d2d3a12fe3901de7a053da84a00e72cb763ea1fdb58b69a617650fde100d150d9af6466d29b292026a687981e310eb13964a3e19377aa3159cca454611511986ec66a5ca672f746035c7e8a1599739224c914d6800c1d1506f70661ae3c6206a4e7bd6618764b75460b85f4155b5f54406f2fcdbf147d2d5b5f93a3a013b0d4705053ba5ed3e9adf3254f9b0f36459c01f1756a186d4cd7a90f47117a0230', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db6', 29, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c960b86a219c9a96e3445176071850bfc7815996a8ae8dd04264adf85d3563fd3b671921ac4c7e5ec57d8cc40824623ff629bce15b7b573f4f3960118d2a2164d6494d76b590d09cb06c506efe6da3bec330be5c10aecccd24c2336f8f90bc083ebdb69f8e00fd9fd2ae51481ab8a7004028e6013e62d76ff45dd1b908367fe1e49d664ffe7a85849a4abd9fcd463710fa926fe90b2557a191b404546734f98bf2856d008164490e6a989b3a90e01a9f4ff5f6389f81d7dd6fde6a846b9d9681079bca29dce49fb8b961dba41e530562b603a187dc0a6e80c0135ad445fd0ed0515b054e88a67726b83007282d13fdda348ba9348bbbb040a117a5725588f8bcc2628c318fe00ba98515b6ccf6832e14708b53c352d330248dc932814366f2d708b30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db7', 30, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96d9d98f3c58af2f9b988a3c5d83fe5e04f8f279f5fbbef3fa308da3775dffa9fa1dc8c41256ccfd218e1b06c73f360f4aeba2a4d7a6dbeb729385d9c7f3976ece6367768558548a1c341e04288a3aac354d3faa497584ba1725f0376160f0e449b26b61f889be8b7b0125570acae1a4be3183360325ba96d6ba53ee6aab29c61be1af98cb5383d39cc91dac0b25dc652076fec9da134b91d186db99e21692341946160c55afeac0353c36da343c661e8161cb1466f96da8563980dc63f4c9c5ba98d7a001934157d48ecb33d7b445218b5447f963e594724a3168ceb2726a31e289371cc49db5e556298cafadeb029648fec15041ee7fa7977d2e219cb48d88d7f890cca5b5ff3ccb679bc0eae86db8ec49413b22f2941fce92cbd0c08e25d52330', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db8', 31, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c969b7ff87133c486e9a0d9c89e5884a6028346fdbb16f470fca6c8591d19ba698e63d14c39eec9d06532bf9a45a647c22d441bd405c7d31bb657c83171cd467943ea549fdc769cb437557559bd509839744310e09a3a6abc7157e289da4f9e2317acae60d4ee51be540a356f05e33ac8262c8ce1fa1e00b85a48f9014d13cae59efeebc3a9944b5bdcc2d958431ab31aab7ebbd8be896a8d415f5d6feda4f698dde0c609052f03f836b6fd7890130d51ab8726cc074a151faf0c5f73194b468d3c3b6b593ea5b1194de8a312cda84f23f660f872be757bb98ede077bfbf9b2499968eef1deb6ec9285213f9ab247e919d9d7906343a20f7aa019278d1d0efbb81fe1e92569d88c956a303481cd77c0285e93276703c380f07f2f2a23ffeef3f47a30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0db9', 32, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c9629e2a5aa30b72f9025dcb607f56a95377a6476652d3ba1ddced5de188a8aa98b9435ada90d1d353ffab870fb355ee7e24ff619b26d37b52c0a125e1ce6f430c89ba9bf99f5db3954ccb4e424bfb5e50dd145279fbb36ac7e0b7e1426c118a7235efd258b2d363d1056279c5fadb689629535e2df0a8e4a6e7c41077a58b93d6e61c035f109b9348ef0f1445b52845f160099f3cda801a6460cb3ac764ea1444d9d4c6b1e4720c0c06f0d4bb60975079e507e0e324f6c68aa1be615f0ea3e87f6f40ca68efcc768e0fef411550b69318e245438924ceab64b1c6618fe64798b1408c6e32031c67d6e28cc35eff5fe68d15870c82f692a6362b071d1755a9a0d329a7b50f927c64e3d3135226f99c6f64c4145524ac54a382dd8f7527e19d2780530', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dba', 33, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96c591f3d4df3de3fe3df84df1fd3d96a37ba0bbeaeabace736e4efdebf764fa16d174af68706e3f1a589f3e3cadf6ed861a247c8df212ba9c20a5a0048236a33132451a3f32216a86618b6806f469cce5706fe184614ced94fcc1281c17e85b8411deea377de4879dd7b7797a2d0408f694eb3eec415557a6cb3ffabb1fbd9ed98167de29408cab1be91c9121844a120af1a29923e3c3bae5e8aaeccf46fe36de7163be709d131c7fab283ae0bfa3cb1edd3039a7d118d65591d38a564225328273c6110a212d9e763c25b93c93582ba7128933b88526ed23c510ba01b0bdd9bb07c228f8006bc725af145c9956ade0ef511a04714693065361f3b9d2ba09eca35c7aa12e9f839a1ae3ccabe2fe42585fa5908817180d3afa8ee546d6bd0d859b30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbb', 34, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c960ea0d56fd014765ec5d65ba970e5f98927f3a8f52f93dbb9d828bff9a03806fd9b47665e91b8784ef18b95f41715daf85443fbd3d885f2fe0e4ee4d556e4bd6bf6c38bb705e979c474f7eabd6d842b175479a0735e90babdc381674350fa74a1c4c855fcefe0990d849a4bc9c9ddf5298c4e358696a14dad737c691b855211930572f703a6faad365c0297386c7e4071c9e564e59f66680172a44245acd7a774d0640f8e9d302791e138a226ed227d4a6f8bd859e21d9b7d383438fa68c425c52e6cc4b74635df819aea7c30103ca46ef3b326265cf891e9e69b9dc6f81717d30738a8ff925beaa962dbb41f24e23be7b6745dbc83b4f58af9df37b670342f1c2b9001e30de9c3e09783a643531e37a769b5836e39b0b7d03eed68e32cb572d730', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbc', 35, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c963a058e6d29051e92a6519dae3a7f47d0acf7bf664f722fd9070f357b9d40791dc6df3973c23f3b74fd62b56e953cf2b22494bbd5c96c8414bf33742d1bc03bf3b129b54aa55e489cfefa299cb6c06f5bb502761b5cb55b539c644645ae5367d4370c9b1c6d202f747d9bb13ece8a1e9c561eccd2fb209478da73afbb594849962d581c4544594596d0d41f6ed9c862b90a6e408b8348b3c58c7f0a9a2961d91abe9a7c89253225ad25c815d93c3e7f77f4524cd51993430591d766e3c777144c9fc0998100e021986d4c03566b8eb42c56a230aabdc82cb36c9d042ca0cb703769e21771f6d588522e9f0b53e0cf3b7abef924fc353ed2fdc416dd86471ba2f4202118c8b8be360bc2d93efc99a11a219cd7df02747c6c67b27a38cdc8f2adac30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbd', 36, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96d7185d1adf8ea288e51e4d1724172a768d9ae9c2ae8fc02b1103a1b6ee64e29089a78b48faef2bd42b5aa3f2783b4a58bfc2e6926f75998f90e90fbd2d6b495cd3010986096d9a72b7903170c8419c5ca9fa18e90d2189bd12aa21fcac2209cc2197ab059dbcb32d2b0fd152f06b63e45e9acffd9ae9b3d048b05c7ec4407c723713be391c5ae267d05cbb9fcc302e9af7fd2a481dc802c65f42bf7b4f42b47297ff92627b94e5c867c75d66536b3b7e91ddd7d21028f5483c2f3bf922bf3acb0d71c55776aa09a5797aa4b9dfcfaff44c4ea99feabe6afd182ab65f2ad772101600a5c38933cb2255f534d89c7d2a7f273483846864ad42969e79089a96756ad0576fc364ee53a6db87cf7b0b33e8647b7a319d57bb0d5abf4f28793989dfe530', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbe', 37, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c9601146548e779a19c7195a759ccdc1c876e03722594388cd92af85d085c0f697cabba481fb5b146fe24108cabf4e7d187c155fd1033d3a600635895b75b180925d9f6014a46fb6ce9e3e2abf37c21650d1fbd8682eae66808790fc94962a37d4cf0399993fa25ed54c60ab77e51fb0c86c675481d7462a423d02f4b5417713c6e35cd5caa711326bb5813e84c8255f077fe18a2e6d60fe256839c0e3e71c60fc46795a810e769246d23a7195798a6f6812830078212117d838be84aa86d261bf2e669d38320833cd373cad8c81b2afbca20ec8ae1f4a8c9d6783ab73b1b6db19b08334a2cb7563d17dffde07a7f003ddca8d8b62692f569227188cdc31758311438240f3a2eba71e52d7c54a7a0515e78165010d0b323d29cda311a959d1a359030', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbf', 38, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96b135d6d532ea54a6e3e339bf43a5adf5f787c312ddb372e27857d780fe5a94ea0179abff7ea5e806b6fe6e0208e137122f4f108e760cf3c19bbca572f4f11b5a9e0e3047970a19366f164801b43996e085c43eb56c7d9e783eeb6c5b2459ba73d8f113b772ed92ab1e237fd3a114f7ac3201700062d499dc764d71ad83613466eb9c0bd0f2f2247734752539aa4597bed6af7023dc054d050cf329798e994bfbe044ebde73b3d937e96b2005cf580268f957afdc354a922231a7e0f803e6d9feff4e16dae4c28393395de0c55d04755f90b90571b1679eafab6d08336a9de8a6091c8b24fccc8dba8373fb53b9f8b5ebf35005ca0be40821e92d8815f075dfd86a45499f231a1d5dcd7a4d4c17280dabf058743bd44dc36d883700127fe32a5f30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc0', 39, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96e5db86e1a321d20327f89cd691689768dbe30a2d3f8fd7bfe37129d75ae4f666312fb1b59c45601718fb84f40c2657b93f76bfe3db03e45678b7ff8b6b8572170173ac98a563fb987bb46ae38395cebbed537d593eb01776304baa00b2309bdba930b6de278cc0687a249e3bb922b5a6d0d432e6219e997efe695dad1d2de8b0eaff0b128cd6e5ffef871b16884ce925d8c423ba13fd4b1c569e9763e9a716fa11969bad6c69295d60c35737c3712ee6af94d80d181a4bc08f28078e464b6628daa5f6652b69792d8079295bfdf0d50b8cfaab1388c64f9ca6242396cbf7cefc1b792a4799897a8adfe8438f79311d658d8b6233c3e03b114b9b3afc6707706a8fdd6783b28a615910ed5853110a7afe95b1819f46efdd4a6c645c392e89531230', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc1', 40, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c966272cfa635be52d39b982828861ee7fca36df8bb95499d3f0c42bd699979480b9285fbcecabb421e3172e2aca1184940c643ec6cd9bc845b6a70c0acf27718cbf4ed35be8d82ab1a65605686802ce03f56fd566da49097cd7ab991dda43b4e8c5d23d6dd69d244718fc68fe04f750d47fb938aebcab8df4a12972fe4bc1ef77af716e21961306a95b56874e57d0c48ed0af4d661c00eee1048f4d0f1f7f5f12f446c43db995f9cad147db24fa64fe2f3f124cf20d9370bb68ddd49c3b1fda08fd491d81edf6c8837b0421f9897f20cc4ec60a10d3574565b55b529e2e0a2a3f91e11e09705c4123389bd0b156ef50ded3b41ea8516aad495a4f5f293e9e581c708ba2488c95d75d8221e2bfe59202ffd1a40233d147fe7ae0bb440d03c7c3ca730', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc2', 41, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c967fab38b9bb242866b91ab9fa3a97580bc88cb3c4425c59b862e3901fcc47807d9d32c60776dc5e52c8179c1ca84ba4bff132b76d59360905bcfc49b26e458786d322151542ef5c2def8d2b569864a9ebd9b7ab3e251fefe0790f4e4d62b9c5a1c0f236d378e51d1e2ff2184ce2d5bb4705eaaa21065fbe28ece16f5f39e84ea3f3d8bf20c3480f91c57722b858d9dcff9673b92f6f4122182e79d0846fbfa8aa9582c0b05e2be353d527aeeeab61b776685dcc216078a58b4056abeb5c5af1b2118608b51ad9effa4a77c12a1515227e8d3ef0ae12107a3e2eeba8354a8579fda11e57db4e5fe3886e8a4c02a07e1696c4a5dd34544a14dccdab24806b125555052ca66431cc0a8b4719202009d3a22ffb0024ce4fc7572915af88ed7a54384930', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc3', 42, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c962b5d0432a48fe89fc0d5ef58a698d828021f06b52458d71966e67a84f567935e73b68697e76f070b93c030d223ad5e074816fd33ec93c795b6351e14b18245b6b338cc9497d805786dd24addad47ae7e92bf523884fe4d9c2eaba676dea569034e3dc89ad2a89c79a55da865e86b3a507392cb85a3e9534baf337ff9b3d042e453b96a172c4fa5e1f889843d998e50972ea9ff0a21a5d728b67fc6202b3399d1e7705b1ab62ea0f5978886e319712c9481b8c5b385ee8edd82bcf9a18bd92451c4aa2b749a8b8e512b80a74b7dbacfac3b706e5948158a2cfb6d9e1187c9c978e4c959695601940058860c185d3a8eee4a828a4ada53b1fcc94aba746c935b41048c76f28391eb6f527ce04f614e6e76bedac12a46641085a685ec785dff0dd630', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc4', 43, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96230a11d61d1aef9791c5fbcbb8f42f74f5543ae3c15148f69d74d83bcdb437146a1801f0da4bc7ee4ea5d3b75df8548a3abbebf7ae840ddbe662325454f904f68f19778d747d4c9d133402c989686191fd2a46bba34ad904147b46a0a65a3d1ce46a2af2873558a385ec8b0fb8bf6dcfd61e06566ff436b23f556c46276cadb67a2501df8ae0b0affea07bd00945fa284a3d4bff00e50ea8d3a1aec15936ffa8ef46d28ba6a27d424ffcb29e714a3934e18c870a181c584d9c443263f26ddb844f53673ce3a68ee6e3ea77a41964571c06d7a9fe67d532d4ce6286dbd87eb8872253cd57200cf85ac52621a831bd7672e3f81985667d03a4f328a9cbd20f63d90b63af2ee4046da5306a2df3f200e861d2a5b836cea452f1573cf2516e976f0a30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc5', 44, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c960a641d3a758d5ad7b2999964c6f15d02bf987d3897397ad867eab5535f9902027379b2ab26002fb9be66324598af01bc47846f7ff4c2ecbbb6c3bd1ec15a14184ab1cd96cd9ccef2807c930bf3aefbd8b001b4c3c3a45a98d18c156a4800231d080a2c2d3c005abeb17a0e2c6632fee87b37e962ef45f370ea51ba575697686458e0558ddb6f5cb8c883980f08fcfcc67095557d03dbd1b56d0bdd86b3630dd4e35799e5b20db921f9fd46a39599dde1d28f6d7f945e5e98f45f9ab0bb14e1db2676910426b4c25389df6482fed116cbb40bb44e6df446ba8211551fe54de04d8b7cd649b3c13f8cc6d6ae5d779aba3379a16c7b8f2983a8a58b3272b7a8c2a1d9888bdd66451dc6bf6caf0fd358cb55897b9f743a9a194b24c8b6a5a6b34d6230', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc6', 45, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c960733a009473133bdb8ea37a94ab543b4f1908e99140de0c04b619ba3b96321a890a4b786e239f39f6c82676da097bdf8ae40e6fb083fb4b3952e7213f7ca7c8909015ee575f0cd3a9713a817e61e68f7a5d3e94cc8ba76002ee430414e28689214fb43e239a128a7a77b415a6e5718707605c3e9ee9a57eec28f6cf79dbd98614afa3f2ae851b5b2493779fa15b3172108245355b71aed675623dfb8fd890810ccb47e2fa89e9e5e4d440e45cab7c914547bbe925375c6727405311d781c4a13a1ccf586bafbbe97f4eab8b2efacc7f261bf0966108ffcd8f5b78a472d1a4b63cd527076b0cb260b1a875ffaf60e135fb83e9d9eac52024e3ec63f2d3278421e348fb804fc093c93623499c09d588760d206b807e95d66f93db2e0d5d39a8ae430', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc7', 46, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96e26a71ca6bf08965107be8a6cba24705d75e00fe7214e23037d8952248e1b06c2ddfa950ce7adb5c00340e3882aeda6b299e3dd89f603179ee50edfed593d8adeae8a882b38902d31246eead0b3ce1b20a5b6f5fcdc5cd696a8e4680e149a1ac424a1aa0a68b1dd73ca775cc2b0f22a78d80ee18c7119e99da83263af5d0b633d1342f7e01cbf215446fa016610772ceef1d9ac777f11a0e8363c5bda871ee0959c905e84ed0b3a58dbb8088efff6cbde6961a8ed143b77a20cda694ff5ba53187f9ef21fa724b1e774faf19782feea23b7c470bafd968b0063be003b3439b623fe5ff3e901b233fa4b8b548e86f73a30fecade04460779f38d2d11fa1a364053df5e5c7a60648937be0a139ab06c8ac092a42d608a7ce60b69815b25191e85d30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc8', 47, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c968691d4a836efb831f21b7cb837992894a6eb4b0341a84518d266d9b983ae6339668bf865f002e6687bf71e97bbd36cd94a8b7482cd65579448b5c485e74e028ebc0efb21e5ce8537a23dc066020ca6387470231f9bb6cdbee83193cf786d1ee299392d6319564a6e2abf076c323ba79f09faaeac9df92134af484c4452a5ecf5168c756c31f7af68e216e972c1815b20074ff285bec0a171fc9b5ef139d6cbd039eea2e5cb765235fbd60e38ef97cc484f1e7ed42aeafd6df41bd754cae7310e1e9451b2d6576f251f51acedff84d14c160ce96ca768912a1b3f7b32d7bd5aa63dd51f3455b46efb5aa5d7188c0a8a5316922082dd0c14877e867fd9e497acd5d0d25a329d2bf1396cecdcd65cb1798c2376d889ec1e01d5ac38713aecf56aa230', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc9', 48, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c965ca66a2bccac1740122d63f790f3fece1af94b9e81edeb661a4bfd3bc1e0e442430c23837519625dc3598cff143559ea17d1b19c6330ce8e5d3081adfd2c3d69f98e0a3c0983b4dd6b2943d80fb28098f077e9f821c0d0fdf57367ce4b1233601f9d735705635893f361f65d95b1b5c6269cf8ad8340746eeb3e5417fb0831b2a59a3d16b78c35dc76a2286e04223c672c2785b3504970312350d18753d3a8be14f7fd6c4c0ffd94074b46512bb11e413e14437f48ac38f66ba1c14519e6eb695bc8e9427d4330d71542a937c89812413cde2df709f1d299cb820ba96ecb381ec942f292b2931ac0c7aca9e675aff895f3469435a59c177d20017ad7debf3590ffb3d1086265cce08bf426c45c462da855943f7ecd451c9f5c4281cddc57f03130', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dca', 49, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c968d9133ecc7ececd6432b9b4711adeb9c723e49e7c6aaf645d48efb000885b8dad70bbdcff649fdca03f10c192d2835ad6d861d8a0773672c020f13ede60b8f4506cf75a8595e4b816db5460790e0d5ce44b1f5eda141703243f72baf05c82b47fbf875a953dce413c8d3b63f3cc9326bdc7d49b2f9690be414acf35a840293904ef21069922ccd4011ae40af46366cf3bf0852448d95a643bdb6c19683ccf0174d29a0470513014ae00e3c2e8ff384a6b1ccdb0eb3d42d04db9d7cedd2d1bc8829ab77f5bb77f604a481e20782d69e79365c495d96e96edd38a3a19787cce5bf2683860376c7ec4e317f5419ddf3a24ebc0af31c8a616b63259efc1c92337cc79578dc7661a5141cd509778def5985f61a39d2eef10ed10c32c990d383b2d35330', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcb', 50, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96ca0e3faf8a8c6b3d88531832ee01265ec13335a66e5db50ca84ff732917ec9c4c0ba079ef84147fe47bac59a4c8deba8bbec5b6995ae5a1bf427a7814d04b9fe900d176c14935bd36e8a53bea5ff5c8e6cd65ae4c9f0a5cca0923096ba0b8130180bf67fb1d830fe62b420012082f7e874cf1929cbf14db288646643b795a51ee0ba6383d02ce50d684b29dd0310a9e8b7732cb98f234094a489df755a8213522ce86d44c7a3fb840c95a8542541cd6d94a03849b5a17365f7912905010aff3d9879e70b258577c45325a7ae42686661fc6863e9dd08e2881d8ae6f1f0d0d87f5b6efc5d58753a1c7255b0d41fb71cfd38c74c5195a2c4cc206ec4c0af505cda58cd7caf83d8a69cc217e846c92f079462607a6562026e76f562afe48906868a30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcc', 51, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c961f21494bae02e601eb086d7e3a35cb6a1926be450b18a4df529311d4233fa864700d598590350de0f3c6902cfeb3d1dece3d15b19fdf2a42089edad60cd61c317962b26bd3aa027db540938d00d89ee5ce374a0cd18ada2076a6827e08109c644a83b466d91652f024793f92159ed196f9365c4f06889134d0e3cf1486eb9485730a16db700775b60d5d7627323bfc37a957b47c3784ff8bbfee0e131e10795ea3eb3f78a96c9cdcc19417b166d388b2f896fa6a7cad345090dab38a7af563f5642980254dc29f5600ce56d1996e3c00b1e6e2d5b56545226e67e52da3ee8c9e5a8ec44cb846faf7c308c66aa15b185fe4331c30301e5ec9f45ff6816c292859696dae5c4737971c512f9d5beb44e3bdc24903f184341e0fc27722c8f5857c5530', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcd', 52, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96069372e32f06ec48728fe1e26b908219b8f4a4b643af6df8d8e0b33db9dfe587cec6bc4dece16a7fab2c89b49ee4acea1e51fe546399422042aeb3fa147f8f46b61c9a52dd19d95027538ce4e0f60c7c169d9565145c9ca348e1c5002225daf1c3a71a84cfd33c13364a5f1fd70a6b82f5506fdb80fd4243a828760772d273232e1192ff6b3281047ee5b4ae77d3b730a2b48bd6954b07254608422958ccd8942b6a9c3abb8613cc08ab78a2776786cb0205ca7fdc95ecfc25b3dd052089be7ee4dd3d3c21e806eee209391e3d0bbc7aaeea8c88ede25d50deddf6c06ff65a61c2461dbc2b5ff025f6a5d516471d7c1c0a41c3f4bad6c642a6dd1f11009310e6b947e0421ce769131f97b524605051e86532db2acc443a362f033b698e0927c830', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dce', 53, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c960026eae8d47e16ec764cfe329ab6544fda2440a5a07f8dd061169f38380e9f2b644a1d50f97bc8f869b7ddcac3b113bbbe691c87c9ab72e91b97e333a54d690d3bf824d323cf0e350ff89ee4e732e34d1538688de81a7256e8db72e3dd7b938d958b072fff823b999a7be31c1c18659217673f98926fddef064298db50208fc88fac35ad3d9d28683b093816b477908e949148be0ca1c26f1db3825c998020fbc845bdc978fa41572bfede0289a8d701f3d8546e5e35996f35bf5b42af53239486b9e9be5f07bf66f953083a44025dc7a22cf6c9db4285dabe3237aaa36d163d56ba70f032d9039cc71e34945cc23561938f158a13f177c8c95f7acf2aa77bd1ddbec67ca15bded6205f4ffd46f50a9e5d8d25b6e97810e40dbf37a8f6975e8030', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcf', 54, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c963686d6470a5ecb256c399a9d7b54c66553fe9b0845965090fbab5b6a717386c76a0b673628cbfa339a1096cd99e3eba9a7a7d88d03f1f3f71a42748490f02ec78c7eb90bf75ab2d7e6b9bce3f3b73f452780d10a8dcb35aaf91b7d5704ce68e702531aeb67130d25fc2fdd056c411f24de701ab534498641ea1cfc6c80d757c32de9ddee5f97bdac14996fe36f55be677ab387562ba25206a1d09d724664ac76d023187f3d858530a4016c2b3722ffdf11f12ccc8c79f14621e79844ac7081aec3a3d6dae0920c6ac34b603997cd85bc4552e1758c189ccd9531f5c40f7d2afede0a7605f380664375cb1c9633cb68c6ce7fb3ef50b3bf1313b139a7a2090d527f3fe5a04145ff19250b8aff5577598b5e880fef8f3a7b5420e4c17eea2e282a30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd0', 55, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c9639cf1c8f82590e1f6322a60759f02cb55601f9581548709044af5ac52f20e9fdbae69383bdee1f6d526ab40d3adeea9633c5a112215dbb57b149d796e14972d8e11e30c07ebc1931117b7f523c0ef97336aedf7d238fb31fc90b8b9f99ece9a86bbb9c1af7eee3d6cf495deffd704fbfbb0be960ecb5ee373770d0c9b623b68192d88ae09a031ec74a95babcd84502cee8f16cb11766076cf09ad535585b8d428f8a72f43491b171a7e8584172ddef2ec66209e2d03e5226d59cc1a3ed66fc7affe5568e0619b6ba04ae0b671053dfc7ffc285fce341469b58c03ef11c7cb271174401fe6eeb7ade16563a947186afc19cf65a85896f98e034b322dbc60cf9b25299384ba8e093782fda6cd7273b6cd44866762172df62999ced9ede20779b9630', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd1', 56, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c9604eeacfd01bc1866cbec7a95349a7dc6d91f5e703999779737cbc988012e55d7956b02e749fc05e6797095f8746dc7389b8518e13c3a493a00eed144551a5c18c907d225e87fda71d987dcc725d3c11913f7e8b1d8cc50f93ebbc1cbebb55e50fd72570676c9fe6ca5e02c76f6f610fd27d5b43bd5f6cd919b9a16b9714468d648ed2ef44f491f970b65701a7213e4ef5fd416bc37de03845216efea87bfa789dff1ca98296ab26a42a01b6fb0920cdd47042bb289f7cffc9ec882f76e53ece6dfad704afe96fc8f3e7582184f26928e2cd453e22b98a16b4588dabcf963588a7b0cc574905e632a70cfefc890455ee510087507be94faf8b2ae0ee88436f2fb0eb77eb61ffaf4384e5b4e4479d0f60719c4c75a5c3e0818e7ca60c11e1eec0430', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd2', 57, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96b1608ae3fd30cefeaf6e2a4d9e743266b8e79e0efa33c0dcd61b1893e2fa6e882e9140c0e3e285e178603fa53d320bc2bbbd7580ac9566daddfb46cc6570a2627063f3c31d7044853c62c5e4ff5dfd733bbcd8fb2f6676fc232695b39539ffa4356f0d81e8be63b0f435c9d4b2791e78d8fc1abfcdda1af595c9c16fbb7fed4431002cbe03d5daed0906adb6f29105b5bb22150755f075e300656d3bf7889dd3c4f2acf99fc43991e58e1a221c4a145d53aa96b7fa9c73eb08ee63fa860dfc78a5259c2560c1e7e314880b94b8f433a0460961b999360ce150a10025b50503cebfa9197f375e5e398162630eee65d4a0bb7c91290d382210395e9155b5bb16719011e05004b4c0cd12ea634e78dd3f60f0f7129d86c2668e9e3f1994f22fd0a730', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd3', 58, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c9639394546540d88193e610e0f6c27fef51c5a041647d83f09f37eafe9922eb222d75671b5b671e5568fb624cb8424544939c2dd22947add4d6c1ce56cf91c8032f59a0d4933627cb695c8861a6f38c74810cdfeece9b3884c08c3a97e6fcf42e1549a3f3c819d69091cd5a7b40846d3ec4651a381d8ab799025db592be5771a193e7f620682858cb7e5f6fd08dba7ea13395e8d61a764c804bfc44821250c903b01cbca50c31edcf2ca2c966c861f29a13bdfdec04852362767aae3d91d94b404f872aea8d0df2401f38d20e877dab646daa765afed88ffd35bc6e1d7c39ebd6e05d1e051b262473ca66bc6b279c6affc5c0ad04b38d23dde6d0773f563234e12a1f308a99eb087d0448a87093b8c2d205177eafb410046c550aa8198e03880fe30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd4', 59, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96df869313495368680031872296875d5c8feb2d5aacb40c2586a890b3200bb62178f7b052bcdda3b6c0a94a2060743edbe22a670c6d38d75a01b7988319ebf10bb83f21e1a602db160db9ae29e7c0d91bbef5d78bfc4ab3512397468ad3e5142ec998f184fa0d9b86f0419593576ea8b72e91a03b7f3c2cb23c4ba7caf3cb4936c08608fd636733d377c938af27152b3632a075642797abe7d0d127839a573b4f5dcb615812a1327e80be43119ec7c1755502f5db1ad7703436222130014956b185869356c09fef9b1077d24b0fe9ee31edac05e9d81c0bebdd9b988a928b551366b326474766f6bc7f44c0a56f6ac6384160d21d1acd5a9971404fe5bf31c105fec605d9e7f57df38bf81ac2883d35984e8c082c7270eda64a44e526895acf8630', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd5', 60, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96027811925178c8d9b3b98071e4d6da4606e11696654956499b88841bd9630666c649ea9b6e76234852533058bb16c8c8462375e889890d9a13ebc12b7483476dc4436ce145a25ee3cee0b92beeaf91688e59427f80cb8470edd6ef82939fd055db4502ad36a35b78b40393ab22d116db82efedfe997791528d75741164bb621fc580f7cd931cc3605e6dfa531797481ab73b80e8e16a2b42ac27e42239622ef3509fd571fb0e3f084478bfb8af2212dcca5c3d38f770d7d917a24ef447744c56c9d24beab157903174cab314fa05dd9c55060ada83da1674135b9b96eb09884f6855f3d5d75c286e14eb75ec1b3e29342a8d57a5e9e7150b803b4c6d178058ffd797402422d9ec99719c48b37851c1500f6b47b0cc37c79e001ec24afa9dac6230', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd6', 61, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96f1fb392b24e72d7f83a3b2f5d6a7d9a57de710f6a570bbcc023ae6b8fb69802190c8cee39c70025e678094357ba9b30360da5e10bf981303c2ade1674a6e26fec305125534d4a451564bcb261f0fa8ac4740bbc52caf5808a8ccd1caa932e0a3f790465a46c79f64ee9b1baa7755822afbbc9b64d8b7291b6a7428a014151a579cbbb97a35bd1209d96c5e1682733b8added4ca9a6a958045fcbbc4fa614ca39713776fcd18534e29d3c599f3cf0473a62b710eade6b77d8f2357288c477806780979653b1619e04bc6dcc2cfabd1500140b6e649a456e9d8f914b584bb739a2367e825e075596d161a42e708ea0e07424256e2f6eff8c978f02adb49c01a658e66ff1cf215b977adb1b4fea339975133b08384a4d585dadc5a5c0517cdd28da30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd7', 62, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c9611f736c2d89800d51b0f77b4edeb32df66ee4262f6e53811166260fb93b75a30e5f50952fe15582e113c1b919811b6ad4a491aa702a1360a3eb14016d652776adecc521b5a86d83435a5f108932e10afe011a3809eb0acfe942171af821ce8080bf49db342453b91cb3555e46129aa50250a664685a19709c2b744e0813c46c3f7cd0a904e1572cf4932774549dea25eb87f4bccba883def8277349cc23416e6c1e641a3ac7061f6766e159ce90502bb58ef2275a3b6b3f2f6c3aec5ca3c0d76fc9e705d4457d1f1d782b76bd8486d254064495b714a1da3e97f0828a76f44873511ad1866b0767513035023e1eb5be7fa12f4d48f501821df0fd63f289f1e13db0aa30e2f4a1fb69b9e84d8ad03faf3e06721f6efd9384c25d6c0afb0938c4a30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd8', 63, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96ff243e12fb7a3be111a55124ef0d1f83348aa7538d2303de59dfee4035dce52acfd1947a727ce2fdec7fb76294e3c36b66101eb032ff955c3a074d31e43896c4a60e37f37a4ae8f2e0bb44ad0b2c02016297cd42bd58547e982289d9c7b76a9cd0418323ec51fd3f2f96466bb9a9b08113df63bce14fe9dd96c1b1280a2d2437eeeb619115f37b87bb36415a7b84b6b00b7d39a9c9213fd8909cc7e33ad8e6cc341f561c56ddaf0829f55c3acd85c0c2bb8fced820adf80805d3c4c0d2a4a3dab652a6ea0f953681fc2fc5864db66ca77ffe7c29a34058353057b0f8e01572252da3634d4bba55a7ebf910a759c539a87e82788527921fee94ca2656ed4d0e4a7a9ba79d3a16369371a79e362d8efca6b6580abc6149fbb5d1e1f6e117e05d5c30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd9', 64, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c9605d2e46a57199b93b5e7f09bb071cf7e7ff4916d12ff288b2601382a6dc3a03c99024cef0d2bf413fff1a578e8e364307a73eb65ee8002b388b521795828ee280e88ac4e5d743bbadf206b2c5f6bd43be31f5d0efe6cbbb8fe6a2a2fbdbd9f27ed51f1fc5de6bb702e21a3e14b23494d72bdeb8a39904b5ad273c751bf911f2bf74b724dd07a1710edc29405f40881e34d8164510835c04f892fa2e1894299f562ea7e0deea99d3d8ee5e7afbf491dc9eda96401fff934f0d3d4313caf45e1aa7ef577def968f188d8b70deae21a77ddc7eb584b687d0c13db87edad4641239168b291d050522ef678f11217383adae7885862b4882f3739bd21261de02e33f0dc067c5dec4b69275bba540ee999e2ca3a01a37187c7527493dfea2e555cce4530', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dda', 65, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c960de31c15855a309cc5f1f316a9768a62dee9d9b1802c7ac9cf7dc9af2e1e08bc3e9d3d02ea4e6fa2ae65dd1ccfc9f34d8f0af44671e61be738559f3fa707f4d189798812a2d1875c8fd6fb810f5f1520fecac42fc3eb0516f6791943746dc503c31d2ab865ee22385c8ee4d634e3a64c01c4d75b05ce7600dd96f94dd1e02038bc5a5f57c27b60e3bbeda988bd67289f2b8b8caad9a14c2ed97d74a290f102a2feb3f1ce2474bc2c3aa485b3f049fcaf7a15192cb1d8584c3f4c3ce2a541c096ccf44611f73e80a232b56e5c63d9f91ade037058a327eadb541f92c0ea704ca51c21b48b49211d477fde2a9f839dcc747059321d8997defb73b68142c701957f58dc0a870e8ae62d1b6fadc56ebb2ffa620b1d08604f11bbc60d69b91392e3dd30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddb', 66, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96afb3a1b5d240bf14789fb98b2491db36b6f812f3acb0ebb937de4538f900b4efed24c8ffee31d082030399a0ad23456c0e38a30ca27e3149fcf537ab6b60f4233a99b57b257bc4efa2569b04da442ea665c79a4bdff77a738010b8d7ec1d186be95fb64c376ef36ed58de3cfc18dadd8b4a8f0cba93884cf52901ca88d7083dc86420a956302449d8e288626675eda85578e6f9606cea41c0cb6c68b4ed5835b7c49ec2b0b54483c3c6edb743de9e3f04e2b2588495cbff9595df0f22bbe4780b0f5e02b1d83b0260719f4fabb34297ab0fe5f31b85631e66e3ab0312b6f82786aa1fe8dfea2d2716e49b4888b08e3a9c46383b5f9642447bbb6001442743d70467369eaedf12f179b6bddabc7a026fa5c78f892b6d4f2d612331dcc6ea7e04830', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddc', 67, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96827ad870dd3a59a6f5fc621c9e7939f6f7424fd17433f8ca4b752fbb36eb66f54f014366d744f33e6f0d89e799697e8e04827a2b4028b7afa38cf19cd21e2ee618467c7c048a8f9c2ffc208071bdb4406390359e9a52f8ad2f35764835c45a45789402d458dc065948beb6b8a2c938cf65e8f3acf63e1ef838852a6ee541d82969101f001020ea1a25c460c4e7a455ba88a7497f03d737385dfb0669190635d73789baf6d759be63cf9a620baf5d265965b945df01daed7f03a2242e12ec4f8e509b857e8b7aef2ce122a8e84806b25c1843087a697a648f76d8d26888df02f0972bc504fce256e95d396396aa911fc82ccf4a9a3359ad2b98fffdbd678ee73f54c0e9553df13180d1004ac28ebe0ebe28e1f0d185b264fb083663c06634d2f030', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddd', 68, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96e12ca7ad743fb76a1d6a3f9a8e6f635b37285a4aa20a93bf7f35eddcc4bdf33193e2d8e843d513e9563c1b642711fceb6f242f40edd4d1059816b1b4a5d20fdcdc9ad842bc903f232979100356ebad60d0f32840522146b64ab15ec82c3629a6faf7c457b7f20f472d73b2129856abb25c072d723bba9a353d411f6e3eeda3d5a41782b200421b94467030bfb72f950dc461c3b726897ca360bfcb61a08fbc08a572ef95ef3eeea3d8bb4810f981e306719ac0eaf13062e6e83730e3fe17598bae7e13b0f302977d3b321b893b8dd42ac88f093aecbabbc1dfb17923ce1cea2112b3cb20e81e4be5e3f7c6d8ddcdd4717a9014ad184fb675a281a559007239cd27c13a3ccd6deb7600b08f7603b78f8d290205a34113c2cc2adaaf4e0affcb6830', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dde', 69, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c963584f1e076ea340cf11e6c102eac10679e14d29971e113bf4a6e5bbfbd9eb2c0e3de2a0ab9539218dfa6dc8cf1a24421953e93869590e5171eef06d2a3c56e758e19bd109f8f63a482ec5f99a8fc5bc71d6581617023b5a66b8544a4c2e7604b8832358d1d8b891975ebbfe26a32cef7bf9b8ceae868af721ef6a80504fc89ff2f74f60e26503f6b6eaff52488be23bae1c49c04306453641a6593cc2eac40fe446035a203fa08450ebca1a9f58cbe55168a82fa88bd44f8b40fa62ec4f020b512aff86e6841cb6422e47b4c3b66dfa996d0333b242a8ca7540f10e3687e49a4263ad6a9c8acaa7c81cd7ad563387146f347b8785fd95adb9401ac8900179d4c69848d93c65d7ee455dfc9d563b669e38f505ee0ae745ff9c427c1d140603b4630', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddf', 70, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c961eb53b48eecbf83f5b724bfa6d6ce6a40829f6ea2a06f37884613c64b5c1defad806a2383f1905dfe69c31daaf184cf8a9d2be155a6589cd54c457319bedb1a224b08032378ce4c86588b26549a38b8f311659f097f2a1444323d51028c33f877c865e849921f52fb745c83dd08aaa36602f71113dbcbd4dacf1e13e50bf83848007296ea42cfbf55267b9bca6522233f4e94dd7d43176e8e68f1e25569edcdb2f6380402f44fd3bcfdff4cb0c264bb60971881c1627ad7f02b9bed63a3baaaa4c6b7e444e08b44ef2a580f5d0ba0b063cb00cafd59760793eb09cd03e7fa1c5237881a2e14f2a3065d5e3139f67ad89fdd9c4faf516a492856cebfa9f2960749325b8c5dfdb953e2cd7e9dfff0551ed9d772ba278b0c4773ef77784a2760a6430', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de0', 71, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96e5e164aac3d0bc4915452228602ba64e16b2db91b004773b4e09759c6141910eaee4d7deb80fcb0975a81b09ca0941049ed7b9aacc46108e9dcc71f7f0170bbc40e31a2ff00ceb33be670f7ce7567eaebcf25f228b0c3c29207985eef35958dffb0b22be7967fb58464becd9dbcf44bf6cedbbe76eef7d44f9c804e69df99b9a7a74befb65ec7300a92ae3f147db69b23a64bcf2029b8695c517a6bfb22d6412f469fe5ecc15baa07c9cd96fd96d5a0d88e1cc2794b5ded094a52165216d692aaf4732f6060a02492e92f77a2e86a588efa9dbb6c594000c4a53c7217d9d5eb54d2e63376da1fc4a4be422dc3402eb84d5cac91107bdf54611aa86c5837476fd5ad103f8fd4b46160baf04ca7d28f622e315b085c4c4c7123edde43ba6f4931130', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de1', 72, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96eabca265d1390bf766aeb9e72e3405fb0912622f28a14232ca71f63da8d47788ba3e2b908e293dbc04fe57814e9505a96e6638dd7a62a9b741d214b752e10af11ec96d62e0e13820cd7b480f2a188439db0ebf47b936c3f7a5ff675efeaa86f63614ee59c7f721a488d8f9f16fe2a0a99f9446b448b8e5aaa75b765d9cc2fbce918ebe4680038bc3d109b5ed40d3e79d123aa86deda5594828ec6cd61f3073ddd884f3edc3ca134de3fde498e7b62b557dbe339326d55c02c4d51865b836edf00409a2629b50445d94e20e593f48040877a4b1faeb94371d847811049d1071a89111dcc000728790001049ffe4f8b0293f8a2a5317e94557d5989252830ccadb0a0f5e75752316c39993e5384e2f2c9c7aa0c3c9b2109254da9268f79ead205430', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de2', 73, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96eb2de6bdca5eae2fdb6b73ec9272eaa2adeca3b298daec098f6295ddc2a1ff1494c4d058e32a43a62d338ed099223cfa47933b8337b047775367b4a479bd1a77474b7b9725d834c74e62c0dd5c364981826ca216861f6c6d9701c084f4b298fbc45e5c5176e9d998d3c66bb3b9a5cb9f69523288b8508e6cfbd557f4f6d949141bbbad493439c72cd981bc43a3553978782a41881f871fdff278d6bb0528dc857011724de345777df551c29c3d01536db33946c0f87d59b2de37b68bec66506b98186013aa5758e4c3f313cc9d7c91caa3e8897f1ccf47a6ba36c8fc76923073a9ae1df41a213cca2c0ac156719572bebb8b26a86af8881a78950dd4184d1fe82d7195f2435024b5c1e4e142a029e921218c75e4a8d37fc8613566cf5036a45930', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de3', 74, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96cce3d0f39a6f4276ebe74bddae10bf1c4567702cf8b1243f04ac05976c7625a06008686c75c953542bc9309649aff78fd1380805fe5e286ba74da0452da0a8907a02fdaba6fe6ac1a3123ab59228c526c81df14f4832ee0df0b41ea13c4c0e54e4904942bb48a2c172a7dc876276c6d93fa28e3f5773f1024eef5b1dcaa5eeae6dd60fbdda5a4702bbbd5da7dc3d1f8890a26d56bdea716b3e88bb9f9ce28064cd9bfed2f1ecbeb19681c8c8ad368124f870d5fb1a2d6407f988a745e17ee8ed10b5f88e3fb39dffdea8c48f0b8fdc89407c4e0eab18b1390233f93a389ab2e5ecdccd6abf4e987242f776940b0adba7c7ca3ce0749d38e6dce29f5bf1fe85a354c4d5345d803a909fb2a622f4540c8d28ed0489665ed74f80b6d1af8120ce8630', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de4', 75, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c967d895a461f66b17aa8f8fe32e70f0a2561a527225a7aca1d57b1178e60b79ae826f88cb1b36d9d7389d4b985acdb629e96255058c2030c5178cdbdbc77f320cf41b973733b33d847129600a4e7e4349efab427004078cddf1a1dc987a10fd821c601073ce66edd54c31988bd3d0a34272e62faf70bb873f163568818fef392e83a6fe94beb5c03d416c5b5eb9890f934440bd5bf00189b977fd2e95371773e8bb15a5d2f91e8d48b570e2d052be373729809a1abe08f9d32751c98659535a0e2207bf4ec23cc4e6aa2fb13df043f8969196b0fd376c06dcc49c075bd6e5dfdd48c4b42c15a27caf1092e45eec8ac0d0341f7ce69e0fdca4069607b5285e689f36fa20083604ccd459dcdb3205383bb167c9bb1a2d2dc2c3ee434cf7d10531e8230', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de5', 76, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c9601cb7d161ef24fe63c6e4637784ea70b1d7ce3f9d165d54fc91295fe0a58ec7428b9da7633aab47bb5a5da5b10b3bd6ddf0ac9f2b8126e3a290b59e05b8e7407a8a0048243a934ca2bc0fe1960b24faf2318705e016cced1578db91518da704e05d6d7a8cd1e037676b3a9a051c8879b315b330a009bc0ab6252a020cda14dd5aef02f99b424aabc049e684ed71a4cf39c580475174057b63518b193756397d52f8ceb546df6de6672478d87ce65aee31ab275532fc42cb6c84b088d26b3140d6986ff1460bbe75502eb93e138d585f7928b7f3b54e23cc58fc916258a6221d5c2463e4e149a528a66c6c10de72e85445c4495621d07f1039b21aba79e4d772a824fae92704b9df7fa35ca0c2fc7370ca9d5c27b96c39a4d1de67579ff07623530', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de6', 77, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96eb674bba2d4ccc28a365df957e78d266e279588f114c86b7ecb98ff53c32df08497c510daa6cf19242e1fb9b36039d23b9ca689c1a31b0ad293e5f71b116897af0e1f24c83395feb4cf751ed32f9fe6808f366b7bd911d1fa1325ec187838a135e00b636a548b0da57a04d3d15633303f08c68110b858c3c98ce63edd1e72524595c1684ee47069e0c79f66b1703f7ff1c578071faf864c692ee1ca3397900fe687abef297c85a77006429038b4f363f4880b5d323dd7fc25db2b69c9120617257c0f345ca5dce9672d1bf28df1e00c80fb17c1a52829df7f2aa15a179c6f5790825e09308d7f20751837a4a83775ea9e91993935b01e33377c32607ec3b6d7af9ffd7551aafef8dd136c98b424501aeb68bd1bdc27d435c8b47e238821d02e730', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de7', 78, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96b08895b41e1b436341c5c6ed2c4bba46499ccfe23cb648849358fb69893acecaa8f511e37caf29d384ef11580f967b9d41e0a6b9b8500813618adeec40b6e514e557be2d655315e26f8362289844c5559638b761cb1f48fd3ba04e96e2bb8afb96bc17bb5821383f8e05cefaa34e7cfe9ef1ab27276b65fd04085cca4313017603b966e1130df0de89841b8345638c8c8c48bb3214f33b6c0154814ad407964a07dd1f6c099cfc9726f5bfec5f4bb0fcca4f2d7d0d9a32a4c19255f7217884cff55b946b2c27a458430b13a7a409ef39178f506267fb3530188f05e7c3bab30aaaefbc553310e6a0aa3326c2e9194ddb5733ee82c5a1767eea88b6c754a180235b102868f1ced1c80977c0c73bc953222d3bf9873d02dc0ee89fffa291c9360b30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de8', 79, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96f2651a7c2858c3c54adbe765b6b3f05b069ec1f0a4527d3a84c6a7586153ca63f51a85dbe0859cb343f426d65943a33408490da4f16fadae977d4600c816d8d00fac4b8e33e5484390f92fe656f2f8cf83f52fea77f118015798c1aad70cbf33c8afaa2374abae279021944d1f22dfa243abba3c5629c9932281903ad91177c256b2864afd01c70650056bba125b83bdacb12e9e68649ad22e0f2f350ad7734e9984aa880dd363641de1fdbe7e9730b14ce8d93b05ff5d85dc95244619b7ed534194e414f2e77ae847344f7dbb3fe0818860a9919c305fbf7481b8726de6c750064d05a6cc66cd1248bdc4d0a2e95883bfac205a5fb3c1bc07c332ea551dc68a846ed4d17f5eb5a2d7118f14984cb82a0f2ddbba2db5a969ded7bd4b4b818b5930', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0de9', 80, 1799071137857, 26, 1, 1, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c96662a60a085a2c5412891453dbf1e7d61bfa25454acf8667499a3fcdfeded05f34f4099062e8ce299fe5ed696d22b036753d70c495253c78a0c4e047697d31752097e7a6c95e090844d5b2fc7a420c2db87c5438b2ed47474001ea4708c29de776f871309f262bb7e58df10160fdc3b8f9ffdf7439a861ad1e4757163adf88e35b3017e0f29c240cdf657dae61f93ad5dd909251764dbbdb696fa638b1f5ee82cfd75723d3fa8751c14fa92a0f792dbb3d63cf059057174dbfbb3dc7e5a7fda3c79bc9df84cbc9059443caebf8bc8ae32883315d2bd5c0f4f7355d54e68001f636820afb2dd8262a1d8149c9d91e78d5f7a3763903ef2bb62ea9cbcb64e37f8e82c9f13152f6f27272cc98da9b3e81ebf60e018649a9bee043edcae81f73a313f30', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0041-7f6b-ad4b-98e13a4e0dea', 81, 1799071137857, 26, 1, 6, 'default', 'replayed', '{ahead,behind}', '\xe1000001348a0f0c38a7370847d17ef57490f623379b685c964d5f56bb4bd1f65566010060e4d228f510239b5aba851f2147d1c2b0c52c020b12086ac92d29d57d9e027f2db2ca78abf10ffb393e9d76913bb35a388f087e5cbc637f8b09ece5025e9456bb6402bfa3ddb1e13cd1bcf6b71ad59b2460a164baea8f7087225309c94d5bd832a648f9e44dc7914c3ed005eea82556a9b8dcff9b6770827755a6bab76f78c0ac0180843cd97bef2d430f63768391403d78a29b98e896d0e6b07098f6224be3bbe13bf318f7989cc9a165811a80030b2e238700135fb0157d29ca3ab44c9b30dbd27e4f5e31a2d0720ec6544d6a0ee8b275516c5273a14e8969b6172dc9dbb5562cfa14f8c457b3a731d450fee06593c4196c59b0ab3c1455f2e14dcfad3c31459ecaba238bf5ebf33e7930d741f21722865f71ee226c61737422', -2501267023985567257, 0, NULL);
INSERT INTO public.hw_hook OVERRIDING SYSTEM VALUE VALUES ('01a2e0ff-0f1a-7fd4-bb2f-1d88f80cf9b0', 82, 1799071141658, 92, 1, 2, 'default', 'quiet', '{dead}', '\xe10000010e8a0f0c38a7370847d17ef57490f623379b685c964292a602916316f819a90f92bf37005908851b4ecf2c1b1ad124356e5e1586285518d4eb08c452da6488cf1e3c2452b77b8fa1f1c80d1deb96e2198b290971f570385d4bfc1bc0c41ac4a99805b0bd5c60567fdad5586db40fd0293c157dd2c85aa8529178a12faf52c565eff315fa8365f5e043f1ebee7610ed635f535d916a6aff48a7b0729cd0026e43a915f1316ac69070d108e4c436efb96902ffc82ed51001e4b98603d581cca97eb37bc2afae2be82be754f951e14fcb01f3618ee386baa719e17fecae42a658e3569e67fc6fa8586ef7209ff85405fbd50e8d6a7b53e640f582568137ef3dd420a1419bfa6cd0bf7049d22a9702d8117b7d', -2904023281434888097, 0, NULL);
INSERT INTO public.hw_lease VALUES ('default/states/dated', 1);
INSERT INTO public.hw_lease VALUES ('default/states/numbered', 1);
INSERT INTO public.hw_lease VALUES ('default/bursts/long', 1);
INSERT INTO public.hw_lease VALUES ('default/bursts/short', 1);
INSERT INTO public.hw_lease VALUES ('default/pulled/leased', 1);
INSERT INTO public.hw_member OVERRIDING SYSTEM VALUE VALUES (1, '3dfcac48-266b-4f98-9c64-34a16dfa84e9', 'first', 'eb7d4f9d-3cdb-4430-a9a8-ca34784f09bc', 93, 93, 172, 4000, true, '4e3b22b3-2e6e-4091-b31d-5b87929b25df', NULL, 1799071134850, 1799071166634, NULL, NULL, false, 2, 'eb7d4f9d-3cdb-4430-a9a8-ca34784f09bc', false, NULL);
INSERT INTO public.hw_problem_mute VALUES ('dead_letters.default.whole.dead', 1801663141721, 1799071141722);
INSERT INTO public.hw_pull_offer VALUES ('default/pulled/offered', '01a2e0fe-ff61-747e-97a1-11924bb898be', 2, 0, 1, NULL, 118, 'f87bc551-dd99-4f8d-9ac6-50cdc934ed4c', false, 'offered', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.hw_pull_offer VALUES ('default/pulled/leased', '01a2e0fe-ff61-747e-97a1-11924bb898be', 3, 0, 1, NULL, 118, 'f87bc551-dd99-4f8d-9ac6-50cdc934ed4c', false, 'leased', 5994633080103232960, 1799071137782, 1799114337782, 1799114337782, NULL, NULL, NULL, NULL);
INSERT INTO public.hw_rejection VALUES (9087220276857901648, 1799071141645, 1799071141645, 1, 405, 'default/parts', 'first', 'default', 'parts', '127.0.0.1', 'PUT', 'method_not_allowed', 'method_not_allowed', 'Allowed methods: POST.');
INSERT INTO public.hw_replay VALUES ('01a2e0ff-03be-733c-bc56-1e6fa81003d8', 'default', 'replayed', '', 1, 1, 66, 0, 0, '\x0100020764656661756c74087265706c61796564000205616865616406626568696e640300000000000000000000000001a2e0ff03be000000000000005100000000000000510000003c000001a2e0ff03be0000000000000000000000000000000000000050000000000000004f00000000000000820000000000000000010000002977616974696e6720666f72207468652073696e6b20626568696e643a206974206973207061757365640cfbff56', '\x0100000000000000510000000000000051000000000000004f7fffffffffffffff7fffffffffffffff0000000000000000000000000000000050008937b6d6', '{"ahead": 0}');
INSERT INTO public.hw_report VALUES ('sinks', 1, '2682d798-cb12-4a66-a147-f62192f8c609', '\x7b226e6f6465223a226669727374222c2273696e6b73223a5b2264656661756c742f70756c6c65642f64656164222c2264656661756c742f70756c6c65642f6661696c6564222c2264656661756c742f7265706c617965642f6168656164222c2261636d652f6d6164652f776f726b6572222c2264656661756c742f6275727374732f64656c61796564222c2264656661756c742f6275727374732f64656164222c2264656661756c742f7265706c617965642f626568696e64222c2264656661756c742f70617274732f64656164222c2264656661756c742f70617274732f706175736564222c2264656661756c742f6c6174652f64656164222c2264656661756c742f6275727374732f6c6f6e67222c2264656661756c742f71756965742f64656164222c2264656661756c742f6275727374732f73686f7274222c2264656661756c742f6f6c642f6f7574222c2264656661756c742f7374617465732f64656164222c2264656661756c742f70756c6c65642f6c6561736564222c2264656661756c742f70756c6c65642f6f666665726564222c2264656661756c742f7374617465732f6461746564222c2264656661756c742f7374617465732f6e756d6265726564222c2264656661756c742f77686f6c652f64656164225d7d');
INSERT INTO public.hw_report VALUES ('backlog', 1, 'e669efc5-f705-4509-97be-1b09a6cfb4a6', '\x7b2273696e6b73223a7b2264656661756c742f70756c6c65642f64656164223a7b2270656e64696e67223a302c2270656e64696e674279746573223a302c22646561644c657474657273223a322c22646561644c65747465724279746573223a31342c22696e466c69676874223a302c226f6c64657374447565223a6e756c6c2c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a7b226174223a313739393037313133373730302c22726561736f6e223a224854545020343130227d2c226661696c696e67223a747275657d2c2264656661756c742f70756c6c65642f6661696c6564223a7b2270656e64696e67223a312c2270656e64696e674279746573223a372c22646561644c657474657273223a302c22646561644c65747465724279746573223a302c22696e466c69676874223a302c226f6c64657374447565223a313739393037313139373835302c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a7b226174223a313739393037313133373835302c22726561736f6e223a2272656a65637465642062792074686520636f6e73756d6572227d2c226661696c696e67223a747275657d2c2264656661756c742f6275727374732f64656c61796564223a7b2270656e64696e67223a322c2270656e64696e674279746573223a33342c22646561644c657474657273223a302c22646561644c65747465724279746573223a302c22696e466c69676874223a302c226f6c64657374447565223a313739393135373533373537352c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a6e756c6c2c226661696c696e67223a66616c73657d2c2264656661756c742f6275727374732f64656164223a7b2270656e64696e67223a302c2270656e64696e674279746573223a302c22646561644c657474657273223a322c22646561644c65747465724279746573223a33342c22696e466c69676874223a302c226f6c64657374447565223a6e756c6c2c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a7b226174223a313739393037313133373633362c22726561736f6e223a224854545020343130227d2c226661696c696e67223a747275657d2c2264656661756c742f7265706c617965642f626568696e64223a7b2270656e64696e67223a36342c2270656e64696e674279746573223a36342c22646561644c657474657273223a302c22646561644c65747465724279746573223a302c22696e466c69676874223a302c226f6c64657374447565223a313739393037313133383931322c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a6e756c6c2c226661696c696e67223a66616c73657d2c2264656661756c742f70617274732f64656164223a7b2270656e64696e67223a302c2270656e64696e674279746573223a302c22646561644c657474657273223a342c22646561644c65747465724279746573223a3130362c22696e466c69676874223a302c226f6c64657374447565223a6e756c6c2c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a7b226174223a313739393037313133373237382c22726561736f6e223a224854545020343130227d2c226661696c696e67223a747275657d2c2264656661756c742f70617274732f706175736564223a7b2270656e64696e67223a342c2270656e64696e674279746573223a3130362c22646561644c657474657273223a302c22646561644c65747465724279746573223a302c22696e466c69676874223a302c226f6c64657374447565223a313739393037313133363939302c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a6e756c6c2c226661696c696e67223a66616c73657d2c2264656661756c742f6275727374732f6c6f6e67223a7b2270656e64696e67223a322c2270656e64696e674279746573223a33342c22646561644c657474657273223a302c22646561644c65747465724279746573223a302c22696e466c69676874223a302c226f6c64657374447565223a313739393135373533373537352c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a6e756c6c2c226661696c696e67223a66616c73657d2c2264656661756c742f71756965742f64656164223a7b2270656e64696e67223a302c2270656e64696e674279746573223a302c22646561644c657474657273223a312c22646561644c65747465724279746573223a322c22696e466c69676874223a302c226f6c64657374447565223a6e756c6c2c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a7b226174223a313739393037313134313638392c22726561736f6e223a224854545020343130227d2c226661696c696e67223a747275657d2c2264656661756c742f6275727374732f73686f7274223a7b2270656e64696e67223a322c2270656e64696e674279746573223a33342c22646561644c657474657273223a302c22646561644c65747465724279746573223a302c22696e466c69676874223a302c226f6c64657374447565223a313739393037313232373537352c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a6e756c6c2c226661696c696e67223a66616c73657d2c2264656661756c742f7374617465732f64656164223a7b2270656e64696e67223a302c2270656e64696e674279746573223a302c22646561644c657474657273223a322c22646561644c65747465724279746573223a39322c22696e466c69676874223a302c226f6c64657374447565223a6e756c6c2c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a7b226174223a313739393037313133373538352c22726561736f6e223a224854545020343130227d2c226661696c696e67223a747275657d2c2264656661756c742f70756c6c65642f6c6561736564223a7b2270656e64696e67223a322c2270656e64696e674279746573223a31342c22646561644c657474657273223a302c22646561644c65747465724279746573223a302c22696e466c69676874223a312c226f6c64657374447565223a313739393037313133373732392c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a6e756c6c2c226661696c696e67223a66616c73657d2c2264656661756c742f70756c6c65642f6f666665726564223a7b2270656e64696e67223a312c2270656e64696e674279746573223a372c22646561644c657474657273223a302c22646561644c65747465724279746573223a302c22696e466c69676874223a302c226f6c64657374447565223a313739393037313133373634352c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a6e756c6c2c226661696c696e67223a66616c73657d2c2264656661756c742f77686f6c652f64656164223a7b2270656e64696e67223a302c2270656e64696e674279746573223a302c22646561644c657474657273223a312c22646561644c65747465724279746573223a36372c22696e466c69676874223a302c226f6c64657374447565223a6e756c6c2c22627265616b6572223a7b227374617465223a22434c4f534544222c2273696e6365223a302c226e65787450726f6265223a6e756c6c2c22616e73776572696e67223a66616c73657d2c226c6173744661696c757265223a7b226174223a313739393037313133373237352c22726561736f6e223a224854545020343130227d2c226661696c696e67223a747275657d7d2c2264656c697665726564223a7b7d2c226c6561736573223a7b2264656661756c742f70756c6c65642f6661696c6564223a313739393037313133373832362c2264656661756c742f70756c6c65642f6c6561736564223a313739393037313133373739317d7d');
INSERT INTO public.hw_report VALUES ('activity', 1, '3ceb61a0-3a1a-4828-8e66-5a6f19997ef1', '\x7b2262617463686573223a5b7b226964223a2235393530636230312d333730332d343261352d623661362d363439346137373637633135222c22636f756e7473223a5b7b226576656e74223a224143434550544544222c2274656e616e74223a2264656661756c74222c22736f75726365223a22737461746573222c2273696e6b223a6e756c6c2c22636f756e74223a327d2c7b226576656e74223a224143434550544544222c2274656e616e74223a2264656661756c74222c22736f75726365223a2277686f6c65222c2273696e6b223a6e756c6c2c22636f756e74223a317d2c7b226576656e74223a2244454144222c2274656e616e74223a2264656661756c74222c22736f75726365223a22627572737473222c2273696e6b223a2264656164222c22636f756e74223a327d2c7b226576656e74223a224143434550544544222c2274656e616e74223a2264656661756c74222c22736f75726365223a2270756c6c6564222c2273696e6b223a6e756c6c2c22636f756e74223a327d2c7b226576656e74223a2244454c495645524544222c2274656e616e74223a2264656661756c74222c22736f75726365223a226f6c64222c2273696e6b223a226f7574222c22636f756e74223a327d2c7b226576656e74223a224143434550544544222c2274656e616e74223a2264656661756c74222c22736f75726365223a227265706c61796564222c2273696e6b223a6e756c6c2c22636f756e74223a317d2c7b226576656e74223a2244454c495645524544222c2274656e616e74223a2264656661756c74222c22736f75726365223a22737461746573222c2273696e6b223a226e756d6265726564222c22636f756e74223a317d2c7b226576656e74223a2244454144222c2274656e616e74223a2264656661756c74222c22736f75726365223a2270756c6c6564222c2273696e6b223a2264656164222c22636f756e74223a327d2c7b226576656e74223a2244454144222c2274656e616e74223a2264656661756c74222c22736f75726365223a227061727473222c2273696e6b223a2264656164222c22636f756e74223a347d2c7b226576656e74223a224143434550544544222c2274656e616e74223a2264656661756c74222c22736f75726365223a227061727473222c2273696e6b223a6e756c6c2c22636f756e74223a327d2c7b226576656e74223a224143434550544544222c2274656e616e74223a2264656661756c74222c22736f75726365223a22627572737473222c2273696e6b223a6e756c6c2c22636f756e74223a327d2c7b226576656e74223a2244454144222c2274656e616e74223a2264656661756c74222c22736f75726365223a22737461746573222c2273696e6b223a2264656164222c22636f756e74223a327d2c7b226576656e74223a2244454144222c2274656e616e74223a2264656661756c74222c22736f75726365223a2277686f6c65222c2273696e6b223a2264656164222c22636f756e74223a317d2c7b226576656e74223a224143434550544544222c2274656e616e74223a2264656661756c74222c22736f75726365223a226f6c64222c2273696e6b223a6e756c6c2c22636f756e74223a317d2c7b226576656e74223a224641494c4544222c2274656e616e74223a2264656661756c74222c22736f75726365223a2270756c6c6564222c2273696e6b223a226661696c6564222c22636f756e74223a317d2c7b226576656e74223a2244454c495645524544222c2274656e616e74223a2264656661756c74222c22736f75726365223a22737461746573222c2273696e6b223a226461746564222c22636f756e74223a317d5d7d2c7b226964223a2237636130616234642d643637662d343131342d616634322d363061383830323039356263222c22636f756e7473223a5b7b226576656e74223a2244454c495645524544222c2274656e616e74223a2264656661756c74222c22736f75726365223a227265706c61796564222c2273696e6b223a226168656164222c22636f756e74223a36377d2c7b226576656e74223a2244454c495645524544222c2274656e616e74223a2264656661756c74222c22736f75726365223a227265706c61796564222c2273696e6b223a22626568696e64222c22636f756e74223a36367d5d7d2c7b226964223a2264613832653564372d323266382d346338352d613039392d343337366562356364616364222c22636f756e7473223a5b7b226576656e74223a2244454c495645524544222c2274656e616e74223a2264656661756c74222c22736f75726365223a227265706c61796564222c2273696e6b223a226168656164222c22636f756e74223a32387d5d7d2c7b226964223a2236623330353439372d396632392d346165642d383731632d653038393934306335653138222c22636f756e7473223a5b7b226576656e74223a2244454c495645524544222c2274656e616e74223a2264656661756c74222c22736f75726365223a227265706c61796564222c2273696e6b223a226168656164222c22636f756e74223a33337d5d7d2c7b226964223a2237336263663631632d613039622d343834332d393566332d326564313336386433636264222c22636f756e7473223a5b7b226576656e74223a224455504c4943415445222c2274656e616e74223a2264656661756c74222c22736f75726365223a227061727473222c2273696e6b223a6e756c6c2c22636f756e74223a317d2c7b226576656e74223a2252454655534544222c2274656e616e74223a2264656661756c74222c22736f75726365223a227061727473222c2273696e6b223a6e756c6c2c22636f756e74223a317d2c7b226576656e74223a2244454c495645524544222c2274656e616e74223a2264656661756c74222c22736f75726365223a227265706c61796564222c2273696e6b223a226168656164222c22636f756e74223a347d2c7b226576656e74223a2244454144222c2274656e616e74223a2264656661756c74222c22736f75726365223a227175696574222c2273696e6b223a2264656164222c22636f756e74223a317d2c7b226576656e74223a224143434550544544222c2274656e616e74223a2264656661756c74222c22736f75726365223a227175696574222c2273696e6b223a6e756c6c2c22636f756e74223a317d5d7d5d7d');
INSERT INTO public.hw_report VALUES ('node', 1, 'e11f81fa-d859-4600-96c7-64a06869d3b3', '\x7b22647261696e696e67223a66616c73652c227265636f6e63696c696e67223a66616c73652c2270656e64696e67223a37382c22646561644c657474657273223a31322c22756e7265706c696361746564223a302c226f7574626f78223a302c227374616e646279223a302c2273657474696e6773223a7b22726571756573746564223a5b5d2c2268616e646c6564223a5b5d2c2272656c6f6164223a7b226e6f6465223a226669727374222c227374617465223a2243555252454e54222c227761746368696e67223a747275652c226c6f616465644174223a22323032372d30312d30345431333a35383a35332e3631365a222c22636865636b65644174223a22323032372d30312d30345431333a35383a35332e3631365a222c2270726f626c656d223a6e756c6c2c2268656c64223a5b5d2c22726573746172745265717569726564223a5b5d2c22736f7572636573223a7b226164646564223a5b5d2c226368616e676564223a5b5d2c2272656d6f766564223a5b5d7d7d2c226e6f74696669636174696f6e73223a7b2274617267657473223a5b5d2c22726563656e74223a5b5d7d2c2270726f626c656d73223a7b2270726f626c656d73223a5b7b226964223a227061757365642e64656661756c742e70617274732e706175736564222c226b696e64223a22706175736564222c227365766572697479223a225741524e494e47222c2274656e616e74223a2264656661756c74222c22736f75726365223a227061727473222c2273696e6b223a22706175736564222c226e6f6465223a6e756c6c2c2273696e6365223a22323032372d30312d30345431333a35383a35362e3638395a222c22636f756e74223a342c22636f756e7473436c7573746572223a66616c73652c22737461747573223a6e756c6c2c2273756d6d617279223a2253696e6b2064656661756c742f70617274732f70617573656420697320706175736564222c226361757365223a22416e206f70657261746f72207061757365642069742e2049747320686f6f6b73206172652073746f7265642c20627574206e6f742064656c6976657265642e222c22616374696f6e223a22526573756d65207468652073696e6b207768656e2069747320636f6e73756d65722069732072656164792e222c226c696e6b223a22232f73696e6b733f6e616d653d7061727473253246706175736564227d2c7b226964223a22646561645f6c6574746572732e64656661756c742e70617274732e64656164222c226b696e64223a22646561645f6c657474657273222c227365766572697479223a225741524e494e47222c2274656e616e74223a2264656661756c74222c22736f75726365223a227061727473222c2273696e6b223a2264656164222c226e6f6465223a6e756c6c2c2273696e6365223a22323032372d30312d30345431333a35383a35372e3236385a222c22636f756e74223a342c22636f756e7473436c7573746572223a747275652c22737461747573223a3431302c2273756d6d617279223a2253696e6b2064656661756c742f70617274732f64656164206861732064656164206c657474657273222c226361757365223a224576656e7473206f6620747970652070616964206661696c656420776974683a2048545450203431302e204f74686572732068617665206120646966666572656e742074797065206f72206572726f722e222c22616374696f6e223a225468657920617265206e6f74207265747269656420616e79206d6f72652e204669782074686520636175736520616e6420726564656c69766572207468656d2c206f722064697363617264207468656d2e222c226c696e6b223a22232f646561642d6c6574746572733f736f757263653d64656661756c742f70617274732673696e6b3d64656164227d2c7b226964223a22646561645f6c6574746572732e64656661756c742e77686f6c652e64656164222c226b696e64223a22646561645f6c657474657273222c227365766572697479223a225741524e494e47222c2274656e616e74223a2264656661756c74222c22736f75726365223a2277686f6c65222c2273696e6b223a2264656164222c226e6f6465223a6e756c6c2c2273696e6365223a22323032372d30312d30345431333a35383a35372e3238315a222c22636f756e74223a312c22636f756e7473436c7573746572223a747275652c22737461747573223a3431302c2273756d6d617279223a2253696e6b2064656661756c742f77686f6c652f64656164206861732064656164206c657474657273222c226361757365223a2254686520686f6f6b73206661696c656420776974683a2048545450203431302e222c22616374696f6e223a225468657920617265206e6f74207265747269656420616e79206d6f72652e204669782074686520636175736520616e6420726564656c69766572207468656d2c206f722064697363617264207468656d2e222c226c696e6b223a22232f646561642d6c6574746572733f736f757263653d64656661756c742f77686f6c652673696e6b3d64656164227d2c7b226964223a22646561645f6c6574746572732e64656661756c742e7374617465732e64656164222c226b696e64223a22646561645f6c657474657273222c227365766572697479223a225741524e494e47222c2274656e616e74223a2264656661756c74222c22736f75726365223a22737461746573222c2273696e6b223a2264656164222c226e6f6465223a6e756c6c2c2273696e6365223a22323032372d30312d30345431333a35383a35372e3332365a222c22636f756e74223a322c22636f756e7473436c7573746572223a747275652c22737461747573223a3431302c2273756d6d617279223a2253696e6b2064656661756c742f7374617465732f64656164206861732064656164206c657474657273222c226361757365223a2254686520686f6f6b73206661696c656420776974683a2048545450203431302e222c22616374696f6e223a225468657920617265206e6f74207265747269656420616e79206d6f72652e204669782074686520636175736520616e6420726564656c69766572207468656d2c206f722064697363617264207468656d2e222c226c696e6b223a22232f646561642d6c6574746572733f736f757263653d64656661756c742f7374617465732673696e6b3d64656164227d2c7b226964223a22646561645f6c6574746572732e64656661756c742e6275727374732e64656164222c226b696e64223a22646561645f6c657474657273222c227365766572697479223a225741524e494e47222c2274656e616e74223a2264656661756c74222c22736f75726365223a22627572737473222c2273696e6b223a2264656164222c226e6f6465223a6e756c6c2c2273696e6365223a22323032372d30312d30345431333a35383a35372e3630365a222c22636f756e74223a322c22636f756e7473436c7573746572223a747275652c22737461747573223a3431302c2273756d6d617279223a2253696e6b2064656661756c742f6275727374732f64656164206861732064656164206c657474657273222c226361757365223a2254686520686f6f6b73206661696c656420776974683a2048545450203431302e222c22616374696f6e223a225468657920617265206e6f74207265747269656420616e79206d6f72652e204669782074686520636175736520616e6420726564656c69766572207468656d2c206f722064697363617264207468656d2e222c226c696e6b223a22232f646561642d6c6574746572733f736f757263653d64656661756c742f6275727374732673696e6b3d64656164227d2c7b226964223a22646561645f6c6574746572732e64656661756c742e70756c6c65642e64656164222c226b696e64223a22646561645f6c657474657273222c227365766572697479223a225741524e494e47222c2274656e616e74223a2264656661756c74222c22736f75726365223a2270756c6c6564222c2273696e6b223a2264656164222c226e6f6465223a6e756c6c2c2273696e6365223a22323032372d30312d30345431333a35383a35372e3636365a222c22636f756e74223a322c22636f756e7473436c7573746572223a747275652c22737461747573223a3431302c2273756d6d617279223a2253696e6b2064656661756c742f70756c6c65642f64656164206861732064656164206c657474657273222c226361757365223a2254686520686f6f6b73206661696c656420776974683a2048545450203431302e222c22616374696f6e223a225468657920617265206e6f74207265747269656420616e79206d6f72652e204669782074686520636175736520616e6420726564656c69766572207468656d2c206f722064697363617264207468656d2e222c226c696e6b223a22232f646561642d6c6574746572733f736f757263653d64656661756c742f70756c6c65642673696e6b3d64656164227d2c7b226964223a227061757365642e64656661756c742e7265706c617965642e626568696e64222c226b696e64223a22706175736564222c227365766572697479223a225741524e494e47222c2274656e616e74223a2264656661756c74222c22736f75726365223a227265706c61796564222c2273696e6b223a22626568696e64222c226e6f6465223a6e756c6c2c2273696e6365223a22323032372d30312d30345431333a35383a35382e3637305a222c22636f756e74223a36342c22636f756e7473436c7573746572223a66616c73652c22737461747573223a6e756c6c2c2273756d6d617279223a2253696e6b2064656661756c742f7265706c617965642f626568696e6420697320706175736564222c226361757365223a22416e206f70657261746f72207061757365642069742e2049747320686f6f6b73206172652073746f7265642c20627574206e6f742064656c6976657265642e222c22616374696f6e223a22526573756d65207468652073696e6b207768656e2069747320636f6e73756d65722069732072656164792e222c226c696e6b223a22232f73696e6b733f6e616d653d7265706c61796564253246626568696e64227d2c7b226964223a22646561645f6c6574746572732e64656661756c742e71756965742e64656164222c226b696e64223a22646561645f6c657474657273222c227365766572697479223a225741524e494e47222c2274656e616e74223a2264656661756c74222c22736f75726365223a227175696574222c2273696e6b223a2264656164222c226e6f6465223a6e756c6c2c2273696e6365223a22323032372d30312d30345431333a35393a30312e3639315a222c22636f756e74223a312c22636f756e7473436c7573746572223a747275652c22737461747573223a3431302c2273756d6d617279223a2253696e6b2064656661756c742f71756965742f64656164206861732064656164206c657474657273222c226361757365223a2254686520686f6f6b73206661696c656420776974683a2048545450203431302e222c22616374696f6e223a225468657920617265206e6f74207265747269656420616e79206d6f72652e204669782074686520636175736520616e6420726564656c69766572207468656d2c206f722064697363617264207468656d2e222c226c696e6b223a22232f646561642d6c6574746572733f736f757263653d64656661756c742f71756965742673696e6b3d64656164227d5d2c227061727469616c223a66616c73657d7d2c22636c6f636b536b65775365636f6e6473223a302c2276657273696f6e223a22312e312e30227d');
INSERT INTO public.hw_retention VALUES (true, 6506);
INSERT INTO public.hw_retention_batch OVERRIDING SYSTEM VALUE VALUES (1799071137148, 1, 6087, '{01a2e0fe-fd0d-8f97-ba4c-f08202e2cad1,01a2e0fe-fd7c-8210-a28d-eef8e690d509}');
INSERT INTO public.hw_retention_batch OVERRIDING SYSTEM VALUE VALUES (1799071139223, 2, 357, '{01a2e0fe-fd7c-7210-a28d-eef8e690d509,01a2e0fe-fd7c-7210-a28d-eef8e690d50a,01a2e0fe-fdba-7dd2-a0c2-10c0bbea1de1,01a2e0fe-ff0e-725a-a97f-a0f11e7fb36f,01a2e0ff-0041-7f6b-ad4b-98e13a4e0da9,01a2e0ff-0041-7f6b-ad4b-98e13a4e0daa,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dab,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dac,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dad,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dae,01a2e0ff-0041-7f6b-ad4b-98e13a4e0daf,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db0,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db1,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db2,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db3,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db4,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db5,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db6,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db7,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db8,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db9,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dba,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbb,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbc,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbd,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbe,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbf,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc0,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc1,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc2,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc3,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc4,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc5,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc6,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc7,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc8,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc9,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dca,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcb,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcc,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcd,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dce,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcf,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd0,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd1,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd2,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd3,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd4,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd5,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd6,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd7,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd8,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd9,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dda,01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddb,01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddc,01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddd,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dde,01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddf,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de0,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de1,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de2,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de3,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de4,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de5,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de6,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de7,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de8,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de9,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dea}');
INSERT INTO public.hw_retention_batch OVERRIDING SYSTEM VALUE VALUES (1799071139971, 3, 23, '{01a2e0ff-0041-7f6b-ad4b-98e13a4e0db2,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db3,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db4,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db5,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db6,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db7,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db8,01a2e0ff-0041-7f6b-ad4b-98e13a4e0db9,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dba,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbb,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbc,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbd,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbe,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dbf,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc0,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc1,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc2,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc3,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc4,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc5,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc6,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc7,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc8}');
INSERT INTO public.hw_retention_batch OVERRIDING SYSTEM VALUE VALUES (1799071141156, 4, 32, '{01a2e0ff-0041-7f6b-ad4b-98e13a4e0dc9,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dca,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcb,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcc,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcd,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dce,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dcf,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd0,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd1,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd2,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd3,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd4,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd5,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd6,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd7,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd8,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dd9,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dda,01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddb,01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddc,01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddd,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dde,01a2e0ff-0041-7f6b-ad4b-98e13a4e0ddf,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de0,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de1,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de2,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de3,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de4,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de5,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de6,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de7,01a2e0ff-0041-7f6b-ad4b-98e13a4e0de8}');
INSERT INTO public.hw_retention_batch OVERRIDING SYSTEM VALUE VALUES (1799071141278, 5, 7, '{01a2e0ff-0041-7f6b-ad4b-98e13a4e0de9,01a2e0ff-0041-7f6b-ad4b-98e13a4e0dea}');
INSERT INTO public.hw_schema_history VALUES (1, '1', 'members and hooks', 'SQL', 'V1__members_and_hooks.sql', -1208235113, 'highwater', '2027-01-04 13:58:54.292063', 47, true);
INSERT INTO public.hw_schema_history VALUES (2, '1.1', 'encryption', 'SQL', 'V1_1__encryption.sql', -1589277595, 'highwater', '2027-01-04 13:58:54.292063', 4, true);
INSERT INTO public.hw_schema_history VALUES (3, '1.2', 'shared state', 'SQL', 'V1_2__shared_state.sql', -785058643, 'highwater', '2027-01-04 13:58:54.292063', 22, true);
INSERT INTO public.hw_schema_history VALUES (4, '1.3', 'replays', 'SQL', 'V1_3__replays.sql', 401882033, 'highwater', '2027-01-04 13:58:54.292063', 22, true);
INSERT INTO public.hw_schema_history VALUES (5, '1.4', 'erasure', 'SQL', 'V1_4__erasure.sql', -1218870578, 'highwater', '2027-01-04 13:58:54.292063', 6, true);
INSERT INTO public.hw_schema_history VALUES (6, '1.5', 'quarantine', 'SQL', 'V1_5__quarantine.sql', -362439869, 'highwater', '2027-01-04 13:58:54.292063', 9, true);
INSERT INTO public.hw_schema_history VALUES (7, '1.6', 'retention', 'SQL', 'V1_6__retention.sql', 183860580, 'highwater', '2027-01-04 13:58:54.292063', 13, true);
INSERT INTO public.hw_schema_history VALUES (8, '1.7', 'status', 'SQL', 'V1_7__status.sql', -1009581752, 'highwater', '2027-01-04 13:58:54.292063', 11, true);
INSERT INTO public.hw_schema_history VALUES (9, '1.8', 'archive locations', 'SQL', 'V1_8__archive_locations.sql', -1737498442, 'highwater', '2027-01-04 13:58:54.292063', 7, true);
INSERT INTO public.hw_schema_history VALUES (10, '1.9', 'closure', 'SQL', 'V1_9__closure.sql', 738340799, 'highwater', '2027-01-04 13:58:54.292063', 4, true);
INSERT INTO public.hw_schema_history VALUES (11, '1.10', 'event index', 'SQL', 'V1_10__event_index.sql', -1187016367, 'highwater', '2027-01-04 13:58:54.292063', 4, true);
INSERT INTO public.hw_schema_history VALUES (12, '1.11', 'rejections', 'SQL', 'V1_11__rejections.sql', 2104613979, 'highwater', '2027-01-04 13:58:54.292063', 4, true);
INSERT INTO public.hw_schema_history VALUES (13, '1.12', 'troubles', 'SQL', 'V1_12__troubles.sql', -57343815, 'highwater', '2027-01-04 13:58:54.292063', 15, true);
INSERT INTO public.hw_schema_history VALUES (14, '1.14', 'recovery', 'SQL', 'V1_14__recovery.sql', -1183848558, 'highwater', '2027-01-04 13:58:54.292063', 6, true);
INSERT INTO public.hw_schema_history VALUES (15, '1.15', 'feature levels', 'SQL', 'V1_15__feature_levels.sql', 1669247928, 'highwater', '2027-01-04 13:58:54.292063', 1, true);
INSERT INTO public.hw_schema_history VALUES (16, '1.16', 'delivery requests', 'SQL', 'V1_16__delivery_requests.sql', -1713174573, 'highwater', '2027-01-04 13:58:54.292063', 3, true);
INSERT INTO public.hw_schema_history VALUES (17, '1.17', 'probe turns', 'SQL', 'V1_17__probe_turns.sql', -1569034867, 'highwater', '2027-01-04 13:58:54.292063', 5, true);
INSERT INTO public.hw_schema_history VALUES (18, '1.18', 'clock steps', 'SQL', 'V1_18__clock_steps.sql', -1361097447, 'highwater', '2027-01-04 13:58:54.292063', 1, true);
INSERT INTO public.hw_schema_history VALUES (19, '1.19', 'batch index', 'SQL', 'V1_19__batch_index.sql', -810183013, 'highwater', '2027-01-04 13:58:54.292063', 5, true);
INSERT INTO public.hw_schema_history VALUES (20, '1.20', 'staged values', 'SQL', 'V1_20__staged_values.sql', 1191565287, 'highwater', '2027-01-04 13:58:54.292063', 4, true);
INSERT INTO public.hw_schema_history VALUES (21, '1.21', 'epoch start', 'SQL', 'V1_21__epoch_start.sql', -1101646491, 'highwater', '2027-01-04 13:58:54.292063', 0, true);
INSERT INTO public.hw_schema_history VALUES (22, '1.22', 'problem mutes', 'SQL', 'V1_22__problem_mutes.sql', 2085693351, 'highwater', '2027-01-04 13:58:54.292063', 2, true);
INSERT INTO public.hw_schema_history VALUES (23, '1.24', 'stats', 'SQL', 'V1_24__stats.sql', -1939562291, 'highwater', '2027-01-04 13:58:54.292063', 2, true);
INSERT INTO public.hw_schema_history VALUES (24, '1.26', 'sign outs', 'SQL', 'V1_26__sign_outs.sql', 1976864238, 'highwater', '2027-01-04 13:58:54.292063', 3, true);
INSERT INTO public.hw_schema_history VALUES (25, '1.27', 'pull offers', 'SQL', 'V1_27__pull_offers.sql', 367904928, 'highwater', '2027-01-04 13:58:54.292063', 5, true);
INSERT INTO public.hw_schema_history VALUES (26, '1.29', 'versions', 'SQL', 'V1_29__versions.sql', -222261672, 'highwater', '2027-01-04 13:58:54.292063', 6, true);
INSERT INTO public.hw_schema_history VALUES (27, '1.30', 'departures', 'SQL', 'V1_30__departures.sql', -1536209287, 'highwater', '2027-01-04 13:58:54.292063', 5, true);
INSERT INTO public.hw_schema_history VALUES (28, '1.31', 'replay sinks', 'SQL', 'V1_31__replay_sinks.sql', -2019970917, 'highwater', '2027-01-04 13:58:54.292063', 2, true);
INSERT INTO public.hw_schema_history VALUES (29, '1.32', 'mute start', 'SQL', 'V1_32__mute_start.sql', -146056520, 'highwater', '2027-01-04 13:58:54.292063', 0, true);
INSERT INTO public.hw_schema_history VALUES (30, '1.33', 'dedupe start', 'SQL', 'V1_33__dedupe_start.sql', 1022627647, 'highwater', '2027-01-04 13:58:54.292063', 1, true);
INSERT INTO public.hw_state VALUES ('', 'claim-key', '171a1aebb06eedd062d2ab0db02dfb32', 1799071134935, 0, 1799071134935, 0, 'first', '\x8a0f0c38a7370847d17ef57490f623379b685c969cb59d636409f8e10c2986fceac1457fe4c5d0224e8fbfbd3c67b8b12a3a75fbdcaf6de78356a8066d1e27a91c3737015352c24ec3f1ee6ed108b5a076f9c268b072');
INSERT INTO public.hw_state VALUES ('default/parts', 'pause', 'paused', 1799071136684, 0, 1799071136684, 0, 'first', '\x8a0f0c38a7370847d17ef57490f623379b685c960a289a4eb84d160776138b5d9a34386f61e742690d5491e4b7e4dc7e660e719177800536');
INSERT INTO public.hw_state VALUES ('default/replayed', 'pause', 'behind', 1799071138669, 0, 1799071138669, 0, 'first', '\x8a0f0c38a7370847d17ef57490f623379b685c96bb9284b9c44afca3f80758d898af3e2dddd6ede7d826c9a44a0428a9d7ea29c50f35727b');
INSERT INTO public.hw_state VALUES ('acme/made', 'source', '', 1799071141532, 0, 1799071141532, 1799071141531, 'first', '\x8a0f0c38a7370847f5f92c8e860593b5f5080e060da9577e5a222f83c735ae324c6c09530e2928961f454fcc602008a559d80cb1ce4366df1875b575917f16e6858c34035880831833caa120cd47a0007f2b536da12bb7c5a188f201322f6e5da0e71aee3c628fa4b29997cf1a888cab27584bf684fd2abb7c3994ef8aa8c9988b3bab06374a529ff57a7ddca71cbef2172e3736f0fa6279ecd52d5286b73cdbad2408b4829c7a9870fcc88e9bc72eeac7bf3205efbf56a928649560cb4334cfb3f5d887634cd4990cb5cbd20ce9737949ce50597c7e287bf2b6b3d34e1ba055c63a0dfd6cb7449bf66fe087b1ce5a3a94f4c68a79b43d48331fbe9b37326a515d06ee436a8743e24cbb7fccdf1ced5c28efe39e23c4d5a33af786cbb2ee5e31b0e57a3ab52a61f0148c730982');
INSERT INTO public.hw_state_head VALUES (true, 1799071141532);
INSERT INTO public.hw_state_reader VALUES ('3dfcac48-266b-4f98-9c64-34a16dfa84e9', '89bbee32-a3b9-49f1-b121-d6bff5004023', '{default/bursts,default/late,default/old,default/parts,default/pulled,default/quiet,default/replayed,default/states,default/whole}');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c74036f6c6400', '\x0102000002000098fbfb87ae349dfcfb87ae3418011901ffda74297f');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c74036f6c64036f7574', '\x01000000020000009dfcfb87ae3418011901ffe2114cd1');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c7405706172747300', '\x01040000000404c5fafb87ae3400ffba5ad4a0');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c740570617274730464656164', '\x010000000004040000ff1e9157dc');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c740577686f6c6500', '\x01010000000101f0fafb87ae3400ff98312b31');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c740577686f6c650464656164', '\x010000000001010000ff60a21d8b');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c740662757273747300', '\x01020000000202d1fefb87ae3400ffc45dffa3');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c74066275727374730464656164', '\x010000000002020000ff4ab32446');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c740670756c6c656400', '\x0102000000030297fffb87ae3400ffce6d1bdf');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c740670756c6c65640464656164', '\x010000000002020000ff4ab32446');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c740670756c6c6564066661696c6564', '\x010000000001000000ffbde7b733');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c740673746174657300', '\x010200000202029ffefb87ae34cdfcfb87ae341802ff69037bc9');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c74067374617465730464656164', '\x010000000002020000ff4ab32446');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c7406737461746573056461746564', '\x0100000001000000ccfcfb87ae341801ffb1695966');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c7406737461746573086e756d6265726564', '\x0100000001000000cdfcfb87ae341801ff45578f2e');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c74036f6c6400', '\x0102000002000098fbfb87ae349dfcfb87ae3418011901ffda74297f');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c74036f6c64036f7574', '\x01000000020000009dfcfb87ae3418011901ffe2114cd1');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c740570617274730464656164', '\x010000000004040000ff1e9157dc');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c740577686f6c6500', '\x01010000000101f0fafb87ae3400ff98312b31');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c740577686f6c650464656164', '\x010000000001010000ff60a21d8b');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c740662757273747300', '\x01020000000202d1fefb87ae3400ffc45dffa3');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c74066275727374730464656164', '\x010000000002020000ff4ab32446');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c740670756c6c656400', '\x0102000000030297fffb87ae3400ffce6d1bdf');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c740670756c6c65640464656164', '\x010000000002020000ff4ab32446');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c740670756c6c6564066661696c6564', '\x010000000001000000ffbde7b733');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c740673746174657300', '\x010200000202029ffefb87ae34cdfcfb87ae341802ff69037bc9');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c74067374617465730464656164', '\x010000000002020000ff4ab32446');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c7406737461746573056461746564', '\x0100000001000000ccfcfb87ae341801ffb1695966');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c7406737461746573086e756d6265726564', '\x0100000001000000cdfcfb87ae341801ff45578f2e');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c74036f6c6400', '\x0102000002000098fbfb87ae349dfcfb87ae3418011901ffda74297f');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c74036f6c64036f7574', '\x01000000020000009dfcfb87ae3418011901ffe2114cd1');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c740570617274730464656164', '\x010000000004040000ff1e9157dc');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c740577686f6c6500', '\x01010000000101f0fafb87ae3400ff98312b31');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c740577686f6c650464656164', '\x010000000001010000ff60a21d8b');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c740662757273747300', '\x01020000000202d1fefb87ae3400ffc45dffa3');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c74066275727374730464656164', '\x010000000002020000ff4ab32446');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c740670756c6c656400', '\x0102000000030297fffb87ae3400ffce6d1bdf');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c740670756c6c65640464656164', '\x010000000002020000ff4ab32446');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c740670756c6c6564066661696c6564', '\x010000000001000000ffbde7b733');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c740673746174657300', '\x010200000202029ffefb87ae34cdfcfb87ae341802ff69037bc9');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c74067374617465730464656164', '\x010000000002020000ff4ab32446');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c7406737461746573056461746564', '\x0100000001000000ccfcfb87ae341801ffb1695966');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c7406737461746573086e756d6265726564', '\x0100000001000000cdfcfb87ae341801ff45578f2e');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c74036f6c6400', '\x0102000002000098fbfb87ae349dfcfb87ae3418011901ffda74297f');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c74036f6c64036f7574', '\x01000000020000009dfcfb87ae3418011901ffe2114cd1');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c740570617274730464656164', '\x010000000004040000ff1e9157dc');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c740577686f6c6500', '\x01010000000101f0fafb87ae3400ff98312b31');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c740577686f6c650464656164', '\x010000000001010000ff60a21d8b');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c740662757273747300', '\x01020000000202d1fefb87ae3400ffc45dffa3');
INSERT INTO public.hw_stats VALUES ('\x7362000101c98706000000', '\x014f00008d010c0bf580fc87ae34938afc87ae341807190d1a0d1b081c1e1d0a1e2c1f0bff5ee19d6a');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c740000', '\x014f00008d010c0bf580fc87ae34938afc87ae341807190d1a0d1b081c1e1d0a1e2c1f0bff5ee19d6a');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c74087265706c6179656400', '\x0142000089010000f580fc87ae34938afc87ae341804190c1a0d1b081c1e1d0a1e2c1f0bffac082c22');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c74087265706c61796564056168656164', '\x0100000047000000938afc87ae3419071a081b041c101d041e131f08ff3eaa082a');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987060764656661756c74087265706c6179656406626568696e64', '\x01000000420000009584fc87ae34180419051a051b041c0e1d061e191f03ffb0355bab');
INSERT INTO public.hw_stats VALUES ('\x73770764656661756c74057175696574', '\x01000001a2e0fef54b000001a2e0ff0f28000001a2e0ff0f28000000000000000062a80932');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c74087265706c6179656406626568696e64', '\x01000000420000009584fc87ae34180419051a051b041c0e1d061e191f03ffb0355bab');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c74087265706c6179656406626568696e64', '\x01000000420000009584fc87ae34180419051a051b041c0e1d061e191f03ffb0355bab');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc000000', '\x01500101ca010d0ca99efc87ae349e9bfc87ae341807190d1a0d1b081c1e1d0a1e2c1f0bff34ab7a83');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c740000', '\x01500101ca010d0ca99efc87ae349e9bfc87ae341807190d1a0d1b081c1e1d0a1e2c1f0bff34ab7a83');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c7405706172747300', '\x01040101000404c5fafb87ae3400ffbbf938f5');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c74087265706c6179656400', '\x01420000c6010000f580fc87ae349e9bfc87ae341804190c1a0d1b081c1e1d0a1e2c1f0bffb1735949');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c74087265706c61796564056168656164', '\x0100000084010000009e9bfc87ae3419071a081b041c101d041e131f08ff0889a293');
INSERT INTO public.hw_stats VALUES ('\x7362016801c98690000000', '\x01500101ca010d0ca99efc87ae349e9bfc87ae341807190d1a0d1b081c1e1d0a1e2c1f0bff34ab7a83');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c740000', '\x01500101ca010d0ca99efc87ae349e9bfc87ae341807190d1a0d1b081c1e1d0a1e2c1f0bff34ab7a83');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c7405706172747300', '\x01040101000404c5fafb87ae3400ffbbf938f5');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c74087265706c6179656400', '\x01420000c6010000f580fc87ae349e9bfc87ae341804190c1a0d1b081c1e1d0a1e2c1f0bffb1735949');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c74087265706c61796564056168656164', '\x0100000084010000009e9bfc87ae3419071a081b041c101d041e131f08ff0889a293');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c0000000', '\x01500101ca010d0ca99efc87ae349e9bfc87ae341807190d1a0d1b081c1e1d0a1e2c1f0bff34ab7a83');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c740000', '\x01500101ca010d0ca99efc87ae349e9bfc87ae341807190d1a0d1b081c1e1d0a1e2c1f0bff34ab7a83');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c7405706172747300', '\x01040101000404c5fafb87ae3400ffbbf938f5');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c74066275727374730464656164', '\x010000000002020000ff4ab32446');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c740670756c6c656400', '\x0102000000030297fffb87ae3400ffce6d1bdf');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c740670756c6c65640464656164', '\x010000000002020000ff4ab32446');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c740670756c6c6564066661696c6564', '\x010000000001000000ffbde7b733');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c740673746174657300', '\x010200000202029ffefb87ae34cdfcfb87ae341802ff69037bc9');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c74067374617465730464656164', '\x010000000002020000ff4ab32446');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c7406737461746573056461746564', '\x0100000001000000ccfcfb87ae341801ffb1695966');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c7406737461746573086e756d6265726564', '\x0100000001000000cdfcfb87ae341801ff45578f2e');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c74087265706c6179656406626568696e64', '\x01000000420000009584fc87ae34180419051a051b041c0e1d061e191f03ffb0355bab');
INSERT INTO public.hw_stats VALUES ('\x7362000101c98707000000', '\x010101013d0101a99efc87ae349e9bfc87ae34ff3d99db9b');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987070764656661756c740000', '\x010101013d0101a99efc87ae349e9bfc87ae34ff3d99db9b');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987070764656661756c7405706172747300', '\x010001010000000000ffa4c98970');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987070764656661756c7405717569657400', '\x01010000000101a99efc87ae3400ff69052df1');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987070764656661756c740571756965740464656164', '\x010000000001010000ff60a21d8b');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987070764656661756c74087265706c6179656400', '\x010000003d0000009e9bfc87ae34ffe6e04405');
INSERT INTO public.hw_stats VALUES ('\x7362000101c987070764656661756c74087265706c61796564056168656164', '\x010000003d0000009e9bfc87ae34ffe6e04405');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c7405717569657400', '\x01010000000101a99efc87ae3400ff69052df1');
INSERT INTO public.hw_stats VALUES ('\x7362003c01c986cc0764656661756c740571756965740464656164', '\x010000000001010000ff60a21d8b');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c7405717569657400', '\x01010000000101a99efc87ae3400ff69052df1');
INSERT INTO public.hw_stats VALUES ('\x7362016801c986900764656661756c740571756965740464656164', '\x010000000001010000ff60a21d8b');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c7405717569657400', '\x01010000000101a99efc87ae3400ff69052df1');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c740571756965740464656164', '\x010000000001010000ff60a21d8b');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c74087265706c6179656400', '\x01420000c6010000f580fc87ae349e9bfc87ae341804190c1a0d1b081c1e1d0a1e2c1f0bffb1735949');
INSERT INTO public.hw_stats VALUES ('\x736205a001c983c00764656661756c74087265706c61796564056168656164', '\x0100000084010000009e9bfc87ae3419071a081b041c101d041e131f08ff0889a293');
INSERT INTO public.hw_stats VALUES ('\x736611e888f1137d47b5a298969f8bf847ca', '\x010000000000000003000001a2e0ff112c880126d6');
INSERT INTO public.hw_version VALUES ('default/states/dated', 'ca978112-ca1b-bdca-fac2-31b39a23dc4d', 7027755557864198053, true, 1588636800, '01a2e0fe-fdba-7dd2-a0c2-10c0bbea1de1', 1801663137350, 1);
INSERT INTO public.hw_version VALUES ('default/states/numbered', 'ca978112-ca1b-bdca-fac2-31b39a23dc4d', -3076017956438479115, false, 5.5, '01a2e0fe-fdba-7dd2-a0c2-10c0bbea1de1', 1801663137343, 2);
SELECT pg_catalog.setval('public.hw_archive_location_number_seq', 1, false);
SELECT pg_catalog.setval('public.hw_finished_number_seq', 206, true);
SELECT pg_catalog.setval('public.hw_hook_seq_seq', 82, true);
SELECT pg_catalog.setval('public.hw_member_number_seq', 1, true);
SELECT pg_catalog.setval('public.hw_notice_number_seq', 1, false);
SELECT pg_catalog.setval('public.hw_pull_offer_ordinal_seq', 3, true);
SELECT pg_catalog.setval('public.hw_quarantine_seq_seq', 1, false);
SELECT pg_catalog.setval('public.hw_replay_outcome_number_seq', 66, true);
SELECT pg_catalog.setval('public.hw_retention_batch_number_seq', 5, true);
SELECT pg_catalog.setval('public.hw_takeover_number_seq', 1, false);
SELECT pg_catalog.setval('public.hw_tombstone_number_seq', 1, false);
SELECT pg_catalog.setval('public.hw_version_change_seq', 2, true);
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
