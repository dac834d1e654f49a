/** Builds the Raft of test/outside/go-raft with a change. */
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface Change {
  readonly edits?: readonly (readonly [file: string, before: string, after: string])[];
  readonly flags?: readonly string[];
}

const [REPORT, VOTE] = ['defer r.report()', 'case "request_vote":'];

/** None of these fixes a mistake or makes one. */
export const goChanges = {
  logging: { edits: [['main.go', REPORT, `${REPORT}\nlog.Println("got", string(message.Body))`]] },
  timeouts: {
    edits: [
      ['raft.go', '= 300 *', '= 370 *'],
      ['raft.go', '= 100 *', '= 80 *'],
    ],
  },
  message: {
    edits: [
      ['main.go', VOTE, `case "seen":\n${VOTE}\nr.send(message.Src, Fields{"type": "seen"})`],
    ],
  },
  debug: { flags: ['-gcflags=-N -l'] },
} as const satisfies Record<string, Change>;

const ASK =
  'r.send(peer, RequestVote{"request_vote", r.term, r.lastIndex(), r.log[r.lastIndex()].Term})';

/** After these, a saved run differs from its first election on. */
export const goTimerChanges: Record<string, Change> = {
  heartbeat: {
    edits: [
      ['raft.go', '= 100 *', '= 90 *'],
      ['raft.go', '= 25 *', '= 10 *'],
    ],
  },
  election: { edits: [['raft.go', '= 300 *', '= 260 *']] },
  retries: {
    edits: [
      [
        'raft.go',
        ASK,
        `${ASK}
        peer, term := peer, r.term
        time.AfterFunc(40*time.Millisecond, func() {
          r.mu.Lock()
          defer r.mu.Unlock()
          if r.role == "candidate" && r.term == term { ${ASK} }
        })`,
      ],
    ],
  },
};

export function buildGoRaft(executable: string, { edits = [], flags = [] }: Change): void {
  const cwd = `${executable}-source`;
  cpSync(join(import.meta.dirname, '../outside/go-raft'), cwd, { recursive: true });
  for (const [file, before, after] of edits) {
    const text = readFileSync(join(cwd, file), 'utf8');
    if (!text.includes(before)) throw new Error(`${file} lacks ${before}`);
    writeFileSync(join(cwd, file), text.replace(before, after));
  }
  const env = { ...process.env, CGO_ENABLED: '0', GOTOOLCHAIN: 'local' };
  execFileSync('go', ['build', '-trimpath', '-buildvcs=false', ...flags, '-o', executable], {
    cwd,
    env,
  });
}
