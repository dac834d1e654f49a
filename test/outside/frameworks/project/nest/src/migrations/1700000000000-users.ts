import { MigrationInterface, QueryRunner } from 'typeorm';

export class Users1700000000000 implements MigrationInterface {
  async up(runner: QueryRunner) {
    await runner.query('create table users (email text primary key, hash text not null)');
  }
  async down() {}
}
