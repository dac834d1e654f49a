/** A report names its page, and mostly its trace. The other files differ in their endings. */
export function savedFiles(report: string) {
  const named =
    /replay "?(\S+)\.msgpack/.exec(report) ?? /Report +(.+)\.(?:html|md)$/m.exec(report);
  const stem = named?.[1]?.replace(/\.told$/, '') ?? '';
  return { stem, trace: `${stem}.msgpack`, scenario: `${stem}.yaml`, log: `${stem}.log.txt` };
}
