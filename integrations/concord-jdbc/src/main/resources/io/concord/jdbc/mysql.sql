-- The columns are those of the record Fact. A union would mix the collations of these tables.
select if(upper(engine) in ('FEDERATED', 'CONNECT', 'SPIDER', 'MRG_MYISAM') or table_type = 'SEQUENCE', 'UNSEEN_TABLE', 'TABLE'),
    table_schema, table_name, cast(create_time as char)
  from information_schema.tables where table_schema = database() and table_type <> 'VIEW';
select 'VIEW', table_schema, table_name, view_definition from information_schema.views where table_schema = database();
select 'ON_DELETE', constraint_schema, referenced_table_name, table_name from information_schema.referential_constraints
  where constraint_schema = database() and delete_rule not in ('RESTRICT', 'NO ACTION');
select 'ON_UPDATE', constraint_schema, referenced_table_name, table_name from information_schema.referential_constraints
  where constraint_schema = database() and update_rule not in ('RESTRICT', 'NO ACTION');
-- A cascade from another database fires no trigger here.
select 'UNSEEN_TABLE', constraint_schema, table_name, '' from information_schema.referential_constraints
  where constraint_schema = database() and unique_constraint_schema <> constraint_schema
  and (delete_rule not in ('RESTRICT', 'NO ACTION') or update_rule not in ('RESTRICT', 'NO ACTION'));
select if(left(trigger_name, 8) = 'concord_', 'REPORTER', 'TRIGGER'), trigger_schema, event_object_table,
    concat(trigger_name, ' ', coalesce(created, ''))
  from information_schema.triggers where trigger_schema = database();
select if(sql_data_access in ('READS SQL DATA', 'NO SQL'), 'READING_FUNCTION', 'WRITING_FUNCTION'), '', routine_name, ''
  from information_schema.routines where routine_schema = database() and routine_type = 'FUNCTION';
select if(schema_name = database(), 'HOME', 'OTHER_SCHEMA'), schema_name, '', '' from information_schema.schemata;
select if(@@sql_mode like '%NO_BACKSLASH_ESCAPES%', 'NO_BACKSLASH_ESCAPES', 'VERSION'), '', @@hostname, @@server_id
