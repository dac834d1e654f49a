/** Which fields the true messages of a type always have, and which they sometimes lack. */
import { isRecord } from './flat.ts';
import { signatureOf, type Part } from './parts.ts';
import { isSignature, LIFTED, ownName } from './structure.ts';

/** A flat message in which one field is changed. */
export interface Omission {
  readonly message: Part;
  /** The path of the field, without the indices of lists. */
  readonly path: string;
}

interface Counts {
  present: number;
  isSometimesNull: boolean;
  isSometimesEmpty: boolean;
}

interface Shape {
  records: number;
  readonly fields: Map<string, Counts>;
}

/** `rebuilt` gives the whole message with another record in this one's place. */
type Visit = (record: Part, path: string, rebuilt: (other: Part) => Part) => void;

const NAMES_A_TYPE = /(?:type|kind|phase|step|method|action|op|tag|code)$/i;

export class Shapes {
  /** By the kind of the message, the path of the record in it, and the kind of that record. */
  private readonly shapes = new Map<string, Shape>();

  add(message: Part): void {
    const kind = kindOf(message);
    visitRecords(message, null, (record, path) => {
      const key = kind + path + kindOf(record);
      const shape: Shape = this.shapes.get(key) ?? { records: 0, fields: new Map() };
      this.shapes.set(key, shape);
      shape.records++;
      for (const [name, value] of Object.entries(record)) {
        const counts = shape.fields.get(name) ?? {
          present: 0,
          isSometimesNull: false,
          isSometimesEmpty: false,
        };
        shape.fields.set(name, counts);
        counts.present++;
        counts.isSometimesNull ||= value === null;
        counts.isSometimesEmpty ||= Array.isArray(value) && value.length === 0;
      }
    });
  }

  /** The message with one field absent, null or empty, as it is in some true message. */
  wellFormedOmissions(message: Part, self: string): Omission[] {
    return this.omissions(message, self, (record, name, counts, isOptional) => {
      const value = record[name];
      const isList = Array.isArray(value) && value.length > 0;
      // The only field of a record may be one of several alternatives.
      const mayLack = isOptional && Object.keys(record).length > 1;
      return [
        ...(mayLack ? [without(record, name)] : []),
        ...(counts.isSometimesNull && value !== null ? [{ ...record, [name]: null }] : []),
        ...(counts.isSometimesEmpty && isList ? [{ ...record, [name]: [] }] : []),
      ];
    });
  }

  /** The message without one field that all true messages have. */
  malformedOmissions(message: Part, self: string): Omission[] {
    return this.omissions(message, self, (record, name, _counts, isOptional) =>
      isOptional ? [] : [without(record, name)],
    );
  }

  private omissions(
    message: Part,
    self: string,
    versionsOf: (record: Part, name: string, counts: Counts, isOptional: boolean) => Part[],
  ): Omission[] {
    const found: Omission[] = [];
    const kind = kindOf(message);
    visitRecords(message, self, (record, path, rebuilt) => {
      const shape = this.shapes.get(kind + path + kindOf(record));
      for (const [name, counts] of shape?.fields ?? []) {
        // The engine needs the type, and the fields by which it matches a call with its reply.
        if (!(name in record) || name === 'type' || ownName(name).startsWith('$')) continue;
        for (const version of versionsOf(record, name, counts, counts.present !== shape?.records)) {
          found.push({ message: rebuilt(version), path: pathText(`${path}.${name}`) });
        }
      }
    });
    return found;
  }
}

/**
 * What tells a record from one with other fields: the names of its headers, and each field that
 * may name a type. To split a type too finely only loses a few lies, but to join two would accuse.
 */
export function kindOf(record: Part): string {
  const names = Object.keys(record);
  const headers = new Set(names.map((name) => name.slice(0, name.lastIndexOf(LIFTED) + 1)));
  headers.delete('');
  const types = names.filter((name) => NAMES_A_TYPE.test(name) && typeof record[name] !== 'object');
  return JSON.stringify([...headers, ...types.map((name) => record[name])]);
}

/** The path as the class knows it. */
export function pathText(path: string): string {
  const names = path.replaceAll(LIFTED, '.').split('.');
  return names.filter((name) => name !== '' && name !== '$body').join('.');
}

export function without(record: Part, name: string): Part {
  return Object.fromEntries(Object.entries(record).filter(([key]) => key !== name));
}

/** With `self`, it leaves out what others have signed, and all but the first item of a list. */
function visitRecords(message: Part, self: string | null, visit: Visit): void {
  const enter = (value: unknown, path: string, rebuilt: (other: unknown) => Part): void => {
    if (Array.isArray(value)) {
      const items = self === null ? value : value.slice(0, 1);
      for (const [i, item] of items.entries()) {
        enter(item, path, (other) => rebuilt(value.with(i, other)));
      }
    }
    if (!isRecord(value) || isSignature(value)) return;
    if (self !== null && (signatureOf(value)?.signer ?? self) !== self) return;
    // The keys of a table are data, and no fields that a reader would expect.
    if (!Object.keys(value).some((name) => /\d$/.test(name))) visit(value, path, rebuilt);
    for (const [name, item] of Object.entries(value)) {
      enter(item, `${path}.${name}`, (other) => rebuilt({ ...value, [name]: other }));
    }
  };
  enter(message, '', (other) => other as Part);
}
