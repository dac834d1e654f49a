/** OBJECT ENCODING: the encoding that a real server would use, with its default limits. */
import type { Entry } from './database.ts';

const isShort = (text: string) => text.length <= 64;
const isInteger = (text: string) => /^(?:0|-?[1-9]\d{0,17})$/.test(text);

export function encodingOf(entry: Entry): string {
  switch (entry.type) {
    case 'string':
      if (isInteger(entry.value)) return 'int';
      return entry.value.length <= 44 ? 'embstr' : 'raw';
    case 'list':
      return 'quicklist';
    case 'hash': {
      const texts = [...entry.value.keys(), ...entry.value.values()];
      return entry.value.size <= 512 && texts.every(isShort) ? 'listpack' : 'hashtable';
    }
    case 'set':
      return entry.value.size <= 512 && [...entry.value].every(isInteger) ? 'intset' : 'hashtable';
    case 'zset': {
      const members = entry.value.ordered.map(({ member }) => member);
      return members.length <= 128 && members.every(isShort) ? 'listpack' : 'skiplist';
    }
    case 'stream':
      return 'stream';
  }
}
