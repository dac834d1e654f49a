/** lin-kv by Raft, in memory. Followers forward requests to the leader. */
import { bug, call, node, serve, type Body } from './library.ts';

const log: { term: number; request?: Body }[] = [{ term: 0 }];
const store = new Map<unknown, unknown>();
const pending = new Map<object, (reply: Body) => void>();
let [term, committed, deadline] = [0, 0, 0];
let [votedFor, leader]: (string | null)[] = [null, null];
let progress: Record<string, { next: number; match: number }> = {};

const isMajority = (count: number) => 2 * count > node.all.length;
const postpone = () => (deadline = Date.now() + 500 + 500 * Math.random());

function seeTerm(other: number): void {
  if (other > term) [term, votedFor, leader] = [other, null, null];
}

function campaign(): void {
  seeTerm(term + 1);
  votedFor = node.id;
  postpone();
  const [own, voters] = [term, new Set<string>()];
  const count = (id: string) => {
    if (term !== own || leader !== null || !isMajority(voters.add(id).size)) return;
    leader = node.id;
    progress = Object.fromEntries(node.others.map((one) => [one, { next: log.length, match: 0 }]));
    log.push({ term });
  };
  const ask = { type: 'vote', term, length: log.length, lastTerm: log.at(-1)?.term };
  for (const id of node.others) {
    void call(id, ask).then((reply) => (seeTerm(reply['term']), reply['granted'] && count(id)));
  }
  count(node.id);
}

function replicate(): void {
  for (const [id, own] of Object.entries(progress)) {
    const [sent, after, entries] = [term, own.next - 1, log.slice(own.next)];
    const append = { type: 'append', term, after, afterTerm: log[after]?.term, entries, committed };
    void call(id, append).then((reply) => {
      seeTerm(reply['term']);
      if (term !== sent) return;
      if (reply['accepted']) own.match = Math.max(own.match, after + entries.length);
      own.next = reply['accepted'] ? own.match + 1 : Math.max(1, after >> 1);
      advance();
    });
  }
  advance();
}

function advance(): void {
  const holders = (index: number) => Object.values(progress).filter(({ match }) => match >= index);
  commit(log.findLastIndex((entry, i) => entry.term === term && isMajority(holders(i).length + 1)));
}

function commit(index: number): void {
  for (const entry of log.slice(committed + 1, Math.max(0, index + 1))) {
    committed++;
    const reply = entry.request && execute(entry.request);
    if (reply) pending.get(entry)?.(reply);
  }
}

function execute({ type, key, value, from, to }: Body): Body {
  if (type !== 'write' && !store.has(key)) return { type: 'error', code: 20 };
  if (type === 'read') return { type: 'read_ok', value: store.get(key) };
  if (type === 'cas' && store.get(key) !== from) return { type: 'error', code: 22 };
  store.set(key, type === 'cas' ? to : value);
  return { type: `${type}_ok` };
}

function submit(request: Body): Body | Promise<Body> {
  if (request['type'] === 'read' && bug === 'local-reads') return execute(request);
  if (leader === null) return { type: 'error', code: 11, text: 'no leader' };
  if (leader !== node.id) return call(leader ?? '', request);
  const entry = { term, request };
  log.push(entry);
  const reply = new Promise<Body>((resolve) => pending.set(entry, resolve));
  replicate();
  return reply;
}

serve({
  init() {
    postpone();
    setInterval(
      () => (leader === node.id ? replicate() : Date.now() > deadline && campaign()),
      100,
    );
  },
  vote(ask, src) {
    seeTerm(ask['term']);
    const lead = ask['lastTerm'] - (log.at(-1)?.term ?? 0) || ask['length'] - log.length;
    const granted = ask['term'] === term && (votedFor ?? src) === src && lead >= 0;
    if (granted) [votedFor] = [src, postpone()];
    return { term, granted };
  },
  append({ term: theirs, after, afterTerm, entries, committed: upTo }, src) {
    seeTerm(theirs);
    if (theirs < term) return { term, accepted: false };
    leader = src;
    postpone();
    if (log[after]?.term !== afterTerm) return { term, accepted: false };
    for (const [i, entry] of (entries as typeof log).entries()) {
      if (log[after + 1 + i]?.term !== entry.term) log.splice(after + 1 + i, Infinity, entry);
    }
    commit(Math.min(upTo, after + entries.length));
    return { term, accepted: true };
  },
  read: submit,
  write: submit,
  cas: submit,
});
