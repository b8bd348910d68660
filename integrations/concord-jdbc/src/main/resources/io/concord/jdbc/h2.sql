-- The columns are those of the record Fact.
select case when storage_type = 'TABLE LINK' or table_type like '%TEMPORARY' then 'UNSEEN_TABLE' else 'TABLE' end, table_schema, table_name, ''
  from information_schema.tables
  where table_type not in ('VIEW', 'LOCAL TEMPORARY') and upper(table_schema) not in ('INFORMATION_SCHEMA', 'PG_CATALOG');
select 'VIEW', table_schema, table_name, view_definition from information_schema.views
  where upper(table_schema) not in ('INFORMATION_SCHEMA', 'PG_CATALOG');
select 'VIEW', synonym_schema, synonym_name, 'table ' || quote_ident(synonym_for_schema) || '.' || quote_ident(synonym_for)
  from information_schema.synonyms;
select case when update_rule in ('RESTRICT', 'NO ACTION') then 'ON_DELETE' else 'ON_UPDATE' end,
    parent.table_schema, parent.table_name, quote_ident(child.table_schema) || '.' || quote_ident(child.table_name)
  from information_schema.referential_constraints r
  join information_schema.table_constraints child
    on child.constraint_schema = r.constraint_schema and child.constraint_name = r.constraint_name
  join information_schema.table_constraints parent
    on parent.constraint_schema = r.unique_constraint_schema and parent.constraint_name = r.unique_constraint_name
  where update_rule not in ('RESTRICT', 'NO ACTION') or delete_rule not in ('RESTRICT', 'NO ACTION');
select 'TRIGGER', event_object_schema, event_object_table, '' from information_schema.triggers;
select 'WRITING_FUNCTION', '', routine_name, '' from information_schema.routines;
select 'SEARCH_PATH', schema(), '1', '';
select 'OTHER_SCHEMA', 'information_schema', '', ''
