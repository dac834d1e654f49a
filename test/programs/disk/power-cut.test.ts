/** For any seed, a power cut keeps what was synced and leaves no data that was never written. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  bytesOf,
  SECTOR,
  withBytes,
  withSize,
} from '../../../sim/programs/machine/disk/content.ts';
import * as disks from '../../../sim/programs/machine/disk/disk.ts';
import { withContent } from '../../../sim/programs/machine/disk/file-data.ts';
import { changeNames } from '../../../sim/programs/machine/disk/names.ts';
import { afterPowerCut } from '../../../sim/programs/machine/disk/power-cut.ts';
import { Syncs } from '../../../sim/programs/machine/disk/sync.ts';
import { Machine } from '../../../sim/programs/machine/clocks.ts';
import { slow } from '../../helpers/slow.ts';

const STRICT = { isStrict: true, isDataOnly: false };

const { addInode, entryOf, inodeOf, newDisk, ROOT } = disks;

function cut(disk: disks.Disk, seed: number): disks.Disk {
  const source = new Machine(seed);
  const draw = (bound: number) => Math.floor(source.random() * bound);
  const survivor = (odds: number) => (draw(odds) === 0 ? { draw, report() {} } : null);
  return afterPowerCut(disk, { now: 0, isTorn: false, isExt4: false, draw, survivor }).disk;
}

const place = fc.integer({ min: 0, max: 9000 });
const fileStep = fc.oneof(
  { weight: 3, arbitrary: fc.tuple(fc.constant('write'), place, place) },
  fc.tuple(fc.constantFrom('truncate', 'begin sync', 'end sync'), place, place),
);

slow('each sector is one that the file had since its last completed sync (seed 1)', () => {
  const property = fc.property(fc.array(fileStep, { maxLength: 25 }), fc.nat(), (steps, seed) => {
    const disk = newDisk();
    const syncs = new Syncs({ disk, world: { persist() {} } });
    const { number } = addInode(disk, 'file', 0, {});
    changeNames(disk, '', [{ directory: ROOT, name: 'f', inode: number }], 0);
    syncs.begin(ROOT, STRICT, null);
    syncs.complete();
    const versions = [Buffer.alloc(0)];
    let oldest = 0;
    for (const [kind, at, length] of steps) {
      const { data } = inodeOf(disk, number);
      const latest = versions.length - 1;
      if (kind === 'begin sync') syncs.begin(number, STRICT, () => (oldest = latest));
      else if (kind === 'end sync') syncs.complete();
      else {
        const bytes = Buffer.alloc(length, versions.length);
        const before = versions[latest] as Buffer;
        const size = kind === 'write' ? Math.max(before.length, at + length) : at;
        const expected = Buffer.concat([before, Buffer.alloc(size)], size);
        if (kind === 'write') expected.set(bytes, at);
        const { content } = data.cached;
        const next = kind === 'write' ? withBytes(content, at, bytes) : withSize(content, at);
        if (!bytesOf(next).equals(expected)) return false;
        versions.push(expected);
        disks.updateInode(disk, number, { data: withContent(data, next, 0) });
      }
    }
    const left = bytesOf(inodeOf(cut(disk, seed), number).data.cached.content);
    const allowed = versions.slice(oldest);
    if (left.length < Math.min(...allowed.map(({ length }) => length))) return false;
    // A truncation since the sync may have cleared the end of any older sector.
    const ends = allowed.map(({ length }) => length);
    for (let at = 0; at < left.length; at += SECTOR) {
      const sector = left.subarray(at, at + SECTOR);
      const isFrom = (version: Buffer, end: number) =>
        Buffer.concat([version.subarray(at, end), Buffer.alloc(SECTOR)], sector.length).equals(
          sector,
        );
      if (!allowed.some((version) => ends.some((end) => isFrom(version, end)))) return false;
    }
    return true;
  });
  expect(() => fc.assert(property, { seed: 1, numRuns: 200 })).not.toThrow();
});

const slot = fc.record({ directory: fc.constantFrom(ROOT, 3), name: fc.constantFrom('a', 'b') });
const nameStep = fc.tuple(fc.constantFrom('create', 'rename', 'unlink', 'sync'), slot, slot);

test('each name has an inode that it had since the last sync of its directory (seed 1)', () => {
  const property = fc.property(fc.array(nameStep, { maxLength: 25 }), fc.nat(), (steps, seed) => {
    const disk = newDisk();
    const syncs = new Syncs({ disk, world: { persist() {} } });
    const slots = [ROOT, 3].flatMap((directory) => ['a', 'b'].map((name) => ({ directory, name })));
    const at = (on: disks.Disk, { directory, name }: (typeof slots)[0]) =>
      entryOf(inodeOf(on, directory), name)?.inode ?? 0;
    let allowed = slots.map(() => [0]);
    const change = (...edits: disks.Edit[]) => {
      const freed = changeNames(disk, '', edits, 0);
      if (freed !== null) disks.dropInode(disk, freed.number);
    };
    for (const [kind, from, to] of steps) {
      const inode = at(disk, from);
      if (kind === 'sync') syncs.begin(from.directory, STRICT, null);
      else if (kind === 'create') change({ ...from, inode: addInode(disk, 'file', 0, {}).number });
      else if (inode === 0) continue;
      else if (kind === 'unlink') change({ ...from, inode: 0 });
      else if (at(disk, to) !== inode) change({ ...to, inode }, { ...from, inode: 0 });
      allowed = slots.map((one, i) => {
        const isSynced = kind === 'sync' && one.directory === from.directory;
        return [...(isSynced ? [] : (allowed[i] ?? [])), at(disk, one)];
      });
    }
    const left = cut(disk, seed);
    const found = slots.map((one) => at(left, one));
    // A rename is atomic: no file has both its names.
    const named = found.filter((inode) => inode !== 0);
    return new Set(named).size === named.length && found.every((n, i) => allowed[i]?.includes(n));
  });
  expect(() => fc.assert(property, { seed: 1, numRuns: 400 })).not.toThrow();
});
