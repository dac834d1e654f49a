/** What a power cut may leave of a file with unsynced writes (Pillai et al., OSDI 2014). */
import { BLOCK, bytesOf, changedBlocks, SECTOR, withBytes, withSize } from './content.ts';
import type { Content } from './content.ts';
import { writable, type FileData, type Version } from './file-data.ts';

/** An integer in [0, bound). */
export type Draw = (bound: number) => number;

/**
 * Picks the size of a random version, and fills each sector from a random version or with old data.
 */
export function anyState(data: FileData, draw: Draw): Content {
  const versions = [data.durable, ...data.dirty];
  // Prefer the latest versions, because programs most often fail to protect their latest writes.
  const back = draw(2) === 0 ? draw(2) : draw(versions.length);
  const version = versions.at(-1 - back) as Version;
  if (draw(2) === 0) return writable(data, version.content);

  const { size: whole } = version.content;
  const previous = versions.at(-2 - back)?.content.size ?? whole;
  // A long append extends the file block by block.
  const boundary = draw(Math.ceil(whole / BLOCK) || 1) * BLOCK;
  const size = boundary > previous && draw(2) === 0 ? boundary : whole;
  const base = withSize(beneath(data, version), size);
  const sources = data.dirty
    .filter(({ cuts }) => cuts === version.cuts)
    .map(({ content }) => writable(data, content));
  const pick = () => (draw(2) === 0 ? base : (sources[draw(sources.length)] ?? base));
  let result = base;
  const changed = new Set(sources.flatMap((source) => changedBlocks(base, source)));
  for (const start of [...changed].map((index) => index * BLOCK).toSorted((a, b) => a - b)) {
    if (start >= size) break;
    const unit = draw(4) === 0 ? SECTOR : BLOCK;
    for (let at = start; at < Math.min(start + BLOCK, size); at += unit) {
      const source = pick();
      const end = Math.min(at + unit, size, source.size);
      if (source !== base && end > at) result = withBytes(result, at, bytesOf(source, at, end));
    }
  }
  return result;
}

/** The new bytes up to a random place: any byte of an append, a sector boundary elsewhere. */
export function prefixState(data: FileData, draw: Draw): Content {
  const latest = data.dirty.at(-1) as Version;
  const base = beneath(data, latest);
  const written = writable(data, latest.content);
  const starts = changedBlocks(base, written).map((index) => index * BLOCK);
  let first = base.size;
  for (const start of starts) {
    if (start >= first) break;
    const old = bytesOf(base, start, start + BLOCK);
    const at = bytesOf(written, start, start + BLOCK).findIndex((byte, i) => byte !== old[i]);
    if (at >= 0) first = Math.min(first, start + at);
  }
  if (first >= written.size) return base;
  const place = first + draw(written.size - first);
  const cut = place < base.size ? place - (place % SECTOR) : place;
  if (cut <= first) return base;
  let result = withSize(base, Math.max(base.size, cut));
  for (const start of starts) {
    if (start >= cut) break;
    result = withBytes(result, start, bytesOf(written, start, Math.min(start + BLOCK, cut)));
  }
  return result;
}

/** The durable bytes that the writes of a version overwrite. */
function beneath({ durable }: FileData, version: Version): Content {
  return version === durable ? durable.content : withSize(durable.content, version.uncut);
}
