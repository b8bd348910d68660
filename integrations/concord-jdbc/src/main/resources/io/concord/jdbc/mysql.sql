-- The columns are those of the record Fact. A union would mix the collations of these tables.
select if(upper(engine) in ('FEDERATED', 'CONNECT', 'SPIDER', 'MRG_MYISAM') or table_type = 'SEQUENCE', 'UNSEEN_TABLE', 'TABLE'),
    table_schema, table_name, cast(create_time as char)
  from information_schema.tables where table_schema = database() and table_type <> 'VIEW';
select 'COLUMNS', table_schema, table_name,
    cast(sum(crc32(sha2(concat_ws(' ', ordinal_position, hex(column_name), hex(column_type), hex(collation_name), hex(extra), hex(generation_expression)), 256))) as char)
  from information_schema.columns where table_schema = database() group by table_schema, table_name;
select 'VIEW', table_schema, table_name, view_definition from information_schema.views where table_schema = database();
select 'ON_DELETE', constraint_schema, referenced_table_name, concat('`', replace(table_name, '`', '``'), '`')
  from information_schema.referential_constraints
  where constraint_schema = database() and delete_rule not in ('RESTRICT', 'NO ACTION');
select 'ON_UPDATE', constraint_schema, referenced_table_name, concat('`', replace(table_name, '`', '``'), '`')
  from information_schema.referential_constraints
  where constraint_schema = database() and update_rule not in ('RESTRICT', 'NO ACTION');
-- A cascade from another database fires no trigger here.
select 'UNSEEN_TABLE', constraint_schema, table_name, '' from information_schema.referential_constraints
  where constraint_schema = database() and unique_constraint_schema <> constraint_schema
  and (delete_rule not in ('RESTRICT', 'NO ACTION') or update_rule not in ('RESTRICT', 'NO ACTION'));
select 'REPORTER', trigger_schema, event_object_table, concat(trigger_name, ' ', coalesce(created, ''))
  from information_schema.triggers where trigger_schema = database() and left(trigger_name, 8) = 'concord_';
-- A body counts as hidden in these cases:
-- * MySQL shows it without the escapes of its strings.
-- * Its SQL mode has the syntax of another product.
-- * The user lacks EXECUTE or TRIGGER on the database, so the body can use a routine or table that the catalog omits.
select kind, database(), name, if(version() like '%MariaDB%' and mode not regexp 'ORACLE|MSSQL'
    and (select count(distinct privilege_type) from (
        select grantee, privilege_type from information_schema.user_privileges
        union all select grantee, privilege_type from information_schema.schema_privileges where database() like table_schema) granted
      where replace(grantee, '''', '') = current_user() and privilege_type in ('EXECUTE', 'TRIGGER')) = 2, body, '')
  from (
    select case event_manipulation when 'UPDATE' then 'UPDATE_TRIGGER' when 'DELETE' then 'DELETE_TRIGGER' else 'TRIGGER' end as kind,
        convert(event_object_table using utf8mb4) as name, convert(action_statement using utf8mb4) as body, convert(sql_mode using utf8mb4) as mode
      from information_schema.triggers where trigger_schema = database() and left(trigger_name, 8) <> 'concord_'
    union all select if(routine_type = 'FUNCTION' and sql_data_access in ('READS SQL DATA', 'NO SQL'), 'READING_FUNCTION', 'WRITING_FUNCTION'),
        convert(routine_name using utf8mb4), convert(routine_definition using utf8mb4), convert(sql_mode using utf8mb4)
      from information_schema.routines where routine_schema = database()) bodies;
select 'VERSION', '', routine_name, cast(last_altered as char) from information_schema.routines where routine_schema = database();
select if(schema_name = database(), 'HOME', 'OTHER_SCHEMA'), schema_name, '', '' from information_schema.schemata;
select if(@@sql_mode like '%NO_BACKSLASH_ESCAPES%', 'NO_BACKSLASH_ESCAPES', 'VERSION'), '', @@hostname, @@server_id
