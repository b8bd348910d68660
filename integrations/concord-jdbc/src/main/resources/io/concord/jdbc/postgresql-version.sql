-- Each change of these catalogs gives a row a new xmin. Objects of users have an oid of 16384 or more.
select 'VERSION', pg_postmaster_start_time()::text, count(*)::text, sum(xmin::text::bigint)::text from (
  select xmin from pg_class where oid >= 16384 and relpersistence <> 't'
  union all select xmin from pg_rewrite where oid >= 16384
  union all select xmin from pg_trigger
  union all select xmin from pg_constraint where contype = 'f'
  union all select xmin from pg_proc where oid >= 16384
  union all select xmin from pg_policy
  union all select xmin from pg_inherits
  union all select xmin from pg_attrdef) objects
