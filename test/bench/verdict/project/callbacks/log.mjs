// A snapshot and the entries after it.
const EMPTY = { lastIncludedIndex: 0, lastIncludedTerm: 0, commands: [] };

export class Log {
  constructor(snapshot = EMPTY, entries = []) {
    this.snapshot = snapshot;
    this.entries = entries;
  }

  get base() {
    return this.snapshot.lastIncludedIndex;
  }

  get lastIndex() {
    return this.base + this.entries.length;
  }

  get lastTerm() {
    return this.termAt(this.lastIndex);
  }

  termAt(index) {
    if (index === this.base) return this.snapshot.lastIncludedTerm;
    return this.entries[index - this.base - 1]?.term;
  }

  after(index) {
    return this.entries.slice(index - this.base);
  }

  /** Returns whether the log has changed. */
  merge(previous, entries) {
    if (entries.every(({ term }, i) => this.termAt(previous + 1 + i) === term)) return false;
    this.entries = [...this.entries.slice(0, previous - this.base), ...entries];
    return true;
  }

  compact(index) {
    const applied = this.entries.slice(0, index - this.base).map(({ command }) => command);
    const commands = [...this.snapshot.commands, ...applied];
    this.install({ lastIncludedIndex: index, lastIncludedTerm: this.termAt(index), commands });
  }

  install(snapshot) {
    const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
    this.entries = this.termAt(index) === term ? this.after(index) : [];
    this.snapshot = snapshot;
  }
}
