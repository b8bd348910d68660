-- Each change of these catalogs gives a row a new xmin. Objects of users have an oid of 16384 or more.
select 'VERSION', pg_postmaster_start_time()::text, count(*)::text, sum(xmin::text::bigint)::text from (
  select xmin from pg_class where oid >= 16384 and relpersistence <> 't'
  union all select xmin from pg_rewrite where oid >= 16384
  union all select xmin from pg_trigger
  union all select xmin from pg_constraint where contype = 'f' or contypid <> 0
    or contype = 'c' and connamespace not in (select oid from pg_namespace where nspname ~ '^pg_')
  union all select xmin from pg_proc where oid >= 16384
  union all select xmin from pg_policy
  union all select xmin from pg_inherits
  union all select xmin from pg_enum
  union all select xmin from pg_type where typtype in ('d', 'e', 'r')
  union all select xmin from pg_namespace where nspname !~ '^pg_'
  -- The columns of all tables would take too long. These belong to views, composite types and tables with Concord's triggers.
  union all select xmin from pg_attribute where attnum > 0 and attrelid = any (array(
    select tgrelid from pg_trigger where tgname ~ '^concord_changes'
    union select oid from pg_class where oid >= 16384 and relkind in ('v', 'c') and relpersistence <> 't'))
  union all select xmin from pg_attrdef) objects
