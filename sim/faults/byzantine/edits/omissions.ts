/** Versions of a flat message that lack something. `Forms` tells which of them are well-formed. */
import { isRecord } from '../flat.ts';
import { signatureOf, type Part } from '../parts.ts';
import { LIFTED, ownName } from '../structure.ts';

/** A flat message in which one field is changed. */
export interface Omission {
  readonly message: Part;
  /** The path of the field, without the indices of lists. */
  readonly path: string;
}

/**
 * The message with one field absent or null, or with one list empty. It leaves out what others have
 * signed, and all but the first item of a list.
 */
export function omissionsOf(self: string, message: Part): Omission[] {
  // `rebuilt` gives the whole message with another value in this one's place.
  const enter = (value: unknown, path: string, rebuilt: (other: unknown) => Part): Omission[] => {
    if (Array.isArray(value)) return enter(value[0], path, (one) => rebuilt(value.with(0, one)));
    if (!isRecord(value) || (signatureOf(value)?.signer ?? self) !== self) return [];
    return Object.entries(value).flatMap(([name, item]) => {
      const at = `${path}.${name}`;
      // The engine needs the type and the ids of calls. The keys of a table are data.
      const stays = name === 'type' || /^\$|\d$/.test(ownName(name));
      const versions = stays ? [] : versionsOf(value, name);
      return [
        ...versions.map((version) => ({ message: rebuilt(version), path: pathText(at) })),
        ...enter(item, at, (other) => rebuilt({ ...value, [name]: other })),
      ];
    });
  };
  return enter(message, '', (other) => other as Part);
}

function versionsOf(record: Part, name: string): Part[] {
  const value = record[name];
  const isList = Array.isArray(value) && value.length > 0;
  const empty = [...(value === null ? [] : [null]), ...(isList ? [[]] : [])];
  return [without(record, name), ...empty.map((one) => ({ ...record, [name]: one }))];
}

/** The path as the class knows it. */
export function pathText(path: string): string {
  const names = path.replaceAll(LIFTED, '.').split('.');
  return names.filter((name) => name !== '' && name !== '$body').join('.');
}

export function without(record: Part, name: string): Part {
  return Object.fromEntries(Object.entries(record).filter(([key]) => key !== name));
}
