create table users (email text primary key, hash text not null);
