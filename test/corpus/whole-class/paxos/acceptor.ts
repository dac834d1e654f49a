/** Keeps one promise for all slots, and the latest vote in each. */
import { load, save } from '../storage.ts';
import { type Ballot, compare, type Options, type Vote } from './types.ts';

export class Acceptor<C> {
  promise: Ballot;
  votes: Vote<C>[];
  private readonly options: Options<C>;

  constructor(options: Options<C>) {
    this.options = options;
    [this.promise, this.votes] = load<[Ballot, Vote<C>[]]>(options.storage, 'acceptor', [
      [0, ''],
      [],
    ]);
  }

  prepare(ballot: Ballot): boolean {
    if (compare(ballot, this.promise) < 0) return false;
    this.promise = ballot;
    if (!this.options.bugs?.has('promise-not-stored')) this.store();
    return true;
  }

  accept(vote: Vote<C>): boolean {
    if (compare(vote.ballot, this.promise) < 0) return false;
    if (!this.options.bugs?.has('accept-keeps-promise')) this.promise = vote.ballot;
    this.votes = [...this.votes.filter(({ slot }) => slot !== vote.slot), vote];
    this.store();
    return true;
  }

  forgetThrough(slot: number): void {
    this.votes = this.votes.filter((vote) => vote.slot > slot);
    this.store();
  }

  private store(): void {
    save(this.options.storage, 'acceptor', [this.promise, this.votes]);
  }
}
