/** A power cut may leave of a program's file all that docs/machine.md lists, and nothing else. */
import assert from 'node:assert/strict';
import { bytesOf, withBytes, withSize } from '../../sim/programs/machine/disk/content.ts';
import type { Content } from '../../sim/programs/machine/disk/content.ts';
import { addInode, inodeOf, newDisk, ROOT } from '../../sim/programs/machine/disk/disk.ts';
import { updateInode, type Disk } from '../../sim/programs/machine/disk/disk.ts';
import { withContent, withFailedSync } from '../../sim/programs/machine/disk/file-data.ts';
import type { FileData } from '../../sim/programs/machine/disk/file-data.ts';
import { diskAtStart, losePower } from '../../sim/programs/machine/disk/machine.ts';
import { changeNames } from '../../sim/programs/machine/disk/names.ts';
import { afterPowerCut, type PowerCut } from '../../sim/programs/machine/disk/power-cut.ts';
import { StoredDisk } from '../../sim/programs/machine/disk/stored.ts';
import { coveredByAll, makeDurable, syncAll, Syncs } from '../../sim/programs/machine/disk/sync.ts';
import { anyState } from '../../sim/programs/machine/disk/torn-file.ts';
import { everyOutcome, property, range, type Trial } from './property.ts';

// The manual's figures, and not the code's constants.
const SECTOR = 512;
const BLOCK = 4096;
const WRITE_BACK_MS = 30_000;
const LAST_WRITES = 8;

const STRICT = { isStrict: true, isDataOnly: false };
const resized = (bytes: Buffer, size: number): Buffer => Buffer.concat([bytes], size);

/** A file on a simulated disk, beside the list of all contents that it has had. */
class File {
  readonly disk = newDisk();
  readonly number = addInode(this.disk, 'file', 0, {}).number;
  readonly versions: Buffer[] = [Buffer.alloc(0)];
  now: number;
  private readonly texts: string[];

  constructor(trial: Trial) {
    this.texts = trial.texts;
    this.now = trial.pick([0, WRITE_BACK_MS - 1, WRITE_BACK_MS, 3_600_000]);
    changeNames(this.disk, 'creation', [{ directory: ROOT, name: 'f', inode: this.number }], 0);
    syncAll(this.disk);
  }

  get latest(): Buffer {
    return this.versions.at(-1) as Buffer;
  }

  get data(): FileData {
    return inodeOf(this.disk, this.number).data;
  }

  /** Each byte is the number of the version that wrote it. */
  write(at: number, length: number): void {
    const bytes = Buffer.alloc(length, this.versions.length);
    const expected = resized(this.latest, Math.max(this.latest.length, at + length));
    expected.set(bytes, at);
    this.change(withBytes(this.data.cached.content, at, bytes), expected);
  }

  truncate(size: number): void {
    this.change(withSize(this.data.cached.content, size), resized(this.latest, size));
  }

  on(disk: Disk): Buffer {
    return bytesOf(inodeOf(disk, this.number).data.cached.content);
  }

  /** By default nothing survives that may be lost. A loss must be reported, and only a loss. */
  afterCut(how: Partial<PowerCut> = {}, before = this.disk): Buffer {
    const plain = {
      now: this.now,
      isTorn: false,
      isExt4: false,
      draw: () => 0,
      survivor: () => null,
    };
    const { disk, losses } = afterPowerCut(before, { ...plain, ...how });
    const left = this.on(disk);
    const isReported = losses.some((loss) => loss.includes('damaged data'));
    assert.equal(isReported, !left.equals(this.on(before)));
    assert.equal(Object.keys(disk.lostPaths ?? {}).length > 0, losses.length > 0);
    assert.notEqual(disk.digest, before.digest);
    this.texts.push(...losses);
    assert.ok(bytesOf(inodeOf(disk, this.number).data.durable.content).equals(left));
    return left;
  }

  private change(content: Content, expected: Buffer): void {
    assert.ok(bytesOf(content).equals(expected));
    this.versions.push(expected);
    updateInode(this.disk, this.number, { data: withContent(this.data, content, this.now) });
  }
}

const survivorOf =
  (trial: Trial): PowerCut['survivor'] =>
  () => ({ draw: trial.below, report: (text) => void trial.texts.push(text) });

/** `versions`: the durable one and all later ones. */
function assertAllowed(left: Buffer, versions: readonly Buffer[]): void {
  const sizes = versions.map(({ length }) => length);
  const isWithinAppend = left.length > Math.min(...sizes) && left.length < Math.max(...sizes);
  const isRecent = [sizes[0], ...sizes.slice(-LAST_WRITES)].includes(left.length);
  assert.ok(isRecent || (isWithinAppend && left.length % BLOCK === 0), `size ${left.length}`);
  for (let at = 0; at < left.length; at += SECTOR) {
    const sector = left.subarray(at, at + SECTOR);
    // A later truncation may have cleared the end of a sector.
    const isFrom = (version: Buffer, i: number): boolean =>
      sizes
        .slice(i)
        .some((end) => resized(version.subarray(at, end), sector.length).equals(sector));
    assert.ok(versions.some(isFrom), `the sector at ${at} was never written, or is too old`);
  }
}

/** Draws until every expected outcome has occurred. No other may occur. */
function assertOutcomes(expected: Iterable<string>, draw: () => string): void {
  const allowed = new Set(expected);
  const missing = new Set(allowed);
  for (let tries = 0; tries < 20 || (missing.size > 0 && tries < 30_000); tries++) {
    const outcome = draw();
    assert.ok(allowed.has(outcome), `${outcome} is not among ${[...allowed].join(' | ')}`);
    missing.delete(outcome);
  }
  assert.deepEqual([...missing], [], 'these never occur');
}

const reaches = ['lost after a long uptime', 'written back', 'written during a sync'];
const effort = { runs: 80, steps: 40, reaches, golden: 'file-losses' };

property('only a sync or 30 s make a write durable', effort, (trial) => {
  const file = new File(trial);
  const { disk, versions } = file;
  const inFlight: { readonly version: number; readonly isBlocking: boolean }[] = [];
  let durable = 0;
  let dirtySince = 0;
  let answered = -1;
  const last = (): number => versions.length - 1;
  const place = (): number => trial.pick([0, SECTOR, BLOCK - 1, BLOCK, trial.below(BLOCK)]);
  const assertDurable = (version: number, on: Disk): void =>
    assert.ok(file.afterCut({}, on).equals(versions[version] as Buffer), `version ${version}`);
  function persist(synced: Disk, waiting: Disk | null): void {
    assertDurable(last(), synced);
    assert.equal(waiting !== null, inFlight.at(-1)?.isBlocking);
    if (waiting !== null) assertDurable(Math.max(durable, inFlight.at(-2)?.version ?? 0), waiting);
  }
  const syncs = new Syncs({ disk, world: { persist } });

  function write(): void {
    if (durable === last()) dirtySince = file.now;
    if (trial.oneIn(4)) file.truncate(place());
    else file.write(place(), 1 + place());
  }
  function beginSync(): void {
    const version = last();
    const isBlocking = trial.oneIn(3);
    inFlight.push({ version, isBlocking });
    const kind = { isStrict: trial.oneIn(2), isDataOnly: trial.oneIn(2) };
    syncs.begin(file.number, kind, isBlocking ? null : () => (answered = version));
    if (isBlocking) durable = version;
  }
  function endSync(): void {
    const sync = inFlight.shift();
    if (sync === undefined) return;
    answered = -1;
    syncs.complete();
    assert.equal(answered, sync.isBlocking ? -1 : sync.version);
    durable = Math.max(durable, sync.version);
    trial.reach('written during a sync', durable < last());
  }
  function wait(): void {
    file.now += trial.pick([1, WRITE_BACK_MS / 2, WRITE_BACK_MS - 1]);
    if (durable === last() || file.now - dirtySince < WRITE_BACK_MS) return;
    durable = last();
    trial.reach('written back');
  }
  function syncOrRestart(): void {
    const how = trial.pick(['sync', 'mild start', 'strict start']);
    if (how === 'sync') makeDurable(disk, coveredByAll(disk));
    else Object.assign(disk, diskAtStart(disk, how === 'mild start' ? {} : { strict_sync: true }));
    if (how !== 'strict start') durable = last();
  }

  for (let step = 0; step < trial.steps; step++) {
    trial.pick([write, write, write, write, beginSync, endSync, wait, wait])();
    if (trial.oneIn(20)) syncOrRestart();
    assert.equal(syncs.count, inFlight.length);
    assertDurable(durable, disk);
    if (durable === last()) continue;
    trial.reach('lost after a long uptime', file.now > WRITE_BACK_MS);
    assertAllowed(file.afterCut({ survivor: survivorOf(trial) }), versions.slice(durable));
  }
});

property('each sector is old or new, regardless of the others', { runs: 8 }, (trial) => {
  const file = new File(trial);
  const sectors = [BLOCK - 2 * SECTOR, BLOCK - SECTOR, BLOCK];
  const size = BLOCK + SECTOR;
  file.write(0, trial.pick([size, BLOCK - SECTOR]));
  syncAll(file.disk);
  file.write(BLOCK - 2 * SECTOR, 3 * SECTOR);
  file.write(trial.pick(sectors), SECTOR);
  const versions = file.versions.slice(1);
  const sizes = versions[0]?.length === size ? [size] : [size, BLOCK, BLOCK - SECTOR];
  const mixtures = everyOutcome((draw) => {
    const end = sizes[draw(sizes.length)] as number;
    return sectors.map((at) => (at < end ? (versions[draw(3)]?.[at] ?? 0) : undefined)).join();
  });
  assertOutcomes(mixtures, () => {
    const left = bytesOf(anyState(file.data, trial.below));
    return sectors.map((at) => left[at]).join();
  });
});

property(
  'the size is the synced one or one of the last eight',
  { runs: 12, steps: 14 },
  (trial) => {
    const file = new File(trial);
    for (const size of range(1, trial.steps)) file.write(size - 1, 1);
    const sizes = [0, ...range(1, trial.steps).slice(-LAST_WRITES)];
    const survivor = survivorOf(trial);
    assertOutcomes(sizes.map(String), () => String(file.afterCut({ survivor }).length));
  },
);

property('bytes that a truncation has removed do not return in part', { runs: 16 }, (trial) => {
  const file = new File(trial);
  file.write(0, 3);
  const sync = coveredByAll(file.disk);
  if (trial.oneIn(2)) makeDurable(file.disk, sync);
  file.write(0, 4);
  file.truncate(1);
  file.write(1, 4);
  makeDurable(file.disk, sync);
  // The size shows the version, and the sector is from a version on its side of the truncation.
  const expected = ['111', '222', '1110', '2222', '1', '2', '10000', '20000', '24444'];
  assertOutcomes(expected, () => bytesOf(anyState(file.data, trial.below)).join(''));
});

property('a torn write ends at any sector, and an append at any byte', { runs: 20 }, (trial) => {
  const file = new File(trial);
  const size = trial.pick([SECTOR, BLOCK]) + trial.between(-4, 8);
  file.write(0, size);
  syncAll(file.disk);
  const old = file.latest;
  const start = size - trial.below(12);
  file.write(start, size - start + trial.between(1, 6));
  const ends = range(start, file.latest.length - 1).filter(
    (end) => end === start || end >= size || end % SECTOR === 0,
  );
  const expected = ends.map((end) =>
    Buffer.concat([file.latest.subarray(0, end), old.subarray(end)]),
  );
  const actual = everyOutcome((draw) => file.afterCut({ isTorn: true, draw }));
  assert.deepEqual(new Set(actual.map(String)), new Set(expected.map(String)));
});

property(
  'after a failed sync, a block lasts only if written again',
  { runs: 40, steps: 20, golden: 'failed-sync' },
  (trial) => {
    const file = new File(trial);
    file.write(0, 3 * BLOCK);
    syncAll(file.disk);
    const durable = Buffer.from(file.latest);
    const dirty = new Set<number>();
    for (let step = 0; step < trial.steps; step++) {
      const start = BLOCK * trial.below(3);
      file.write(start + trial.below(8), 1);
      dirty.add(start);
      if (trial.oneIn(3)) {
        updateInode(file.disk, file.number, { data: withFailedSync(file.data) });
        dirty.clear();
        assert.ok(file.afterCut({ isTorn: true, draw: trial.below }).equals(durable));
      }
      if (trial.oneIn(3)) {
        syncAll(file.disk);
        for (const at of dirty) file.latest.copy(durable, at, at, at + BLOCK);
        assert.ok(file.afterCut().equals(durable));
      }
    }
  },
);

property('only ext4 writes a file before it replaces another', { runs: 100 }, (trial) => {
  const file = new File(trial);
  const { disk, now } = file;
  const replaces = !trial.oneIn(4);
  const isRenameSynced = !trial.oneIn(4);
  const later = trial.pick(['nothing', 'append', 'overwrite']);
  const target = { directory: ROOT, name: 'target' };
  if (replaces)
    changeNames(disk, '', [{ ...target, inode: addInode(disk, 'file', 0, {}).number }], now);
  file.write(0, 2);
  const source = { directory: ROOT, name: 'f', inode: 0 };
  changeNames(disk, '', [{ ...target, inode: file.number }, source], now);
  if (later !== 'nothing') file.write(later === 'append' ? 2 : 0, 1);
  if (isRenameSynced) new Syncs({ disk, world: { persist() {} } }).begin(ROOT, STRICT, null);
  const isFlushed = replaces && isRenameSynced && later !== 'overwrite';
  assert.equal(file.afterCut({ isExt4: true }).join(''), isFlushed ? '11' : '');
  assert.equal(file.afterCut().length, 0);
  const cut = { now, isTorn: false, isExt4: false, draw: () => 0, survivor: () => null };
  const rare = isFlushed ? [{ code: 'rename-before-data', path: '/target' }] : [];
  assert.deepEqual(afterPowerCut(disk, cut).rare, rare);
});

property('a machine loses what follows its last real sync', { runs: 40 }, (trial) => {
  const file = new File(trial);
  // Four appends of one byte: during the start-up, before each of two syncs, and after them.
  const disks = range(0, 3).map((at) => {
    file.write(at, 1);
    const before = { ...file.disk };
    if (at === 1 || at === 2) syncAll(file.disk);
    return before;
  });
  const waiting = disks.slice(trial.between(1, 3), 3);
  const isLying = trial.oneIn(4);
  const isPartial = trial.oneIn(2);
  const syncedAtStart = trial.oneIn(2) ? disks[0] : undefined;
  const nothingIsSynced = isLying || waiting.length === 2;
  const least = nothingIsSynced ? Number(syncedAtStart !== undefined) : 3 - waiting.length;
  const written = waiting.length > 0 ? 3 : 4;
  const most = isLying ? 1 : written;

  const plan = isPartial ? ({ partial_write_back: true } as const) : {};
  const loss = {
    isTorn: false,
    isLying,
    syncedAtStart,
    durable: { disk: new StoredDisk(disks[0]) },
  };
  // The wall clock has jumped ahead, which must not cause a write-back.
  const clocks = { monotonic: () => file.now, now: () => file.now + WRITE_BACK_MS };
  const effects = { ...clocks, choose: trial.below, log() {} } as unknown as Parameters<
    typeof losePower
  >[2];
  assertOutcomes(range(least, isPartial ? most : least).map(String), () => {
    const { disk } = losePower({ written: file.disk, waiting, plan }, loss, effects);
    return String(file.on(disk).length);
  });
});
