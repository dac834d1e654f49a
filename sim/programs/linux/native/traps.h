// Traps: int3 in place of the first byte of an instruction that the driver has chosen (../interruptions).
//
// A thread passes a trap by a single step with the original byte, so every instruction runs at its own address.
// A trap is set only in some periods of virtual time, and in fewer the more it has been hit. Its draws depend on the
// time and on no other trap, so they stay when a shrink removes traps or requests.

enum { MOST_TRAPS = 2048, INT3 = 0xcc, PAGE = 4096 };
enum { PERIOD_BITS = 26, MOMENT_BITS = 22, ACTIVE_ODDS = 4, HITS_PER_ODDS = 4, HITS_PER_PERIOD = 12, PAUSE_ODDS = 3 };

// In ascending order. The driver sets the first eight fields.
static struct trap {
  long address, first_byte, site, seed, is_always;
  long base, offset, size; // The memory that the instruction updates without a lock, if size > 0.
  long moment;
  int hits, hits_in_period, hits_in_moment, is_set;
} traps[MOST_TRAPS], *passing;
static struct pause { struct trap *trap; long value, *read_from; } pauses[MOST_THREADS];
static long trap_count, trap_period, code_from, code_to;

static unsigned draw(unsigned long seed, unsigned long key) {
  seed = (seed << 32 ^ key) * 0x9e3779b97f4a7c15;
  seed = (seed ^ seed >> 32) * 0xbf58476d1ce4e5b9;
  return (seed ^ seed >> 29) * 0x94d049bb133111eb >> 32;
}

static void set_trap(struct trap *trap, int is_set) {
  char byte = is_set ? INT3 : trap->first_byte;
  if (trap->is_set != is_set) copy((void *)trap->address, &byte, 1);
  trap->is_set = is_set;
}

static void adopt_traps(long count) {
  if (count == 0) return;
  long from = traps[0].address & -PAGE;
  if (REAL(mprotect, from, traps[count - 1].address + 1 - from, PROT_READ | PROT_WRITE | PROT_EXEC) == 0)
    trap_count = count, trap_period = -1;
}

static void choose_traps(void) {
  if (trap_period == now >> PERIOD_BITS) return;
  trap_period = now >> PERIOD_BITS;
  for (struct trap *trap = traps; trap < traps + trap_count; trap++) {
    trap->hits_in_period = 0;
    set_trap(trap, trap->is_always || draw(trap->seed, trap_period) < -1u / (ACTIVE_ODDS + trap->hits / HITS_PER_ODDS));
  }
}

// Returns whether the program is about to change the protection of its code. Then it gets all its bytes back.
static int gives_up_traps(long address, long length) {
  if (address >= code_to || address + length <= code_from) return 0;
  while (trap_count > 0) set_trap(traps + --trap_count, 0);
  code_to = 0;
  return 1;
}

static struct trap *trap_at(long address) {
  for (long low = 0, high = trap_count; low < high;) {
    long middle = (low + high) / 2;
    if (traps[middle].address == address) return traps + middle;
    if (traps[middle].address < address) low = middle + 1;
    else high = middle;
  }
  return 0;
}

static void begin_passing(struct trap *trap, greg_t *r) {
  if (trap->is_set && trap->hits_in_period < HITS_PER_PERIOD) passing = trap, r[REG_EFL] |= TRAP_FLAG;
  set_trap(trap, 0);
}

static void end_passing(greg_t *r) {
  set_trap(passing, 1);
  passing = 0, r[REG_EFL] &= ~TRAP_FLAG;
}

// Returns whether the driver is asked for a pause.
static int hit_trap(struct trap *trap, greg_t *r) {
  static const char bases[] = {REG_RAX, REG_RCX, REG_RDX, REG_RBX, REG_RSP, REG_RBP, REG_RSI, REG_RDI,
                               REG_R8,  REG_R9,  REG_R10, REG_R11, REG_R12, REG_R13, REG_R14, REG_R15};
  r[REG_RIP] = trap->address, r[REG_EFL] &= ~TRAP_FLAG;
  if (trap->moment != now >> MOMENT_BITS) trap->moment = now >> MOMENT_BITS, trap->hits_in_moment = 0;
  trap->hits++, trap->hits_in_period++;
  unsigned drawn = draw(trap->seed + ++trap->hits_in_moment, trap->moment);
  if (!trap->is_always && drawn % PAUSE_ODDS != 0) return begin_passing(trap, r), 0;
  struct pause *pause = pauses + (current - threads);
  pause->trap = trap;
  pause->read_from = (long *)(trap->offset + (trap->base < 0 ? 0 : r[(int)bases[trap->base]]));
  if (copy(&pause->value, pause->read_from, trap->size) != 0) pause->read_from = 0;
  report->values[0] = trap->site, report->values[1] = drawn;
  return 1;
}

// An update continues with the value that it has read before its pause, as it would beside a second processor.
static void end_pause(greg_t *r) {
  struct pause *pause = pauses + (current - threads);
  struct trap *trap = pause->trap;
  pause->trap = 0;
  if (!trap || trap_count == 0 || trap->address != r[REG_RIP]) return; // A signal handler may come first.
  if (pause->read_from) copy(pause->read_from, &pause->value, trap->size);
  begin_passing(trap, r);
}
