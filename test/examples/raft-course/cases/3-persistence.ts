// Given: the cases of stage 3. Your server crashes at 100 ms and at 1 s, and restarts at once.
import { b, c, d, forbid, need, next, play, sleep } from './peers.ts';
import { appends, asksVote, candidacy, crashAt, elect, endsWith, entries } from './steps.ts';
import { follow, leave, performs, startsWith } from './steps.ts';

const ACKNOWLEDGED = 'it acknowledged that entry before it crashed (Figure 2)';

/** Keeps the server a follower, so that nothing else makes it save its state. */
async function heartbeatsUntil(ms: number): Promise<void> {
  while (performance.now() < ms) await Promise.all([appends(b, 1, [0, 0]), sleep(100)]);
}

await play({
  async 'it crashes after a vote'() {
    need(await asksVote(b, 1), 'vote for b, the first candidate of term 1');
    await crashAt(100);
    forbid(await asksVote(c, 1), 'voted for b, crashed, and voted for c in term 1 (Figure 2)');
  },
  async 'it crashes after a vote in a term that it knew'() {
    await startsWith(1);
    await asksVote(d, 2);
    // A server may ignore candidates while it has a leader.
    if (!(await asksVote(b, 2, [1, 1]))) return;
    await crashAt(100);
    const isGranted = await asksVote(c, 2, [1, 1]);
    forbid(isGranted, 'voted for b, crashed, and voted for c in term 2 (Figure 2)');
  },
  async 'it crashes after it has followed a new leader'() {
    need(await appends(c, 2, [0, 0]), 'accept the heartbeat of the leader of term 2');
    await crashAt(100);
    const index = await appends(b, 1, [0, 0], entries(1, 1));
    forbid(index !== null, 'followed term 2, crashed, and accepted an entry of term 1 (Figure 2)');
  },
  async 'it crashes after it has acknowledged entries'() {
    await startsWith(1);
    need(await appends(b, 1, [1, 1], entries(1, 2, 3)), 'accept entries after a matching one');
    await crashAt(100);
    await endsWith([3, 1], ACKNOWLEDGED);
  },
  async 'it crashes after it has replaced an entry'() {
    await startsWith(2);
    await appends(c, 2, [2, 2]);
    need(await appends(c, 2, [1, 1], entries(2, 2)), 'accept an entry after a matching one');
    await crashAt(100);
    await endsWith([2, 2], ACKNOWLEDGED);
  },
  async 'it crashes as a candidate'() {
    await crashAt(100);
    await heartbeatsUntil(600);
    let { term } = await candidacy();
    await crashAt(1000);
    for (let more; (more = await next(c, 'RequestVote', 0));) term = more.term;
    const isGranted = await asksVote(d, term);
    forbid(isGranted, `voted for itself, crashed, and voted for d in term ${term} (Figure 2)`);
  },
  async 'it crashes as a leader'() {
    await crashAt(100);
    const term = await elect();
    const log = follow(c);
    follow(d);
    await performs('add', 1);
    await crashAt(1000);
    leave(c, d);
    await endsWith([log.size, term], 'it counted its own copy of that entry (Figure 2)');
  },
});
