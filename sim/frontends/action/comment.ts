/** Posts one comment on the pull request through GitHub's REST API. Later runs update it. */
import { readFileSync } from 'node:fs';

interface Comment {
  readonly id: number;
  readonly body?: string;
  readonly user: { readonly type: string } | null;
}

const PAGE = 100;
const { GITHUB_API_URL, GITHUB_REPOSITORY, GITHUB_EVENT_PATH, INPUT_TOKEN } = process.env;

/** Only a failure creates a comment; a later success updates it. */
export async function comment(name: string, report: string, isFailure: boolean): Promise<void> {
  if (!INPUT_TOKEN || !GITHUB_API_URL || !GITHUB_EVENT_PATH) return;
  const event = readFileSync(GITHUB_EVENT_PATH, 'utf8');
  const { pull_request: pull } = JSON.parse(event) as { pull_request?: { number: number } };
  if (pull === undefined) return;
  const mark = `<!-- schism: ${name} -->`;
  const body = `${mark}\n${report}`;
  const earlier = await findComment(pull.number, mark);
  if (earlier !== undefined) await request('PATCH', `comments/${earlier.id}`, body);
  else if (isFailure) await request('POST', `${pull.number}/comments`, body);
}

async function findComment(pull: number, mark: string): Promise<Comment | undefined> {
  for (let page = 1; ; page++) {
    const all = (await request(
      'GET',
      `${pull}/comments?per_page=${PAGE}&page=${page}`,
    )) as Comment[];
    const own = all.find(({ body = '', user }) => user?.type === 'Bot' && body.startsWith(mark));
    if (own !== undefined || all.length < PAGE) return own;
  }
}

async function request(method: string, path: string, body?: string): Promise<unknown> {
  const answer = await fetch(`${GITHUB_API_URL}/repos/${GITHUB_REPOSITORY}/issues/${path}`, {
    method,
    headers: {
      authorization: `Bearer ${INPUT_TOKEN}`,
      accept: 'application/vnd.github+json',
      'content-type': 'application/json',
    },
    body: body === undefined ? null : JSON.stringify({ body }),
    signal: AbortSignal.timeout(30_000),
  });
  if (answer.ok) return answer.json();
  const hint = answer.status === 403 ? '; the job needs the permission pull-requests: write' : '';
  throw new Error(`status ${answer.status}${hint}`);
}
