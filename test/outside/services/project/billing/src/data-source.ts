import { DataSource } from 'typeorm';
import { Invoice, Order } from './entities';

export default new DataSource({
  type: 'postgres',
  url: process.env.DATABASE_URL,
  entities: [Order, Invoice],
  migrations: [__dirname + '/migrations/*.js'],
});
