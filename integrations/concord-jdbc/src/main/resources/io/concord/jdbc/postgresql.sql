-- The columns are those of the record Fact.
-- A materialized result has no index, so its joins take quadratic time while the statistics lag behind a migration.
with relation as not materialized (
  select c.oid, c.xmin as version, c.relkind, n.nspname::text as schema, c.relname::text as name,
    format('%I.%I', n.nspname, c.relname) as id
  from pg_class c join pg_namespace n on n.oid = c.relnamespace
  where c.relkind in ('r', 'p', 'v', 'm', 'f', 'S') and n.nspname !~ '^pg_' and n.nspname <> 'information_schema'),
-- Objects of users have an oid of 16384 or more. No built-in trigger function writes a table.
routine as not materialized (
  select p.*, p.xmin as version, nspname::text as schema, lanname, format('select %I.%I()', nspname, proname) as invocation,
    case when provolatile = 'i' and prorettype <> 'trigger'::regtype then 'IMMUTABLE_FUNCTION'
      when provolatile <> 'v' or lanname = 'internal' then 'READING_FUNCTION'
      when lanname <> 'c' or prosrc = 'dblink_exec' or to_jsonb(p) ->> 'prokind' = 'p' then 'WRITING_FUNCTION'
      when prorettype <> 'trigger'::regtype
        or prosrc in ('moddatetime', 'insert_username', 'autoinc', 'check_primary_key', 'lo_manage', 'triggered_change_notification')
        then 'READING_FUNCTION'
      else 'WRITING_FUNCTION' end as kind
  from pg_proc p join pg_language l on l.oid = prolang join pg_namespace n on n.oid = pronamespace
  where p.oid >= 16384 and proname !~ '^concord_changes'),
-- A write to the table can call the functions on which these objects depend.
caller (kind, relid, classid, objid) as (
  -- An update can move a row to another partition, which fires the triggers of a delete.
  select case when tgtype & 4 > 0 then 'TRIGGER' when tgtype & 16 > 0 or relispartition then 'UPDATE_TRIGGER' else 'DELETE_TRIGGER' end,
      tgrelid, t.tableoid, t.oid
    from pg_trigger t join pg_class c on c.oid = tgrelid where tgenabled <> 'D' and tgfoid >= 16384 or tgqual is not null
  union all select 'TRIGGER', adrelid, tableoid, oid from pg_attrdef
  union all select 'TRIGGER', conrelid, tableoid, oid from pg_constraint where contype = 'c'
  union all select 'TRIGGER', polrelid, tableoid, oid from pg_policy
  union all select 'TRIGGER', attrelid, t.tableoid, t.oid from pg_type t join pg_attribute on atttypid = t.oid
    where t.oid >= 16384 and typdefaultbin is not null)
select case when relkind in ('r', 'p') then 'TABLE' else 'UNSEEN_TABLE' end, schema, name, oid || ' ' || version
  from relation where relkind <> 'v'
union all select 'COLUMNS', schema, name, sum(a.xmin::text::bigint)::text
  from pg_attribute a join relation r on r.oid = attrelid where attnum > 0 and relkind in ('r', 'p') group by schema, name
union all select 'VIEW', schema, name, pg_get_viewdef(oid) from relation where relkind = 'v'
union all select 'POLICY', schema, name, pg_get_expr(polqual, polrelid)
  from pg_policy join relation r on r.oid = polrelid
union all select 'PARENT', child.schema, child.name, parent.id
  from pg_inherits join relation child on child.oid = inhrelid join relation parent on parent.oid = inhparent
union all select kind, parent.schema, parent.name, child.id
  from pg_constraint join relation child on child.oid = conrelid join relation parent on parent.oid = confrelid
  cross join lateral (values ('ON_DELETE', confdeltype), ('ON_UPDATE', confupdtype)) rule (kind, action)
  where action in ('c', 'n', 'd')
union all select 'REPORTER', schema, name, tgname || ' ' || t.xmin
    || ' ' || (select nspname from pg_proc p join pg_namespace n on n.oid = pronamespace where p.oid = tgfoid)
  from pg_trigger t join relation r on r.oid = tgrelid where tgname ~ '^concord_changes' and tgenabled in ('O', 'A')
union all select c.kind, r.schema, r.name, invocation
  from caller c join relation r on r.oid = relid
  -- The offset makes this one lookup for each caller.
  cross join lateral (select refclassid, refobjid from pg_depend d where d.classid = c.classid and d.objid = c.objid offset 0) used
  join routine p on p.oid = refobjid and refclassid = 'pg_proc'::regclass
union all select case ev_type when '2' then 'UPDATE_TRIGGER' when '4' then 'DELETE_TRIGGER' else 'TRIGGER' end, schema, name,
    substr(pg_get_ruledef(w.oid), length('CREATE ') + 1)
  from pg_rewrite w join relation r on r.oid = ev_class where ev_type <> '1'
-- A body of the SQL standard has no source, and only PostgreSQL 14 and later have pg_get_function_sqlbody.
union all select kind, schema, proname::text, case when lanname not in ('sql', 'plpgsql') then '' when prosrc <> '' then prosrc
    else substring(pg_get_functiondef(oid) from chr(10) || '((?:BEGIN ATOMIC|RETURN ).*)') end
  from routine
union all select kind, schema, proname::text, 'select ' || pg_get_expr(proargdefaults, 0) from routine where pronargdefaults > 0
-- These routines do not resolve their names by the search path of the caller.
union all select kind, schema, proname::text, 'set search_path' from routine where proconfig is not null or prosecdef or prosrc = ''
-- A query can use any routine or type, also one that no followed table has.
union all select 'VERSION', '', 'routines, policies and types', count(*) || ' ' || sum(version::text::bigint) from (
  select version from routine
  union all select xmin from pg_policy
  union all select xmin from pg_enum
  union all select xmin from pg_type where typtype in ('d', 'e', 'r')
  union all select xmin from pg_constraint where contypid <> 0
  union all select a.xmin from pg_attribute a join pg_class c on c.oid = attrelid where relkind = 'c') objects
union all select 'SEARCH_PATH', schema::text, place::text, '' from unnest(current_schemas(false)) with ordinality path (schema, place)
union all select 'OUTDATED_FUNCTION', nspname::text, proname::text, ''
  from pg_proc join pg_namespace n on n.oid = pronamespace
  where proname = 'concord_changes' and strpos(prosrc, 'concord.changed_') > 0
union all select 'HOME', current_schema()::text, current_user::text, ''
union all select 'OTHER_SCHEMA', unnest(array['pg_catalog', 'pg_temp', 'information_schema']), '', ''
union all select 'VERSION', '', '', pg_postmaster_start_time()::text
