/** Writes snapshots from mirrors, copying unchanged bytes from the previous snapshot. */
import { contentOf, inOrder, type Part } from '../part.ts';
import { LIST, MAP } from './bytes.ts';
import { Packer } from './packer.ts';

/** The nesting depth of a node in a snapshot. */
const NODE_DEPTH = 3;

export class SnapshotPacker {
  /** Two buffers alternate, so that the previous snapshot stays available. */
  private packer = new Packer();
  private other = new Packer();
  private last: Uint8Array = new Uint8Array();

  /** `roots` must come from the same mirrors each time. The bytes are valid until the next call. */
  pack(index: number, roots: readonly Part[]): Uint8Array {
    [this.packer, this.other] = [this.other, this.packer];
    const { packer } = this;
    packer.head(MAP, 2);
    packer.text('index');
    packer.number(index);
    packer.text('nodes');
    packer.head(LIST, roots.length);
    this.parts(roots, false, 0, 0, NODE_DEPTH);
    return (this.last = packer.take());
  }

  /**
   * Writes the items or fields of a value that begins at `start`, and began at `before` in the
   * previous snapshot (-1 if absent). Returns false as `Packer.write` does.
   */
  private parts(
    parts: readonly Part[],
    areNamed: boolean,
    start: number,
    before: number,
    depth: number,
  ): boolean {
    const { packer } = this;
    for (let i = 0; i < parts.length;) {
      const part = parts[i] as Part;
      const was = before < 0 || part.offset < 0 ? -1 : before + part.offset;
      const offset = packer.end - start;
      if (was >= 0 && part.size > 0) {
        const moved = offset - part.offset;
        // Adjacent unchanged parts are copied together.
        let next = part;
        let to = part.offset;
        while (next.size > 0 && next.offset === to) {
          to += next.size;
          next.offset += moved;
          if (++i === parts.length) break;
          next = parts[i] as Part;
        }
        packer.append(this.last.subarray(was, before + to));
        continue;
      }
      if (areNamed && !packer.text(part.key as string)) return false;
      if (!this.value(part, start + offset, was, depth)) return false;
      part.offset = offset;
      part.size = packer.end - start - offset;
      i++;
    }
    return true;
  }

  private value(part: Part, start: number, before: number, depth: number): boolean {
    const { packer } = this;
    const { parts, value } = part;
    if (parts === null) return packer.write(value, depth);
    const { end } = packer;
    const isList = Array.isArray(value);
    packer.head(isList ? LIST : MAP, parts.length);
    if (this.parts(isList ? parts : inOrder(parts), !isList, start, before, depth + 1)) return true;
    for (const inner of parts) inner.offset = -1;
    packer.end = end;
    return packer.write(contentOf(part), depth);
  }
}
