/** What real runtimes print about an exception in a thread fails for a defect, and else warns. */
import { execSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { verdictIn } from '../pipeline/evidence/verdict-of.ts';
import { isSkipped, missingC } from './languages/nodes.ts';

const folder = temporaryFolder();

const programs = [
  {
    tool: 'python3',
    file: 'app.py',
    app: { run: './app.py' },
    shown: [
      /^EOFError: .*app.py", line 6$/,
      /^FileNotFoundError: .*line 5$/,
      /^ValueError: .*line 9$/,
    ],
    text: `#!/usr/bin/env python3
import asyncio, threading, traceback
try: 1 / 0
except Exception: traceback.print_exc()
threading.Thread(target=lambda: open("/term")).start()
async def task(): raise EOFError("no more")
async def main():
    await asyncio.sleep(0.5)
    asyncio.get_running_loop().call_soon(lambda: int("x"))
    asyncio.create_task(task())
    await asyncio.sleep(60)
asyncio.run(main())`,
  },
  {
    tool: 'ruby',
    file: 'app.rb',
    app: { run: './app.rb' },
    defect: /key not found: :term \(KeyError\)/,
    text: `#!/usr/bin/env ruby
      begin; 1 / 0; rescue => error; warn error.full_message; end
      Thread.new { {}.fetch(:term) }
      sleep 60`,
  },
  {
    tool: 'javac',
    file: 'App.java',
    build: `javac App.java &&
      printf '#!/bin/sh\\nexec java -cp "$(dirname "$0")" App' >in-java && chmod +x in-java`,
    app: { run: './in-java' },
    shown: [/^java.lang.NumberFormatException: .*App.java:4\)$/],
    text: `public class App {
      public static void main(String[] args) throws Exception {
        new Exception("handled").printStackTrace();
        new Thread(() -> Integer.parseInt("x")).start();
        Thread.sleep(60000);
      }
    }`,
  },
  {
    tool: 'rustc',
    file: 'app.rs',
    build: 'rustc app.rs -o in-rust',
    app: { run: './in-rust' },
    shown: [/no term.*app.rs:/],
    text: `fn main() {
      std::thread::spawn(|| panic!("no term"));
      std::thread::sleep(std::time::Duration::from_secs(60));
    }`,
  },
  {
    tool: 'go',
    file: 'app.go',
    build: 'CGO_ENABLED=0 go build -o in-go app.go',
    app: { run: './in-go' },
    shown: [/^no term, at .*app.go:4$/],
    text: `package main
      import ("net/http"; "time")
      func main() {
        http.HandleFunc("/", func(http.ResponseWriter, *http.Request) { panic("no term") })
        go http.ListenAndServe(":8000", nil)
        time.Sleep(100 * time.Millisecond)
        http.Get("http://app:8000/")
        time.Sleep(time.Minute)
      }`,
  },
  {
    tool: 'go',
    file: 'recovering.go',
    build: 'CGO_ENABLED=0 go build -o recovering recovering.go',
    app: { run: './recovering' },
    defect: /runtime error: index out of range/,
    text: `package main
      import ("log"; "os"; "time")
      func main() {
        go func() {
          defer func() { log.Println("recovered:", recover()) }()
          log.Println(os.Args[7])
        }()
        time.Sleep(time.Minute)
      }`,
  },
  {
    tool: 'node',
    file: 'app.mjs',
    app: { run: './app.mjs', runtime: 'node' },
    shown: [/^Error: no term, at .*app.mjs:2:/],
    text: `process.on('uncaughtException', (error) => console.error('Uncaught exception:', error));
      setTimeout(() => { throw new Error('no term'); }, 10);
      setTimeout(() => console.error(new Error('handled')), 100);
      setTimeout(() => {}, 60000);`,
  },
];

for (const { tool, file, build, app, shown = [], defect, text } of programs) {
  const hasTool = spawnSync(`command -v ${tool}`, { shell: true }).status === 0;
  const skips = isSkipped(file, missingC ?? (hasTool ? null : `install ${tool}`));
  test.skipIf(skips)(`the exceptions of ${file} are shown`, { timeout: 300_000 }, async () => {
    writeFileSync(join(folder, file), text, { mode: 0o755 });
    if (build !== undefined) execSync(build, { cwd: folder });
    const verdict = await verdictIn(folder, { programs: { app }, faults: {}, duration: '3s' });
    const exceptions = (verdict.warnings ?? []).flatMap(({ data }) => data['exception'] ?? []);
    expect(exceptions, JSON.stringify(verdict)).toEqual(
      shown.map((one) => expect.stringMatching(one)),
    );
    expect(verdict.outcome).toBe(defect === undefined ? 'passed' : 'failed');
    expect(verdict.failures[0]?.message ?? '').toMatch(defect ?? /^$/);
  });
}
