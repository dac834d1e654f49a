/** The tables, blocks and damage of a machine's disk equal maps, sets and buffers. */
import assert from 'node:assert/strict';
import * as contents from '../../sim/programs/machine/disk/content.ts';
import { corrupted, repaired } from '../../sim/programs/machine/disk/corrupt.ts';
import { addInode, inodeOf, newDisk, updateInode } from '../../sim/programs/machine/disk/disk.ts';
import type { Disk, Inode } from '../../sim/programs/machine/disk/disk.ts';
import { FileCalls } from '../../sim/programs/machine/disk/file-calls.ts';
import { cleanData } from '../../sim/programs/machine/disk/file-data.ts';
import { withLayout } from '../../sim/programs/machine/disk/layout.ts';
import * as space from '../../sim/programs/machine/disk/space.ts';
import { filesOf, StoredDisk } from '../../sim/programs/machine/disk/stored.ts';
import * as tables from '../../sim/programs/machine/disk/table.ts';
import { property, range } from './property.ts';

const { BLOCK, bytesOf, withBytes } = contents;
const KEYS = [0, 1, 14, 15, 16, 17, 31, 255, 256, 257, 4095, 4096, 65_535, 65_536];

property('a table is a map whose versions last', { runs: 40, steps: 40 }, (trial) => {
  const first = {
    table: tables.EMPTY as tables.Table<number>,
    map: new Map<number, number | undefined>(),
  };
  const versions = [first];
  for (let step = 0; step < trial.steps; step++) {
    const before = trial.pick(versions.slice(-2));
    const changed = trial.pick(KEYS.slice(0, 4 + step));
    const value = trial.oneIn(3) ? undefined : step;
    const table = tables.put(before.table, changed, value);
    const map = new Map(before.map).set(changed, value);
    versions.push({ table, map });

    const keys = KEYS.filter((key) => map.get(key) !== undefined);
    for (const key of KEYS) assert.equal(tables.get(table, key), map.get(key));
    assert.equal(tables.entriesOf(table).join(), keys.map((key) => [key, map.get(key)]).join());
    assert.equal(table.root === undefined, keys.length === 0);
    const from = trial.pick(KEYS);
    const end = trial.pick(KEYS);
    const within = keys.filter((key) => key >= from && key < end);
    assert.equal(tables.countKeys(table, from, end), within.length);
    assert.equal(tables.countKeys(table), keys.length);
    const other = trial.pick(versions);
    const differing = KEYS.filter((key) => map.get(key) !== other.map.get(key));
    assert.deepEqual(tables.changedKeys(table, other.table), differing);
  }
});

property('a file occupies what it has written or reserved', { runs: 60, steps: 30 }, (trial) => {
  const blocks = range(0, 5);
  const disk = newDisk();
  const { number } = addInode(disk, 'file', 0, {});
  const bytes = Buffer.alloc(blocks.length * BLOCK);
  const reserved = new Set<number>();
  let content = contents.withSize(contents.NO_CONTENT, bytes.length);
  const place = (): number => BLOCK * trial.below(3) + trial.pick([0, 1, BLOCK - 1]);
  const isWritten = (block: number): boolean => tables.get(content.blocks, block) !== undefined;
  const isOccupied = (block: number): boolean => reserved.has(block) || isWritten(block);

  for (let step = 1; step <= trial.steps; step++) {
    const from = place();
    const to = from + 1 + place();
    const touched = blocks.filter((block) => (block + 1) * BLOCK > from && block * BLOCK < to);
    const covered = blocks.filter((block) => block * BLOCK >= from && (block + 1) * BLOCK <= to);
    const firstFree = touched.find((block) => !isOccupied(block));
    const room = firstFree === undefined ? to - from : Math.max(0, firstFree * BLOCK - from);
    assert.equal(space.roomAt(inodeOf(disk, number), content, from, to - from), room);
    assert.ok(bytesOf(content, from, to).equals(bytes.subarray(from, to)));

    const before = { content, bytes: Buffer.from(bytes) };
    const action = trial.pick(['write', 'punch', 'punch', 'reserve']);
    if (action === 'write') {
      content = withBytes(content, from, bytes.fill(step, from, to).subarray(from, to));
    } else if (action === 'reserve') {
      space.reserve(disk, number, from, to);
      for (const block of touched) reserved.add(block);
    } else {
      content = contents.withHole(content, from, to);
      space.unreserve(disk, number, from, to);
      bytes.fill(0, from, to);
      for (const block of covered) reserved.delete(block);
      assert.ok(!covered.some(isWritten));
    }
    updateInode(disk, number, { data: cleanData(content) });
    assert.ok(bytesOf(before.content).equals(before.bytes));
    assert.equal(
      space.bytesOccupied(inodeOf(disk, number)),
      BLOCK * blocks.filter(isOccupied).length,
    );
  }
});

/** Two bytes of data in a preallocated file. */
const LOG = Buffer.alloc(BLOCK + 8).fill(0x55, BLOCK, BLOCK + 2);
const fileOn = (disk: Disk): Inode => filesOf(disk).at(-1)?.[1] as Inode;
const bytesOn = (disk: Disk): Buffer => bytesOf(fileOn(disk).data.durable.content);
const storedWith = (bytes: Buffer): StoredDisk =>
  new StoredDisk(
    withLayout(newDisk(), [
      { path: '/data/empty', bytes: Buffer.alloc(0) },
      { path: '/data/log', bytes },
    ]),
  );

const damages = ['cut', 'byte 0', 'byte 1', ...range(0, 7).map((bit) => `mask ${1 << bit}`)];

property(
  'corrupt flips a used bit or cuts there',
  { runs: 160, reaches: damages, golden: 'corrupt' },
  (trial) => {
    const stored = storedWith(LOG);
    const damaged = corrupted(stored, trial.below);
    const left = bytesOn(damaged.disk);
    const at = left[BLOCK] === LOG[BLOCK] ? BLOCK + 1 : BLOCK;
    const isCut = left.length === at;
    const damage = isCut ? 'cut' : `mask ${left.readUint8(at) ^ LOG.readUint8(at)}`;
    assert.ok(damages.includes(damage), damage);
    assert.ok(left.equals(isCut ? LOG.subarray(0, at) : LOG.with(at, left.readUint8(at))));
    assert.ok(bytesOn(stored.disk).equals(LOG));
    assert.notEqual(damaged.hash(0), stored.hash(0));
    trial.texts.push(...damaged.losses);
    trial.reach(damage);
    trial.reach(`byte ${at - BLOCK}`);

    // A repair undoes the damage, and no write of the program.
    const disk = { ...damaged.disk };
    const writtenAt = trial.pick([null, 0, at]);
    if (writtenAt !== null) {
      const content = withBytes(fileOn(disk).data.cached.content, writtenAt, Uint8Array.of(9));
      updateInode(disk, fileOn(disk).number, { data: cleanData(content) });
    }
    const repair = repaired(disk);
    assert.equal(repair?.path, writtenAt === at ? undefined : '/data/log');
    if (repair === null) return;
    assert.ok(bytesOn(repair.disk).equals(writtenAt === null ? LOG : LOG.with(0, 9)));
    assert.equal(repaired(repair.disk), null);
  },
);

property('a bad sector changes any one byte', { runs: 40, reaches: ['0', '1', '2'] }, (trial) => {
  const parent = storedWith(Buffer.alloc(3));
  const fork = parent.fork();
  fork.damage((bound) => trial.pick([0, bound >> 1, bound - 1]));
  const left = bytesOn(fork.disk);
  assert.deepEqual([left.length, left.filter(Boolean).length], [3, 1]);
  assert.ok(bytesOf(fileOn(fork.disk).data.cached.content).equals(left));
  assert.ok(!bytesOn(parent.disk).some(Boolean));
  assert.notEqual(fork.hash(0), parent.hash(0));
  const at = left.findIndex(Boolean);
  assert.deepEqual(fork.losses, [`has lost or damaged data in /data/log (byte ${at} is corrupt)`]);
  trial.reach(String(at));
});

const hits = { runs: 300, steps: 30, reaches: ['hit'] };

property('a failpoint hits the n-th call that matches its pattern', hits, (trial) => {
  const textOf = (letters: readonly string[]): string =>
    range(0, trial.below(5))
      .map(() => trial.pick(letters))
      .join('');
  const file = textOf(['a', 'b', '*', '*']);
  const pattern = new RegExp(`^${file.replaceAll('*', '.*')}$`);
  const effect = trial.pick(['kill', 'stall']);
  let left = trial.between(1, 3);
  const calls = new FileCalls([{ id: '1', before: 'write', file, effect, stallMs: 1, left }]);
  for (let step = 0; step < trial.steps; step++) {
    const call = trial.pick(['write', 'write', 'sync']);
    const path = textOf(['a', 'b']);
    const counts = call === 'write' && pattern.test(path);
    const isHit = counts && --left === 0;
    assert.equal(calls.add(call, path)?.hit, isHit ? path : undefined);
    assert.equal(calls.failpoints[0]?.left, Math.max(left, 0));
    trial.reach('hit', isHit);
  }
  assert.equal(
    [...calls.made.values()].reduce((sum, { count }) => sum + count, 0),
    trial.steps,
  );
});
