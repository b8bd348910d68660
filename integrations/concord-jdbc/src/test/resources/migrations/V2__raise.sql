-- liquibase formatted sql
-- changeset shop:2
update product set price = price + 1;
