/** The leader election of Raft over UDP. */
import { createSocket } from 'node:dgram';
import { hostname } from 'node:os';
import { observe } from 'schism/observe';
import { between, load, save } from '../kit.ts';
import { fixed } from '../switch.ts';

interface Message {
  type: 'request' | 'vote' | 'heartbeat';
  term: number;
  from: string;
}

const me = hostname();
const peers = ['node-1', 'node-2', 'node-3'].filter((name) => name !== me);
const socket = createSocket('udp4').bind(7000);
let { term, votedFor } = load('state.json', { term: 0, votedFor: '' });
let role = 'follower';
let timer: NodeJS.Timeout | undefined;
/** The terms in which this node has led, as an audit log. */
const led = load<number[]>('led.json', []);
observe({ led });

const persist = () => save('state.json', { term, votedFor: fixed() ? votedFor : '' });
const send = (type: Message['type'], to: string) =>
  socket.send(JSON.stringify({ type, term, from: me }), 7000, to, () => {});

function resetTimer() {
  clearTimeout(timer);
  timer = setTimeout(campaign, between(500, 1000));
}

function campaign() {
  resetTimer();
  if (role === 'leader') return;
  [term, votedFor, role] = [term + 1, me, 'candidate'];
  persist();
  broadcast();
}

function broadcast() {
  if (role === 'follower') return;
  for (const peer of peers) send(role === 'leader' ? 'heartbeat' : 'request', peer);
}

socket.on('message', (bytes) => {
  const message = JSON.parse(bytes.toString()) as Message;
  if (message.term < term) return;
  if (message.term > term) {
    [term, votedFor, role] = [message.term, '', 'follower'];
    persist();
  }
  if (message.type === 'heartbeat') {
    role = 'follower';
    resetTimer();
  } else if (message.type === 'request' && ['', message.from].includes(votedFor)) {
    votedFor = message.from;
    persist();
    resetTimer();
    send('vote', message.from);
  } else if (message.type === 'vote' && role === 'candidate') {
    role = 'leader';
    led.push(term);
    save('led.json', led);
    observe({ led });
    broadcast();
  }
});
setInterval(broadcast, 200);
resetTimer();
