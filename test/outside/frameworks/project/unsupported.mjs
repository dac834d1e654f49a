import { execSync } from 'node:child_process';
import amqp from 'amqplib';
import Database from 'better-sqlite3';
import { Kafka } from 'kafkajs';

const uses = {
  amqplib: () => amqp.connect('amqp://broker'),
  'better-sqlite3': () => new Database('data.db'),
  child_process: () => execSync('true'),
  kafkajs: () => new Kafka({ brokers: ['broker:9092'] }).producer().connect(),
  sharp: () => import('sharp'),
};
await uses[process.argv[2]]?.();
console.log('started');
