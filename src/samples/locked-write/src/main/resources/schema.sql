create table payment (invoice varchar(255) primary key);
create table currency (code char(3) primary key);
create table booking (account bigint, amount int);
