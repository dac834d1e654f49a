// Preloaded by process.ts: Node knows what a process has used only from inside it.
process.on('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  const usage = ` ${(userCPUTime + systemCPUTime) / 1000} ${maxRSS / 1000}`;
  process.getBuiltinModule('node:fs').writeSync(3, usage);
});
