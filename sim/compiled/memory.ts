/** The memory of an instance, and its saved images, which share unchanged pages. */
import { finish, mix, mixString } from '../engine/index.ts';
import { END, MARKS, PAGE, STEPS } from './binary/index.ts';
import { bytesReader, type Bytes } from './bytes.ts';

interface Page {
  readonly words: Int32Array;
  /** By lane. Computed lazily. */
  readonly hashes: (number | undefined)[];
}

/** Immutable. */
export interface Image {
  /** One more page than the program has, because a store may cross the end of its page. */
  readonly pages: readonly Page[];
  readonly globals: readonly (number | bigint)[];
}

const WORDS = PAGE / 4;
const ZEROS: Page = { words: new Int32Array(WORDS), hashes: [0, 0] };
/** The widest store, in words. */
const REACH = 4;

export class Memory {
  private readonly bytes: Uint8Array;
  private readonly words: Int32Array;
  private readonly slice: (from: number, to: number) => Bytes;
  private readonly globals: readonly WebAssembly.Global[];
  /** The memory's content, except for the marked pages. */
  private pages: readonly Page[];

  /** For a new instance, whose data lies in the first `size` bytes. */
  constructor(buffer: ArrayBuffer, size: number, globals: readonly WebAssembly.Global[]) {
    this.bytes = new Uint8Array(buffer);
    this.words = new Int32Array(buffer);
    this.slice = bytesReader(buffer);
    this.globals = globals;
    this.words[MARKS / 4] = END - size / PAGE;
    this.pages = Array.from({ length: size / PAGE }, (_, index) =>
      this.differs(index, ZEROS, WORDS) ? this.copyOf(index) : ZEROS,
    );
  }

  /** In bytes, as the program sees it. */
  get size(): number {
    return (END - this.marks) * PAGE;
  }

  /** How many loop iterations and calls remain. A negative number means that it was stopped. */
  get steps(): number {
    return this.words[STEPS / 4] as number;
  }

  set steps(count: number) {
    this.words[STEPS / 4] = count;
  }

  read(at: number, size: number): Bytes {
    this.check(at, size);
    return this.slice(at, at + size);
  }

  write(at: number, content: Bytes, size = content.length): void {
    this.check(at, size);
    const { bytes, marks } = this;
    for (let i = 0; i < size; i++) bytes[at + i] = content.charCodeAt(i);
    if (size === 0) return;
    for (let page = Math.floor(at / PAGE); page * PAGE < at + size; page++) bytes[marks + page] = 1;
  }

  /** Copies only the pages that were written since the last `save` or `restore`. */
  save(): Image {
    const pages = this.pages.slice();
    while (pages.length <= this.size / PAGE) pages.push(ZEROS);
    for (const index of this.takeWritten()) pages[index] = this.copyOf(index);
    this.pages = pages;
    return { pages, globals: this.globals.map(({ value }) => value) };
  }

  /** Writes only the pages that differ. */
  restore({ pages, globals }: Image): void {
    const stale = this.takeWritten();
    const count = pages === this.pages ? 0 : Math.max(pages.length, this.pages.length);
    for (let i = 0; i < count; i++) {
      if ((pages[i] ?? ZEROS) !== (this.pages[i] ?? ZEROS)) stale.push(i);
    }
    for (const index of stale) this.words.set((pages[index] ?? ZEROS).words, index * WORDS);
    this.pages = pages;
    this.words[MARKS / 4] = END - (pages.length - 1);
    for (const [i, global] of this.globals.entries()) global.value = globals[i] ?? 0;
  }

  private get marks(): number {
    return this.words[MARKS / 4] as number;
  }

  private check(at: number, size: number): void {
    if (size === 0 || (at >= 0 && size > 0 && at + size <= this.size)) return;
    throw new Error(`${size >>> 0} bytes at address ${at >>> 0} are outside its memory`);
  }

  private takeWritten(): number[] {
    const { bytes, marks } = this;
    const written: number[] = [];
    for (let at = bytes.indexOf(1, marks); at >= 0; at = bytes.indexOf(1, at + 1)) {
      bytes[at] = 0;
      written.push(at - marks);
      // A store marks only the page in which it begins.
      const next = at + 1 - marks;
      const isReached = bytes[at + 1] !== 1 && this.differs(next, this.pages[next] ?? ZEROS, REACH);
      if (isReached) written.push(next);
    }
    return written;
  }

  private differs(index: number, { words }: Page, count: number): boolean {
    for (let i = 0; i < count; i++) if (this.words[index * WORDS + i] !== words[i]) return true;
    return false;
  }

  private copyOf(index: number): Page {
    return { words: this.words.slice(index * WORDS, (index + 1) * WORDS), hashes: [] };
  }
}

/** Depends only on the content, not on when pages were copied. */
export function hashImage({ pages, globals }: Image, lane: number): number {
  let hash = mixString(lane, globals.join());
  for (const { words, hashes } of pages) hash = mix(hash, (hashes[lane] ??= hashOf(words, lane)));
  return finish(hash);
}

/** Skips zeros, which make up most of a page. */
function hashOf(words: Int32Array, lane: number): number {
  let hash = 0;
  for (let i = 0; i < WORDS; i++) {
    const word = words[i] as number;
    if (word !== 0) hash = mix(hash + 2 * i + lane, word);
  }
  return hash;
}
