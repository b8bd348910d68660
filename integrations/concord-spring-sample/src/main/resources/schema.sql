create table if not exists price (product int primary key, amount decimal(10, 2) not null)
    as select x, x + 0.99 from system_range(1, 1000);
