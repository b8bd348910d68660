-- The columns are those of the record Fact.
with relation as (
  select c.oid, c.xmin as version, c.relkind, n.nspname::text as schema, c.relname::text as name
  from pg_class c join pg_namespace n on n.oid = c.relnamespace
  where c.relkind in ('r', 'p', 'v', 'm', 'f', 'S') and n.nspname !~ '^pg_' and n.nspname <> 'information_schema')
select case when relkind in ('r', 'p') then 'TABLE' else 'UNSEEN_TABLE' end, schema, name, oid || ' ' || version
  from relation where relkind <> 'v'
union all select 'VIEW', schema, name, pg_get_viewdef(oid) from relation where relkind = 'v'
union all select 'POLICY', schema, name, pg_get_expr(polqual, polrelid)
  from pg_policy join relation r on r.oid = polrelid
union all select 'PARENT', child.schema, child.name, parent.name
  from pg_inherits join relation child on child.oid = inhrelid join relation parent on parent.oid = inhparent
union all select kind, parent.schema, parent.name, child.name
  from pg_constraint join relation child on child.oid = conrelid join relation parent on parent.oid = confrelid
  cross join lateral (values ('ON_DELETE', confdeltype), ('ON_UPDATE', confupdtype)) rule (kind, action)
  where action in ('c', 'n', 'd')
union all select case when tgname = 'concord_changes' then 'REPORTER' else 'TRIGGER' end, schema, name, tgname || ' ' || t.xmin
  from pg_trigger t join relation r on r.oid = tgrelid where not tgisinternal and tgenabled in ('O', 'A')
union all select 'TRIGGER', schema, name, rulename::text
  from pg_rewrite join relation r on r.oid = ev_class where ev_type <> '1'
-- The default of a column can call a function that writes.
union all select 'TRIGGER', schema, name, proname::text
  from pg_attrdef a join relation r on r.oid = adrelid
  join pg_depend on classid = 'pg_attrdef'::regclass and objid = a.oid and refclassid = 'pg_proc'::regclass
  join pg_proc p on p.oid = refobjid join pg_language l on l.oid = prolang
  where provolatile = 'v' and lanname not in ('c', 'internal')
union all select case when provolatile = 'i' then 'VERSION'
    when provolatile = 's' or lanname in ('c', 'internal') then 'READING_FUNCTION' else 'WRITING_FUNCTION' end,
    '', proname::text, p.xmin::text
  from pg_proc p join pg_language l on l.oid = prolang
  where p.oid >= 16384 and prorettype <> 'trigger'::regtype
union all select 'OUTDATED_FUNCTION', nspname::text, proname::text, ''
  from pg_proc join pg_namespace n on n.oid = pronamespace
  where proname = 'concord_changes' and strpos(prosrc, 'concord.changed_') > 0
union all select 'HOME', current_schema()::text, current_user::text, ''
union all select 'OTHER_SCHEMA', unnest(array['pg_catalog', 'pg_temp', 'information_schema']), '', ''
union all select 'VERSION', '', '', pg_postmaster_start_time()::text
