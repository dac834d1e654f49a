import { MigrationInterface, QueryRunner } from 'typeorm';

export class Init1700000000000 implements MigrationInterface {
  async up(runner: QueryRunner) {
    await runner.query('create table orders (id serial primary key, email text not null)');
    await runner.query('create table invoices (id serial primary key, order_id integer not null)');
  }
  async down(runner: QueryRunner) {
    await runner.query('drop table invoices, orders');
  }
}
