create table products (id text primary key, stock integer not null);
create table orders (id serial primary key, product_id text not null references products);
insert into products values ('lamp', 5), ('desk', 5);
