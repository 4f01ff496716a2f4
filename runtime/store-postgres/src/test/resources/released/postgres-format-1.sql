CREATE SCHEMA {schema};
CREATE FUNCTION {schema}.expect(holds boolean) RETURNS boolean
    LANGUAGE plpgsql
    AS $$ BEGIN
  IF NOT holds THEN
    RAISE serialization_failure USING MESSAGE = 'rows are not as a node has assumed; it reads them and tries again';
  END IF;
  RETURN holds;
END $$;
CREATE TABLE {schema}.claim (
    noun integer NOT NULL,
    field text NOT NULL COLLATE pg_catalog."C",
    value text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL,
    version bigint NOT NULL
);
CREATE TABLE {schema}.document (
    snapshot boolean NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    sequence bigint NOT NULL,
    "time" bigint NOT NULL,
    writer text NOT NULL,
    manifest text NOT NULL,
    serializer integer NOT NULL,
    type text NOT NULL,
    payload bytea NOT NULL,
    meta_serializer integer,
    meta_type text,
    meta bytea
);
CREATE TABLE {schema}.document_name (
    name text NOT NULL COLLATE pg_catalog."C",
    highest bigint NOT NULL
);
CREATE TABLE {schema}.event (
    version bigint NOT NULL,
    noun integer NOT NULL,
    step integer NOT NULL,
    "time" numeric NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL,
    change text NOT NULL,
    cause text,
    run text NOT NULL,
    request text NOT NULL,
    hash text NOT NULL
);
CREATE TABLE {schema}.lane (
    shard integer NOT NULL,
    peer integer NOT NULL,
    taken bigint NOT NULL,
    sent bigint NOT NULL
)
WITH (fillfactor='60', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000', vacuum_truncate='false');
CREATE TABLE {schema}.member (
    address text NOT NULL COLLATE pg_catalog."C",
    incarnation bigint NOT NULL,
    lease_until timestamp with time zone NOT NULL
);
CREATE TABLE {schema}.message (
    "position" bigint NOT NULL,
    shard integer NOT NULL,
    pending boolean NOT NULL,
    accepted numeric NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    source text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C",
    runs text,
    body text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', vacuum_truncate='false');
CREATE SEQUENCE {schema}.message_position
    START WITH 0
    INCREMENT BY 1
    MINVALUE 0
    NO MAXVALUE
    CACHE 1;
CREATE TABLE {schema}.n1_thing (
    id text NOT NULL COLLATE pg_catalog."C",
    _version bigint NOT NULL,
    _created numeric,
    _updated numeric NOT NULL,
    _deleted integer NOT NULL,
    _hash text NOT NULL,
    name text COLLATE pg_catalog."C",
    views bigint,
    price text COLLATE pg_catalog."C",
    "price#" text COLLATE pg_catalog."C",
    weight text COLLATE pg_catalog."C",
    "weight#" text COLLATE pg_catalog."C",
    open boolean,
    ends text COLLATE pg_catalog."C",
    "ends#" numeric,
    day text COLLATE pg_catalog."C",
    "day#" numeric,
    length text COLLATE pg_catalog."C",
    "length#" numeric,
    posted text COLLATE pg_catalog."C",
    "posted#" numeric,
    colour text COLLATE pg_catalog."C",
    tags text COLLATE pg_catalog."C",
    "tags#" jsonb,
    amounts text COLLATE pg_catalog."C",
    "amounts#" jsonb,
    counts text COLLATE pg_catalog."C",
    "counts#" jsonb,
    maker text COLLATE pg_catalog."C",
    "maker#" jsonb,
    anything text COLLATE pg_catalog."C",
    "anything#" jsonb
)
WITH (fillfactor='80');
CREATE TABLE {schema}.noun (
    noun integer NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    relation text NOT NULL
);
CREATE TABLE {schema}.noun_column (
    noun integer NOT NULL,
    field text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL,
    name text NOT NULL,
    filled boolean NOT NULL,
    added timestamp with time zone,
    claims text NOT NULL,
    CONSTRAINT noun_column_claims_check CHECK ((claims = ANY (ARRAY['NONE'::text, 'BEGUN'::text, 'DONE'::text])))
);
CREATE TABLE {schema}.outbox (
    shard integer NOT NULL,
    peer integer NOT NULL,
    sequence bigint NOT NULL,
    body text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000', vacuum_truncate='false');
CREATE TABLE {schema}.run (
    "position" bigint NOT NULL,
    shard integer NOT NULL,
    is_row boolean NOT NULL,
    due numeric,
    id text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    rule text NOT NULL COLLATE pg_catalog."C",
    source text NOT NULL,
    message text NOT NULL,
    body text NOT NULL,
    result text
)
WITH (autovacuum_vacuum_scale_factor='0.05', vacuum_truncate='false');
ALTER TABLE {schema}.run ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME {schema}.run_order
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE {schema}.shard (
    shard integer NOT NULL,
    epoch bigint NOT NULL,
    commits bigint NOT NULL,
    sequence bigint NOT NULL,
    written_by bigint NOT NULL
)
WITH (fillfactor='20', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000', vacuum_truncate='false');
CREATE TABLE {schema}.slot (
    "position" bigint NOT NULL,
    shard integer NOT NULL,
    step integer NOT NULL,
    digest bigint,
    due numeric,
    kind text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    type text COLLATE pg_catalog."C",
    form text COLLATE pg_catalog."C",
    body text NOT NULL
)
WITH (fillfactor='80', autovacuum_vacuum_scale_factor='0.02', autovacuum_vacuum_threshold='1000', vacuum_truncate='false');
ALTER TABLE {schema}.slot ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME {schema}.slot_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE {schema}.step (
    run text NOT NULL COLLATE pg_catalog."C",
    step integer NOT NULL,
    body text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05', vacuum_truncate='false');
CREATE TABLE {schema}.store (
    format integer NOT NULL,
    shards integer NOT NULL,
    id uuid NOT NULL
);
CREATE TABLE {schema}.vector (
    noun integer NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    version bigint NOT NULL,
    vector bytea NOT NULL
);
ALTER TABLE ONLY {schema}.vector ALTER COLUMN vector SET STORAGE MAIN;
INSERT INTO {schema}.claim VALUES (1, 'name', 'Lamp', 't1', 1);
INSERT INTO {schema}.document VALUES (false, 'notes', 1, 5, 'w', '', 1, '', '\x01', NULL, NULL, NULL);
INSERT INTO {schema}.document_name VALUES ('notes', 1);
INSERT INTO {schema}.event VALUES (1, 1, 5, 1793491205.123456789, 't1', 'created', '{"id":"t1","name":"Lamp","views":1,"price":1.50,"weight":null,"open":true,"ends":null,"day":"2026-11-01","length":null,"posted":null,"colour":null,"tags":["new"],"amounts":null,"counts":null,"maker":null,"anything":null}', '{"event":"message-5","type":"Thing.asked","run":"run-5","rule":"Rule.of","step":3,"by":null,"traceparent":"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"}', 'run-5', 'hash-5', 'a055566e18f50272d97d13d2927cc3b4');
INSERT INTO {schema}.lane VALUES (1, 3, 4, 0);
INSERT INTO {schema}.message VALUES (1, 1, false, 1793491201.123456789, 'm1', '/events', 'Thing.asked', '["r1"]', '{"id":"m1","source":"/events","type":"Thing.asked","subject":"t1","time":"2026-11-01T00:00:01.123456789Z","accepted":"2026-11-01T00:00:01.123456789Z","data":{"n":1},"hash":"9aa85736c208850dedf804a7e1feaa0a","cause":null,"depth":0,"replyTo":null}');
INSERT INTO {schema}.n1_thing VALUES ('t1', 1, 1793491205.123456789, 1793491205.123456789, 0, 'a055566e18f50272d97d13d2927cc3b4', 'Lamp', 1, '1.50', '2500015', NULL, NULL, true, NULL, NULL, '2026-11-01', 1793491200.000000000, NULL, NULL, NULL, NULL, NULL, '["new"]', '{".": "c1ae393911a001d25d66efeb0289f75c8", "..": ["tnew"]}', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO {schema}.noun VALUES (1, 'Thing', 'n1_thing');
INSERT INTO {schema}.noun_column VALUES (1, 'name', 'TEXT', 'name', true, NULL, 'NONE');
INSERT INTO {schema}.noun_column VALUES (1, 'views', 'WHOLE', 'views', true, NULL, 'NONE');
INSERT INTO {schema}.noun_column VALUES (1, 'price', 'DECIMAL', 'price', true, NULL, 'NONE');
INSERT INTO {schema}.noun_column VALUES (1, 'weight', 'DECIMAL', 'weight', true, NULL, 'NONE');
INSERT INTO {schema}.noun_column VALUES (1, 'open', 'BOOL', 'open', true, NULL, 'NONE');
INSERT INTO {schema}.noun_column VALUES (1, 'ends', 'TIME:5b2cc223b977f117b3e9c234', 'ends', true, NULL, 'NONE');
INSERT INTO {schema}.noun_column VALUES (1, 'day', 'TIME:1ea19039e0ea5d23d1e774bc', 'day', true, NULL, 'NONE');
INSERT INTO {schema}.noun_column VALUES (1, 'length', 'TIME:87f95a854cf984354bf0e1cb', 'length', true, NULL, 'NONE');
INSERT INTO {schema}.noun_column VALUES (1, 'posted', 'TIME:9590c7bfaa80f90919f0d6d3', 'posted', true, NULL, 'NONE');
INSERT INTO {schema}.noun_column VALUES (1, 'colour', 'TEXT', 'colour', true, NULL, 'NONE');
INSERT INTO {schema}.noun_column VALUES (1, 'tags', 'JSON', 'tags', true, NULL, 'NONE');
INSERT INTO {schema}.noun_column VALUES (1, 'amounts', 'JSON', 'amounts', true, NULL, 'NONE');
INSERT INTO {schema}.noun_column VALUES (1, 'counts', 'JSON', 'counts', true, NULL, 'NONE');
INSERT INTO {schema}.noun_column VALUES (1, 'maker', 'JSON:95eb7163078f166dc849f935', 'maker', true, NULL, 'NONE');
INSERT INTO {schema}.noun_column VALUES (1, 'anything', 'JSON', 'anything', true, NULL, 'NONE');
INSERT INTO {schema}.outbox VALUES (1, 2, 1, '{"kind":"reply","run":"r0","step":1,"outcome":{"kind":"done","value":1}}');
INSERT INTO {schema}.run OVERRIDING SYSTEM VALUE VALUES (1, 1, false, 1793491700.123456789, 'r1', 'SLEEPING', 'Rule.of', '/events', 'm1', '{"id":"r1","shard":1,"rule":"Rule.of","source":"/events","message":"m1","type":"Thing.asked","subject":"t1","row":null,"state":"sleeping","attempts":1,"fingerprint":"print","startedAt":"2026-11-01T00:00:01.123456789Z","endedAt":null,"wakeAt":"2026-11-01T00:08:20.123456789Z","error":null,"result":null,"release":{}}', NULL);
INSERT INTO {schema}.shard VALUES (0, 0, 0, 0, 0);
INSERT INTO {schema}.shard VALUES (2, 0, 0, 0, 0);
INSERT INTO {schema}.shard VALUES (3, 0, 0, 0, 0);
INSERT INTO {schema}.shard VALUES (4, 0, 0, 0, 0);
INSERT INTO {schema}.shard VALUES (5, 0, 0, 0, 0);
INSERT INTO {schema}.shard VALUES (6, 0, 0, 0, 0);
INSERT INTO {schema}.shard VALUES (7, 0, 0, 0, 0);
INSERT INTO {schema}.shard VALUES (1, 1, 1, 1, 1);
INSERT INTO {schema}.slot OVERRIDING SYSTEM VALUE VALUES (1, 1, 1, -1938157620651336419, NULL, 'WAIT', 'r1', 'Thing.paid', '4b729de1187757f2d3ca9f10', '{"waiting":{"run":"r1","step":1,"shard":1,"equals":{"id":"\"t1\""},"since":"2026-11-01T00:00:02.123456789Z","type":"Thing.paid","address":{"form":"[\"id\"]","digest":-1938157620651336419}}}');
INSERT INTO {schema}.slot OVERRIDING SYSTEM VALUE VALUES (2, 1, 0, NULL, 1793491800.123456789, 'DELAYED', 'm2', NULL, NULL, '{"delayed":{"message":{"id":"m2","source":"/events","type":"Thing.asked","subject":"t1","time":"2026-11-01T00:00:03.123456789Z","accepted":"2026-11-01T00:00:03.123456789Z","data":{"n":3},"hash":"3b04086a96c74a7be55ddcd81dd2c008","cause":null,"depth":0,"replyTo":null},"due":"2026-11-01T00:10:00.123456789Z"}}');
INSERT INTO {schema}.slot OVERRIDING SYSTEM VALUE VALUES (3, 1, 0, NULL, NULL, 'SCHEDULE', 'Rule.daily', NULL, NULL, '{"rule":"Rule.daily","schedule":{"last":"2026-11-01T00:00:04.123456789Z","run":null,"paused":false,"ticks":[{"tick":"2026-11-01T00:00:04.123456789Z","run":null}],"times":null,"skipped":0,"changes":[]}}');
INSERT INTO {schema}.step VALUES ('r1', 0, '{"index":0,"kind":"create","target":"Thing","hash":"hash-0","request":{"index":0},"outcome":{"kind":"done","value":{"answer":0}},"startedAt":"2026-11-01T00:00:02.123456789Z","endedAt":"2026-11-01T00:00:03.123456789Z","attempts":1}');
INSERT INTO {schema}.store VALUES (1, 8, '7111fb98-1ef6-402b-9ced-894a02af60e2');
INSERT INTO {schema}.vector VALUES (1, 't1', 1, '\x0000803f00000040');
SELECT pg_catalog.setval('{schema}.message_position', 1, true);
SELECT pg_catalog.setval('{schema}.run_order', 1, true);
SELECT pg_catalog.setval('{schema}.slot_position_seq', 3, true);
ALTER TABLE ONLY {schema}.claim
    ADD CONSTRAINT claim_pkey PRIMARY KEY (noun, field, value);
ALTER TABLE ONLY {schema}.document_name
    ADD CONSTRAINT document_name_pkey PRIMARY KEY (name);
ALTER TABLE ONLY {schema}.document
    ADD CONSTRAINT document_pkey PRIMARY KEY (snapshot, name, sequence);
ALTER TABLE ONLY {schema}.event
    ADD CONSTRAINT event_pkey PRIMARY KEY (noun, id, version);
ALTER TABLE ONLY {schema}.n1_thing
    ADD CONSTRAINT id1 PRIMARY KEY (id);
ALTER TABLE ONLY {schema}.lane
    ADD CONSTRAINT lane_pkey PRIMARY KEY (shard, peer);
ALTER TABLE ONLY {schema}.member
    ADD CONSTRAINT member_pkey PRIMARY KEY (address);
ALTER TABLE ONLY {schema}.message
    ADD CONSTRAINT message_id_source_key UNIQUE (id, source);
ALTER TABLE ONLY {schema}.message
    ADD CONSTRAINT message_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY {schema}.noun_column
    ADD CONSTRAINT noun_column_pkey PRIMARY KEY (noun, field);
ALTER TABLE ONLY {schema}.noun
    ADD CONSTRAINT noun_name_key UNIQUE (name);
ALTER TABLE ONLY {schema}.noun
    ADD CONSTRAINT noun_pkey PRIMARY KEY (noun);
ALTER TABLE ONLY {schema}.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (shard, peer, sequence);
ALTER TABLE ONLY {schema}.run
    ADD CONSTRAINT run_pkey PRIMARY KEY (id);
ALTER TABLE ONLY {schema}.shard
    ADD CONSTRAINT shard_pkey PRIMARY KEY (shard);
ALTER TABLE ONLY {schema}.slot
    ADD CONSTRAINT slot_pkey PRIMARY KEY (shard, kind, name, step);
ALTER TABLE ONLY {schema}.step
    ADD CONSTRAINT step_pkey PRIMARY KEY (run, step);
ALTER TABLE ONLY {schema}.vector
    ADD CONSTRAINT vector_pkey PRIMARY KEY (noun, id);
CREATE INDEX by1_colour ON {schema}.n1_thing USING btree ("left"(colour, 250) NULLS FIRST, id);
CREATE INDEX by1_ends ON {schema}.n1_thing USING btree ("ends#" NULLS FIRST, id);
CREATE INDEX by1_name ON {schema}.n1_thing USING btree ("left"(name, 250) NULLS FIRST, id);
CREATE INDEX by1_price ON {schema}.n1_thing USING btree ("left"("price#", 250) NULLS FIRST, id);
CREATE INDEX by1_views ON {schema}.n1_thing USING btree (views NULLS FIRST, id);
CREATE INDEX created1 ON {schema}.n1_thing USING btree (_created NULLS FIRST);
CREATE INDEX message_accepted ON {schema}.message USING btree (type, accepted, "position");
CREATE INDEX message_pending ON {schema}.message USING btree (shard) WHERE pending;
CREATE INDEX message_type ON {schema}.message USING btree (type, "position");
CREATE INDEX run_due ON {schema}.run USING btree (shard, due) INCLUDE (rule) WHERE (due IS NOT NULL);
CREATE INDEX run_position ON {schema}.run USING btree ("position");
CREATE INDEX run_rows ON {schema}.run USING btree (shard) WHERE (is_row AND (due IS NOT NULL));
CREATE INDEX run_rule ON {schema}.run USING btree (rule, "position");
CREATE INDEX run_state ON {schema}.run USING btree (state, "position") WHERE (state <> 'COMPLETED'::text);
CREATE INDEX slot_due ON {schema}.slot USING btree (shard, due) WHERE (due IS NOT NULL);
CREATE INDEX slot_named ON {schema}.slot USING btree (kind, name) WHERE (kind = ANY (ARRAY['EACH'::text, 'SCHEDULE'::text]));
CREATE INDEX slot_wait ON {schema}.slot USING btree (type, form, digest) WHERE (type IS NOT NULL);
