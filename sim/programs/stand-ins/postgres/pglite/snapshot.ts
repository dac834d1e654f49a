/** Saves and restores the memory and files of a program compiled with Emscripten. */

interface FileNode {
  /** The bytes of a file, or the entries of a directory. */
  readonly contents?: Uint8Array | Record<string, FileNode>;
}
interface Stream {
  readonly node: FileNode;
  readonly shared: { readonly position: number };
}
type Write = (to: Stream, bytes: unknown, offset: number, length: number, at?: number) => number;

export interface Emscripten {
  readonly HEAPU8: Uint8Array;
  readonly FS: {
    readonly root: FileNode;
    readonly streams: (Stream | null)[];
    readonly nameTable: unknown[];
    write: Write;
    unlink(path: string): void;
    createDevice(folder: string, name: string, read: () => number): void;
  };
}

export interface Mark {
  readonly memory: Uint8Array;
  /** Each object of the file system, with a copy of its fields. */
  readonly objects: readonly (readonly [object, object])[];
  readonly overwritten: number;
}

export class Snapshot {
  /** The number of file writes so far. */
  writes = 0;
  private readonly module: Emscripten;
  private readonly usedBytes: () => number;
  /** An undo log of overwritten bytes, because files are too large to copy whole. */
  private readonly overwritten: (readonly [place: Uint8Array, was: Uint8Array])[] = [];

  constructor(module: Emscripten, usedBytes: () => number) {
    const { FS: files } = module;
    this.module = module;
    this.usedBytes = usedBytes;
    const { write } = files;
    files.write = (to, bytes, offset, length, at) => {
      this.writes++;
      const { contents } = to.node;
      if (ArrayBuffer.isView(contents)) {
        const place = contents.subarray(at ?? to.shared.position).subarray(0, length);
        this.overwritten.push([place, new Uint8Array(place)]);
      }
      return write(to, bytes, offset, length, at);
    };
  }

  /** The mark is valid until an earlier one is restored. */
  mark(): Mark {
    const { FS: files, HEAPU8: heap } = this.module;
    const open = files.streams.flatMap((one) => (one === null ? [] : [one, one.shared]));
    const objects = [files.streams, files.nameTable, ...open, ...below(files.root)];
    return {
      memory: heap.slice(0, this.usedBytes()),
      objects: objects.map((one) => [one, { ...one }]),
      overwritten: this.overwritten.length,
    };
  }

  restore({ memory, objects, overwritten }: Mark): void {
    this.module.HEAPU8.fill(0, memory.length, this.usedBytes()).set(memory);
    for (const [place, was] of this.overwritten.splice(overwritten).toReversed()) place.set(was);
    for (const [object, fields] of objects) {
      for (const key of Object.keys(object)) {
        if (!(key in fields)) Reflect.deleteProperty(object, key);
      }
      Object.assign(object, fields);
    }
  }
}

function below(node: FileNode): object[] {
  const { contents } = node;
  if (contents === undefined || ArrayBuffer.isView(contents)) return [node];
  return [node, contents, ...Object.values(contents).flatMap(below)];
}
