// Given: the cases of stage 1. Your server is one of five; b, c, d and e are the others.
import { b, c, clear, d, e, forbid, need, next, play, sleep, tell } from './peers.ts';
import { appends, asksVote, candidacy, elect, leads, votes } from './steps.ts';

await play({
  async 'two candidates ask in one term'() {
    need(await asksVote(b, 1), 'vote for b, the first candidate of term 1');
    forbid(await asksVote(c, 1), 'voted for b and for c in term 1 (§5.2)');
    await appends(b, 1, [0, 0]);
    forbid(await asksVote(d, 1), 'voted for b, followed it, and voted for d in term 1 (§5.2)');
  },
  async 'a candidate of a later term asks'() {
    need(await asksVote(b, 1), 'vote for b, the first candidate of term 1');
    need(await asksVote(c, 2), 'vote for c, the first candidate of term 2');
    await appends(d, 3, [0, 0]);
    forbid(await asksVote(e, 2), 'voted for a candidate of term 2 when it knew of term 3 (§5.1)');
  },
  async 'a rival asks a candidate'() {
    const { term } = await candidacy();
    forbid(await asksVote(b, term), `voted for itself and for b in term ${term} (§5.2)`);
    await appends(b, term, [0, 0]);
    forbid(await asksVote(d, term), `voted for itself and for d in term ${term} (§5.2)`);
  },
  async 'one vote arrives three times, and the others refuse'() {
    const { term } = await candidacy();
    for (const peer of [b, b, b, c, d, e]) votes(peer, term, peer === b);
    forbid(await leads(), `leads term ${term} with two of five votes: its own and b's (§5.2)`);
  },
  async 'votes arrive one election late'() {
    const first = await candidacy();
    votes(b, first.term);
    const { term } = await candidacy();
    votes(c, term);
    votes(d, first.term);
    votes(e, first.term);
    forbid(await leads(), `leads term ${term} with two of its five votes: its own and c's (§5.2)`);
  },
  async 'a leader hears of a later term in a reply'() {
    const term = (await elect()) + 1;
    votes(b, term - 1);
    tell(b, { type: 'AppendEntriesReply', term, success: false, index: 1 });
    await sleep(20);
    votes(d, term - 1);
    votes(e, term - 1);
    forbid(await leads(), `still acts as a leader after b told it of term ${term} (§5.1)`);
  },
  async 'a leader sends heartbeats'() {
    clear(c);
    for (let beat = 0; beat < 8; beat++) {
      await Promise.all([appends(b, 1, [0, 0]), sleep(50)]);
    }
    const request = await next(c, 'RequestVote', 0);
    forbid(request, 'started an election, although it got a heartbeat every 50 ms (§5.2)');
  },
  async 'a leader of an earlier term sends heartbeats'() {
    await appends(c, 2, [0, 0]);
    for (let beat = 0; beat < 8; beat++) {
      const [index] = await Promise.all([appends(b, 1, [0, 0]), sleep(50)]);
      forbid(index !== null, 'accepted AppendEntries of term 1 when it knew of term 2 (§5.1)');
    }
    need(await next(c, 'RequestVote', 0), 'start an election when the leader of its term was gone');
  },
});
