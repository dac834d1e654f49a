/**
 * The labels by which nodes name themselves in messages: Schism's names, and those of a class, such
 * as numbers. A field holds a label if it is constant for each author and differs between authors.
 */
import { isRecord } from './flat.ts';
import { signatureOf, type Part } from './parts.ts';
import { isPosition, ownName } from './structure.ts';

type Label = string | number;
/** By node, in the order of the nodes. Undefined where the label is unknown. */
type Column = readonly (Label | undefined)[];

/** `2`, or `replica-2`. */
const NUMBERED = /^(\D*)(\d+)$/;

export class Labels {
  private readonly nodes: readonly string[];
  /** By field: what each node has put there, or null if that is no label. Never mutated. */
  private fields: ReadonlyMap<string, Column | null>;

  constructor(nodes: readonly string[], fields: ReadonlyMap<string, Column | null> = new Map()) {
    this.nodes = nodes;
    this.fields = fields;
  }

  /** Learns from a true message. What its sender only passes on may be a lie, and is left out. */
  saw(sender: number, message: Part, outer: readonly string[] = [], type = message['type']): void {
    const author = this.nodes[sender];
    if (author === undefined || (signatureOf(message)?.signer ?? author) !== author) return;
    const names = Object.keys(message).filter((name) => !outer.includes(name));
    for (const name of names) {
      // Early in a run, each author may have sent only one type, which then looks like its label.
      const isType =
        name === 'type' || [message[name], `Type${String(message[name])}`].includes(type);
      if (!isType) this.note(sender, name, message[name]);
    }
    // Quoted evidence repeats the fields of the message, with the labels of other nodes.
    for (const inner of Object.values(message)) {
      if (isRecord(inner)) this.saw(sender, inner, [...outer, ...names], type);
    }
  }

  /** The node that this value of the field stands for, if any. */
  nodeIn(field: string, value: unknown): string | undefined {
    if (this.nodes.includes(value as string)) return value as string;
    return value === undefined
      ? undefined
      : this.nodes[this.learned(field).indexOf(value as Label)];
  }

  /** The first node that a field of the record names. */
  namedIn(record: Part): string | undefined {
    const named = Object.keys(record).map((name) => this.nodeIn(name, record[name]));
    return this.nodes.find((node) => named.includes(node));
  }

  /** The value with `other` in place of `author`. The same value if it does not name `author`. */
  renamed<T>(field: string, value: T, author: string, other: string): T | Label {
    if (value === author) return other;
    if (this.nodeIn(field, value) !== author) return value;
    return this.learned(field)[this.nodes.indexOf(other)] ?? value;
  }

  /** Whether the record, or one inside it, has a field that the author fills with its label. */
  isLearnedIn(value: unknown): value is Part {
    if (this.fields.size === 0 || !isRecord(value)) return false;
    return Object.keys(value).some(
      (name) => this.learned(name).length > 0 || this.isLearnedIn(value[name]),
    );
  }

  fork(): Labels {
    return new Labels(this.nodes, this.fields);
  }

  private note(sender: number, field: string, value: unknown): void {
    if (typeof value !== 'string' && typeof value !== 'number') return;
    const known = this.fields.get(field);
    if (known === null || known?.[sender] === value) return;
    const column = known ?? this.nodes.map(() => undefined);
    const isLabel = column[sender] === undefined && !column.includes(value);
    this.fields = new Map(this.fields).set(field, isLabel ? column.with(sender, value) : null);
  }

  private learned(field: string): Column {
    const column = this.fields.get(ownName(field));
    if (!column) return [];
    let labels = completed.get(column);
    if (labels === undefined) completed.set(column, (labels = complete(field, column)));
    return labels;
  }
}

const completed = new WeakMap<Column, Column>();

/**
 * Continues a numbering, because a Byzantine node may not have sent anything yet. The value of a
 * single author counts only if it is that author's place, from 0 or 1, and its field no position.
 */
function complete(field: string, column: Column): Column {
  const first = column.findIndex((label) => label !== undefined);
  const label = column[first] as Label;
  const isAlone = column.findLastIndex((one) => one !== undefined) === first;
  const [, prefix, digits] = NUMBERED.exec(String(label)) ?? [];
  const start = Number(digits) - first;
  const numbered = column.map((_, i) =>
    typeof label === 'number' ? start + i : `${prefix}${start + i}`,
  );
  if (isAlone) return (start === 0 || start === 1) && !isPosition(field) ? numbered : [];
  return column.every((one, i) => one === undefined || one === numbered[i]) ? numbered : column;
}
