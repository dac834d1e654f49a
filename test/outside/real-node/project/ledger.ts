// Counts in SQLite, and records each read and write for the history checker.
import { setTimeout as sleep } from 'node:timers/promises';
import { operation } from 'schism/observe';

const Database = require(process.env.DRIVER ?? 'libsql');

async function main(): Promise<void> {
  const db = new Database('/data/ledger/ledger.db');
  db.exec(`PRAGMA journal_mode = WAL; PRAGMA synchronous = ${process.env.SYNCHRONOUS}`);
  db.exec('CREATE TABLE IF NOT EXISTS entries (n INTEGER)');
  const last = () => db.prepare('SELECT max(n) AS n FROM entries').get().n;
  const insert = db.prepare('INSERT INTO entries VALUES (?)');
  for (let n = (await operation('read', 'n', last)) ?? 0; ; await sleep(500)) {
    await operation('write', 'n', ++n, () => void insert.run(n));
  }
}

void main();
