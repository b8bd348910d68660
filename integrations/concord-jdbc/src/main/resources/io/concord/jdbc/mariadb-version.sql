-- These values change with a failover or a restart, which resets the counters that MariadbDdl reads.
select 'VERSION', concat(@@hostname, ' ', @@server_id), @@sql_mode, unix_timestamp() - variable_value
  from information_schema.global_status where variable_name = 'UPTIME'
