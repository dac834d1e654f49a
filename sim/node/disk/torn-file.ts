/** What a power cut may leave of a file with unsynced writes (Pillai et al., OSDI 2014). */
import { BLOCK, bytesOf, SECTOR, withBytes, withSize, type Content } from './content.ts';
import { writable, type FileData, type Version } from './file-data.ts';
import { get } from './table.ts';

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
  for (let start = 0; start < size; start += BLOCK) {
    const block = get(base.blocks, start / BLOCK);
    if (sources.every(({ blocks }) => get(blocks, start / BLOCK) === block)) continue;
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
  const [old, bytes] = [bytesOf(base), bytesOf(writable(data, latest.content))];
  const first = bytes.findIndex((byte, at) => byte !== old[at]);
  if (first < 0) return base;
  const place = first + draw(bytes.length - first);
  const cut = place < old.length ? place - (place % SECTOR) : place;
  return cut > first ? withBytes(base, first, bytes.subarray(first, cut)) : base;
}

/** The durable bytes that the writes of a version overwrite. */
function beneath({ durable }: FileData, version: Version): Content {
  return version === durable ? durable.content : withSize(durable.content, version.uncut);
}
