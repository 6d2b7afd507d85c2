-- The greatest fencing token that each protected resource has accepted. MySQL and MariaDB.
-- Names are bytes, because case and accents count. The row without a name has the floor of all tokens.
create table if not exists roster_fencing_token (
	resource varbinary(1020) primary key,
	last_token bigint not null check (last_token >= 0)
) select '' as resource, 0 as last_token;
