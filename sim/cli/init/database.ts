/** The example of `init --database`: a small database, its adapter and its scenario. */

export const DATABASE_SCENARIO = 'database/cluster.yaml';

const scenario = `name: the database keeps its registers linearizable
programs:
  db:
    # Your server: a name on the PATH, or a path such as ./bin/server.
    run: node
    count: 3
    start:
      # There are also {{address}}, {{index}} and '{{#peers}}--join={{host}}{{/peers}}'.
      args: [server.mjs, '{{host}}', '{{first_host}}']
      # Each host has its own disk. A final slash makes a folder.
      files: { /data/db/: '' }
      ready: [{ port: 8080 }]
# The other kinds are set, counter, log and list-append.
workload: { kind: register, adapter: ./adapter.ts }
# Remove error-reply if your server does not speak HTTP.
faults: [partition, kill, crash, pause, break, delay, clock, error-reply]
duration: 10s
recovery_time: 30s
strict: true
`;

const adapter = `import type { RegisterAdapter } from 'schism';

// Schism calls this for each client, and again after an unknown outcome.
const connect: RegisterAdapter = (host) => {
  async function call<Result>(path: string): Promise<Result> {
    const response = await fetch(\`http://\${host}:8080/\${path}\`, { method: 'POST' });
    // An error means that the outcome is unknown. Never repeat a write.
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as Result;
  }

  return {
    read: ({ key }) => call<number | null>(\`read/\${key}\`),
    write: ({ key, value }) => call(\`write/\${key}/\${value}\`),
    cas: ({ key, from, to }) => call<boolean>(\`cas/\${key}/\${from}/\${to}\`),
  };
};

export default connect;
`;

const server = `// A placeholder: one host has the data, and the others forward to it.
import * as fs from 'node:fs';
import { createServer, request as forward } from 'node:http';

const [host, primary] = process.argv.slice(2);
const FILE = '/data/db/values';
const values = fs.existsSync(FILE) ? JSON.parse(fs.readFileSync(FILE, 'utf8')) : {};
const folder = fs.openSync('/data/db', 'r');
// An earlier process may have been killed between its rename and its sync.
fs.fsyncSync(folder);

function write(key, value) {
  values[key] = value;
  fs.writeFileSync(\`\${FILE}.new\`, JSON.stringify(values), { flush: true });
  fs.renameSync(\`\${FILE}.new\`, FILE);
  fs.fsyncSync(folder);
  return true;
}

const operations = {
  read: (key) => values[key] ?? null,
  write,
  cas: (key, from, to) => values[key] === from && write(key, to),
};

createServer(({ url, method }, response) => {
  if (host === primary) {
    const [, name, ...numbers] = url.split('/');
    response.end(JSON.stringify(operations[name](...numbers.map(Number))));
    return;
  }
  forward(\`http://\${primary}:8080\${url}\`, { method }, (answer) => answer.pipe(response))
    .on('error', () => response.destroy())
    .end();
}).listen(8080);
`;

export const databaseExample: Readonly<Record<string, string>> = {
  [DATABASE_SCENARIO]: scenario,
  'database/adapter.ts': adapter,
  'database/server.mjs': server,
};
