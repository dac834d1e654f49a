export const up = (knex) =>
  knex.schema.createTable('users', (table) => {
    table.text('email').primary();
    table.text('hash');
  });
export const down = (knex) => knex.schema.dropTable('users');
