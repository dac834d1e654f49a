/** One file in the page cache: what programs read, what is durable, and the versions in between. */
import { BLOCK, NO_CONTENT, withSize, type Content } from './content.ts';
import { entriesOf, get, put } from './table.ts';

/** Linux writes back what has been dirty for this long (`vm.dirty_expire_centisecs`). */
export const WRITE_BACK_MS = 30_000;

/** A power cut chooses among the durable content and this many of the latest versions. */
const VERSIONS = 8;

/** A file after one write or truncation. */
export interface Version {
  readonly number: number;
  readonly content: Content;
  /** How often the file has been shortened. Blocks from before and after that never mix. */
  readonly cuts: number;
  /** The size to which it was last shortened. */
  readonly lastCut: number;
  /** How many bytes of the durable content no truncation has removed. */
  readonly uncut: number;
}

export interface FileData {
  readonly cached: Version;
  readonly durable: Version;
  /** The latest versions after `durable`, ending with `cached`. Empty: the file is clean. */
  readonly dirty: readonly Version[];
  readonly dirtySince: number;
  /** Blocks that a failed sync marked clean. They reach the disk only if they are written again. */
  readonly dropped: readonly (readonly [index: number, block: Uint8Array])[];
}

export function cleanData(content: Content = NO_CONTENT): FileData {
  const version = { number: 0, content, cuts: 0, lastCut: 0, uncut: content.size };
  return { cached: version, durable: version, dirty: [], dirtySince: 0, dropped: [] };
}

/** After a write or a truncation. `now` is on the machine's steady clock. */
export function withContent(before: FileData, content: Content, now: number): FileData {
  const { cached, durable, dirty, dirtySince, dropped } = writtenBack(before, now);
  const isCut = content.size < cached.content.size;
  const uncut = dirty.at(-1)?.uncut ?? durable.content.size;
  const next: Version = {
    number: cached.number + 1,
    content,
    cuts: cached.cuts + (isCut ? 1 : 0),
    lastCut: isCut ? content.size : cached.lastCut,
    uncut: Math.min(uncut, content.size),
  };
  return {
    cached: next,
    durable,
    dirty: [...dirty.slice(1 - VERSIONS), next],
    dirtySince: dirty.length === 0 ? now : dirtySince,
    dropped,
  };
}

/** Write-back is applied when the file is next written or the power fails: it needs no event. */
export function writtenBack(data: FileData, now: number): FileData {
  return now - data.dirtySince >= WRITE_BACK_MS ? synced(data, data.cached) : data;
}

/** After a sync that began when the file had this version. */
export function synced(data: FileData, version: Version): FileData {
  if (version.number <= data.durable.number) return data;
  const content = writable(data, version.content);
  const dirty = data.dirty
    .filter(({ number }) => number > version.number)
    .map((later) => {
      const cut = later.cuts === version.cuts ? Infinity : later.lastCut;
      return { ...later, uncut: Math.min(content.size, cut) };
    });
  const { cached, dirtySince, dropped } = data;
  return { cached, durable: { ...version, content }, dirty, dirtySince, dropped };
}

/** After a sync that failed with `EIO` (Rebello et al., USENIX ATC 2020). */
export function withFailedSync(data: FileData): FileData {
  const { cached, durable } = data;
  const isDirty = ([index, block]: [number, Uint8Array]) =>
    block !== get(durable.content.blocks, index);
  return { ...data, dropped: entriesOf(cached.content.blocks).filter(isDirty) };
}

/** What the disk holds once this content has been written back. */
export function writable({ dropped, durable }: FileData, content: Content): Content {
  if (dropped.length === 0) return content;
  const old = withSize(durable.content, content.size);
  let { blocks } = content;
  for (const [index, block] of dropped) {
    if (index * BLOCK < content.size && get(blocks, index) === block) {
      blocks = put(blocks, index, get(old.blocks, index));
    }
  }
  return { size: content.size, blocks };
}
