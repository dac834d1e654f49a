// The calls that the driver has foreseen (../foresight.ts). Their reports wait for the next one that needs the driver.

enum { FREE_PRINT = 1, STDOUT = 2, STDERR = 4, IDLE_POLL = 8, EMPTY_READ = 16 };
enum { EAGAIN = 11, MOST_WAITING_BYTES = 16384 };

static struct foresight { long kinds, calls, until, call_time, drained_socket, idle_epoll; } foreseen;

// The vDSO's clocks, the selects and the traps count from the start of a turn.
static void begin_turn(void) {
  free_reads = has_write_failed = has_polled = 0;
  clock_reads_left = is_tested ? TESTED_READS_PER_TURN : CLOCK_READS_PER_TURN;
  select_budget = SELECT_NS_PER_TURN;
  choose_traps();
}

// Event loops poll without waiting before they wait. The driver names an epoll that has no event.
static int is_idle_poll(long what, const greg_t *r, long epoll) {
  return what == SYS_epoll_pwait && epoll >= 0 && (int)r[REG_RDI] == epoll && (int)r[REG_RDX] > 0 &&
         (int)r[REG_R10] == 0 && r[REG_R8] == 0;
}

static int kind_of(long what, const greg_t *r) {
  int descriptor = r[REG_RDI];
  if (what == SYS_write && r[REG_RDX] == report->lengths[0])
    return descriptor == 1 ? STDOUT : descriptor != 2 ? 0 : is_tested ? FREE_PRINT : STDERR;
  if (what == SYS_read && descriptor == (int)foreseen.drained_socket && r[REG_RSI] >= LOWEST_ADDRESS && r[REG_RDX] > 0)
    return EMPTY_READ;
  return is_idle_poll(what, r, foreseen.idle_epoll) ? IDLE_POLL : 0;
}

// Does what the driver's commands would do. Returns whether the call in the report was foreseen.
static int answers_alone(long what, greg_t *r) {
  int kind = kind_of(what, r) & foreseen.kinds;
  long end = kind == FREE_PRINT ? now : now + foreseen.call_time;
  if (!kind || foreseen.calls <= 0 || end >= foreseen.until) return 0;
  if (report->bytes + report->lengths[0] > reports + MOST_WAITING_BYTES) return 0;
  r[REG_RAX] = report->answer = kind == IDLE_POLL ? 0 : kind == EMPTY_READ ? -EAGAIN : r[REG_RDX];
  report->answered_at = end;
  begin_report(end_report(what));
  foreseen.calls--, now = end;
  if (kind != FREE_PRINT) begin_turn();
  return 1;
}
