// Compares the structure of a release's types with today's (see `publicTypes` for the format).

/**
 * The changes that can stop a program of the release from compiling. A program may read every
 * export, so today's type must fit the released one. It may also write a value of every exported
 * type, so the released type must fit today's. The members of a class that is not exported are
 * not promised.
 */
export function breaks(released, today) {
  const [reads, writes] = [new Direction(today, released), new Direction(released, today)];
  Object.assign(reads, { isRead: true, reverse: writes });
  Object.assign(writes, { isRead: false, reverse: reads, made: madeByUs(released) });
  const exported = new Set(Object.values(released.names));
  reads.isHidden = (_, was) => released.types[was].isClass && !exported.has(was);
  writes.isHidden = (was) => reads.isHidden(null, was);
  const found = Object.entries(released.names).flatMap(([name, was]) => {
    const [is, at] = [today.names[name], name.split(' ').at(-1)];
    if (is === undefined) return [`${name} is no longer exported`];
    return [...reads.fit(is, was, at), ...(name.includes(' type ') ? writes.fit(was, is, at) : [])];
  });
  return [...new Set(found)].toSorted((a, b) => (a < b ? -1 : 1));
}

/**
 * The types that programs get from exported values, as results or as the arguments of their
 * callbacks. Such a type may gain members.
 */
function madeByUs({ names, types }) {
  const [made, given] = [new Set(), new Set()];
  const visit = (index, side, other) => {
    if (side.has(index)) return;
    side.add(index);
    const { union = [], of = [], members = {}, calls = [] } = types[index];
    const parts = [...union, ...of, ...Object.values(members), ...calls.map(({ gives }) => gives)];
    for (const part of parts) visit(part, side, other);
    for (const part of calls.flatMap(({ takes }) => takes)) visit(part, other, side);
  };
  for (const [name, index] of Object.entries(names)) {
    if (!name.includes(' type ')) visit(index, made, given);
  }
  return made;
}

const ANYTHING = new Set(['any', 'unknown', 'T']);
const primitiveOf = (text) =>
  /^["`]/.test(text) ? 'string' : /^-?\d/.test(text) ? 'number' : text;
const memberOf = ({ members }, name) =>
  Object.hasOwn(members, name) ? members[name] : members[`${name}?`];

function literals(types, index) {
  const all = (types[index]?.union ?? [index]).map((one) => types[one]);
  return all.every((one) => typeof one === 'string' && /^(?:"|true$|false$)/.test(one))
    ? all
    : null;
}

/** Many members share a union such as `string | undefined`, so only a union's name helps. */
function labelOf(type, place) {
  return type.members || (type.union && /^[A-Z]\w+$/.test(type.at)) ? type.at : place;
}

/** Checks that values of the types in `source` are values of those in `target`. */
class Direction {
  #known = new Map();
  #open = new Set();

  constructor(source, target) {
    this.source = source.types;
    this.target = target.types;
  }

  /** What keeps `from` from fitting `to`. Places are named as the release named them. */
  fit(from, to, place) {
    const [source, target] = [this.source[from], this.target[to]];
    if (ANYTHING.has(target) || ['any', 'never', 'T'].includes(source)) return [];
    if (this.isHidden(from, to) && source.members && target.members) return [];
    const at = labelOf(this.isRead ? target : source, place);
    const pair = `${from} ${to}`;
    const key = `${pair} ${at}`;
    // A type that contains itself fits unless another part of it does not.
    if (this.#open.has(pair)) return [];
    if (!this.#known.has(key)) {
      this.#open.add(pair);
      this.#known.set(key, [...new Set(this.#alternatives(from, to, at))]);
      this.#open.delete(pair);
    }
    return this.#known.get(key);
  }

  #alternatives(from, to, at) {
    const targets = this.target[to].union ?? [to];
    return (this.source[from].union ?? [from]).flatMap((one) => {
      const source = this.source[one];
      const [best] = targets
        .filter((other) => this.#isSameKind(source, this.target[other]))
        .map((other) =>
          one === from && other === to ? this.#parts(one, other, at) : this.fit(one, other, at),
        )
        .toSorted((a, b) => a.length - b.length);
      return (
        best ?? `${at} ${this.isRead ? 'may now be' : 'no longer takes'} ${this.#text(source)}`
      );
    });
  }

  #isSameKind(source, target) {
    if (ANYTHING.has(target)) return true;
    if (typeof source === 'string') {
      return [source, primitiveOf(source), source === 'undefined' && 'void'].includes(target);
    }
    if (target === 'object') return true;
    if (source.name !== undefined)
      return [source.name, `Readonly${source.name}`].includes(target.name);
    if (target.members === undefined) return false;
    // The alternatives of a discriminated union differ in a member that has only literal values.
    return Object.entries(source.members).every(([name, index]) => {
      const [own, other] = [
        literals(this.source, index),
        literals(this.target, memberOf(target, name)),
      ];
      return own === null || other === null || own.some((one) => other.includes(one));
    });
  }

  #tag({ members }) {
    return Object.entries(members)
      .map(([name, index]) => [name, this.source[index]])
      .find(([, type]) => typeof type === 'string' && type.startsWith('"'));
  }

  #text(type) {
    if (typeof type === 'string' || type.name !== undefined) return type.name ?? type;
    const tag = this.#tag(type);
    return tag === undefined ? 'an object' : `{ ${tag.join(': ')} }`;
  }

  #parts(from, to, at) {
    const [source, target] = [this.source[from], this.target[to]];
    if (typeof source === 'string' || typeof target === 'string') return [];
    if (source.name !== undefined) {
      if (source.of.length !== target.of.length) return [`${at} has another length`];
      return source.of.flatMap((one, i) => this.fit(one, target.of[i], `${at}[]`));
    }
    const hasIndices = source.index !== undefined && target.index !== undefined;
    return [
      ...this.#members(from, target, at),
      ...(hasIndices ? this.fit(source.index, target.index, `${at}[key]`) : []),
      ...(target.calls ?? []).flatMap((call) => this.#call(source.calls ?? [], call, at)),
    ];
  }

  #members(from, target, at) {
    const source = this.source[from];
    const wanted = Object.entries(target.members).flatMap(([key, index]) => {
      const name = key.replace(/\?$/, '');
      const given = memberOf(source, name);
      if (given !== undefined) return this.fit(given, index, `${at}.${name}`);
      if (this.isRead) return [`${at}.${name} is gone`];
      return key !== name || this.made.has(from) ? [] : [`${at}.${name} is now required`];
    });
    // An object literal may not have members that its type lacks.
    const written = this.isRead || target.index !== undefined ? [] : Object.keys(source.members);
    const names = written.map((key) => key.replace(/\?$/, ''));
    const gone = names.filter((name) => memberOf(target, name) === undefined);
    return [...wanted, ...gone.map((name) => `${at}.${name} is gone`)];
  }

  #call(overloads, call, at) {
    const [best] = overloads
      .map(({ takes, needs, gives }) => [
        ...(needs > (this.isRead ? call.needs : call.takes.length)
          ? [`${at} ${this.isRead ? 'needs more' : 'gets fewer'} arguments`]
          : []),
        ...(this.isRead && takes.length < call.takes.length ? [`${at} takes fewer arguments`] : []),
        ...takes.slice(0, call.takes.length).flatMap((one, i) => {
          const place = `${at}(argument ${i + 1})`;
          // The type of a parameter with a default value lacks the `undefined` that it takes.
          const harmless = i >= needs ? `${place} no longer takes undefined` : null;
          return this.reverse.fit(call.takes[i], one, place).filter((line) => line !== harmless);
        }),
        ...(this.target[call.gives] === 'void' ? [] : this.fit(gives, call.gives, `${at}()`)),
      ])
      .toSorted((a, b) => a.length - b.length);
    return best ?? [`${at} cannot be called`];
  }
}
