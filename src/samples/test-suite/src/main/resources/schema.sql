create table if not exists payment (invoice bigint, token bigint);
