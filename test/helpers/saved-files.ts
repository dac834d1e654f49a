/** A report names only its page and its trace. The other files differ in their endings. */
export function savedFiles(report: string) {
  const stem = /replay "?(\S+?)(?:\.told)?\.msgpack/.exec(report)?.[1] ?? '';
  return { stem, trace: `${stem}.msgpack`, scenario: `${stem}.yaml`, log: `${stem}.log.txt` };
}
