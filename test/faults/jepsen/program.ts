/** The member as a program, with datagrams and files. */
import { createSocket } from 'node:dgram';
import { closeSync, existsSync, fsyncSync, openSync, readFileSync, writeSync } from 'node:fs';
import { hostname } from 'node:os';
import { observe } from 'schism/observe';
import { brokenAmong, type Assumption } from './assumptions.ts';
import { hear, newMember, TEXT, tick, TICK_MS, type Beat, type Stored } from './member.ts';

const PORT = 7000;
const assumed = JSON.parse(process.env['ASSUMED'] ?? '') as Assumption[];

function write(path: string, text: string, isSynced: boolean): void {
  const file = openSync(path, 'w');
  writeSync(file, text);
  if (isSynced) fsyncSync(file);
  closeSync(file);
}

function load(): Stored | null {
  if (existsSync('/data/ready')) {
    const hasUnsynced = readFileSync('/data/unsynced').length > 0;
    return { hasUnsynced, text: readFileSync('/data/text', 'latin1') };
  }
  write('/data/text', TEXT, true);
  // The fault `corrupt` spares a file of zeros.
  write('/data/unsynced', '\0', false);
  const folder = openSync('/data', 'r');
  fsyncSync(folder);
  write('/data/ready', '', true);
  fsyncSync(folder);
  return null;
}

const member = newMember(Number(hostname().at(-1)) - 1, 5, load(), performance.now());
const socket = createSocket('udp4', (bytes) => {
  const [from, beat] = JSON.parse(String(bytes)) as [number, Beat];
  hear(member, from, beat, performance.now());
}).bind(PORT);

setInterval(() => {
  for (const [to, beat] of tick(member, performance.now(), Date.now()))
    socket.send(JSON.stringify([member.self, beat]), PORT, `db-${to + 1}`);
  // To exit on a damaged file would be right, so it tells the test's rule instead.
  const broken = brokenAmong(assumed, member);
  if (broken !== undefined) observe({ broken });
}, TICK_MS);
