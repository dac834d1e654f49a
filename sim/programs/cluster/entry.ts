/** Turns the programs of a scenario into a catalogue entry, so that they run like any protocol. */
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { z, type ZodType } from 'zod';
import { BundleError, type Executable } from '../machine/index.ts';
import { compileProgram, layoutOf, resultCache, type CompiledProgram } from '../node/index.ts';
import type { Invariant } from '../../engine/index.ts';
import { CLIENT, hostNames, isCommand, isFilePath, PROGRAMS } from '../../scenario/index.ts';
import type { ComposeConfig, ProgramConfig, ProgramsConfig } from '../../scenario/index.ts';
import { isServer, isWrittenServer, schemaPathOf, setupProgram } from '../../scenario/index.ts';
import { supervisorOf, type ProtocolEntry, type SetupProgram } from '../../scenario/index.ts';
import { usualKindsOf } from '../../scenario/index.ts';
import type { RuleModules } from '../../rules/index.ts';
import type { Resolved } from '../compose/index.ts';
import { operationsEnd, stopsInTime } from './checks/hangs.ts';
import { always, eventually, sometimes, type TimedRules } from './checks/rules.ts';
import { withCoverage } from './coverage.ts';
import { withDescribe, type Describe } from './describe.ts';
import { collectObstacles } from './not-simulated.ts';
import { nothingRefused } from './refused-calls.ts';
import { comesBack, serversComeBack } from './checks/comes-back.ts';
import { noUncaughtError, noMisuse } from './checks/built-in.ts';
import type { Finally } from './phases/call-finally.ts';
import { FinalCheck } from './phases/final-check.ts';
import { hostsFor, hostsOf } from './network/hosts.ts';
import { programsKind } from './kind.ts';
import { pathWithArguments } from './path-with-arguments.ts';
import { ownExecutable } from './runtimes.ts';
import { rememberSecretsOf } from './secrets.ts';
import { asClient, clientFilesOf } from './phases/clients.ts';
import { lateServersAmong, phasesOf } from './phases/index.ts';
import { roleOf } from './phases/state.ts';
import { choicesOf } from './phases/vary.ts';
import type { ServiceCheck } from '../../scenario/index.ts';
import { defaultServiceIds, otherServiceChecks, serviceChecks } from './checks/service/checks.ts';
import { dataChecks } from './checks/service/data.ts';
import { meetsKernel } from './phases/processes.ts';
import { allOwnHave, programsProtocol, type NodeSpec } from './protocol.ts';
import { noCrash } from './servers/exits.ts';
import { serverSpecs, type LoadModule } from './servers/prepare.ts';
import { noUnhandledException } from './checks/exceptions.ts';
import { raftInvariants } from './checks/raft.ts';
import { namingHalfOpen } from './checks/stuck.ts';
import { writesAreValid } from './checks/refusals.ts';
import { reportsAreRead } from './checks/unread-reports.ts';
import { choosePostgres, missingPeer, optionsMessage } from '../stand-ins/host.ts';
import { standIns } from '../stand-ins/index.ts';

export interface Cluster {
  readonly programs: ProgramsConfig;
  /** The Compose file that supplies variables, commands and options for its services. */
  readonly compose?: ComposeConfig | undefined;
  /** The folder that the paths of programs are relative to. */
  readonly folder: string;
  readonly always: TimedRules;
  readonly eventually: TimedRules;
  readonly sometimes?: TimedRules;
  readonly ruleModules?: RuleModules;
  readonly describe?: Describe | undefined;
  /** Checks the operations that programs record as clients. */
  readonly histories: Invariant;
  /** The ids of the invariants that the scenario names. */
  readonly named?: readonly string[];
  readonly checks?: readonly ServiceCheck[] | undefined;
  /** A file or a command that runs once, before all runs. */
  readonly setup?: string | undefined;
  /** The module that the clients run. */
  readonly client?: string | undefined;
  readonly finally?: Finally | undefined;
  /** Whether faults wait until the programs are ready. */
  readonly hasPhases?: boolean;
  /** Builds the nodes from one spec for each program, in place of `count`. */
  readonly arrange?: (specs: readonly NodeSpec[]) => NodeSpec[];
}

interface Runnable {
  readonly file: string;
  readonly args: readonly string[];
  /** What runs behind a stand-in that has several engines. */
  readonly engine?: string | undefined;
}

/** Resolves a program to a user's file, or to a stand-in with its options as the first argument. */
function runnable(
  config: ProgramConfig,
  { folder, programs, client }: Cluster,
  host: string,
): Runnable {
  const { run, args, options } = config;
  if (run === CLIENT && client !== undefined) return { file: resolve(folder, client), args };
  // The setup is one string, and has no `args`.
  const mistake = host === 'setup' ? null : pathWithArguments(run, folder);
  if (mistake !== null) throw new BundleError(`${host}: ${mistake}`);
  if (isFilePath(run) || isCommand(run)) return { file: resolve(folder, run), args };
  const schema = (standIns as Readonly<Record<string, ZodType>>)[run];
  if (schema === undefined) {
    const known = Object.keys(standIns).join(', ');
    throw new BundleError(
      `there is no stand-in "${run}": use one of ${known}, or a path that starts with ./`,
    );
  }
  if (config.runtime !== undefined)
    throw new BundleError(`${host}: a stand-in has no runtime; remove that key`);
  const checked = schema.safeParse(options);
  if (!checked.success) throw new BundleError(optionsMessage(run, schema, options));
  if (run !== 'postgres' && options['bin'] !== undefined)
    throw new BundleError(`options of ${run}: bin needs engine: 'server'`);
  const missing = run === 'postgres' ? null : missingPeer(run);
  if (missing !== null) throw new BundleError(missing);
  const { program, settings, engine } =
    run === 'postgres'
      ? choosePostgres(host, programs)
      : { program: run, settings: checked.data, engine: undefined };
  const ending = import.meta.url.endsWith('.ts') ? 'ts' : 'js';
  const file = fileURLToPath(new URL(`../stand-ins/${program}/main.${ending}`, import.meta.url));
  return { file, args: [JSON.stringify(settings), ...args], engine };
}

/** The parsers for commands and Compose files are loaded only if there are any. */
async function resolved(cluster: Cluster, setup: SetupProgram | undefined): Promise<Resolved> {
  const { compose, folder } = cluster;
  const programs = { ...cluster.programs, ...(setup && { [setup.name]: setup.config }) };
  await rememberSecretsOf(programs, folder);
  const isPlain = Object.values(programs).every(
    (one) => !isCommand(one.run) && !one.cwd && schemaPathOf(one) === null,
  );
  if (isPlain && !compose)
    return { programs, steps: new Map(), containers: new Set(), mounts: new Map(), notes: [] };
  const { ComposeError, resolvePrograms } = await import('../compose/index.ts');
  try {
    return resolvePrograms(programs, compose, folder, setup);
  } catch (error) {
    throw error instanceof ComposeError ? new BundleError(error.message) : error;
  }
}

const services = new Map<string, Promise<CompiledProgram>>();

/**
 * Each stand-in is loaded once per process, because it never changes and may take seconds to load.
 */
function compileStandIn(file: string): Promise<CompiledProgram> {
  const ready =
    services.get(file) ??
    compileProgram(file).then((made): CompiledProgram => ({ ...made, isStandIn: true }));
  services.set(file, ready);
  return ready;
}

/** Stand-ins restart by default, because their exit (on a full disk, say) is not the user's bug. */
function restartOf(config: ProgramConfig): number | null {
  const { run } = config;
  const { after } = supervisorOf(config);
  if (after !== undefined) return after / 1000;
  return isFilePath(run) || isCommand(run) || run === CLIENT ? null : 1000;
}

/** Whatever a run reports is checked. The source only tells whether silence is worth a mention. */
function onDemandUnless(isExpected: boolean, checks: readonly Invariant[]): readonly Invariant[] {
  return isExpected ? checks : checks.map((one) => ({ ...one, isOnDemand: true }));
}

/**
 * Compiles every program, and lets `adjust` change its nodes. Throws a `BundleError` if one is
 * invalid.
 */
export async function programsEntry(
  cluster: Cluster,
  load?: LoadModule,
  adjust?: (spec: NodeSpec) => NodeSpec,
): Promise<ProtocolEntry> {
  const { folder, checks = [] } = cluster;
  const hasClient = cluster.client !== undefined;
  const setup =
    cluster.setup === undefined ? undefined : setupProgram(cluster.programs, cluster.setup);
  const { programs: all, steps, containers, mounts, stopSignals } = await resolved(cluster, setup);
  const { [setup?.name ?? '']: _, ...programs } = all;
  const names = Object.keys(programs);
  const specs: NodeSpec[] = [];
  const [engines, executables] = [new Set<string>(), new Set<string>()];
  // Sequential, because all programs evaluate their shared files in the same realm.
  for (const [program, config] of Object.entries(all)) {
    const ids = hostNames({ [program]: config });
    const visible = program === setup?.name ? all : programs;
    const hosts = { ...hostsFor(program, visible, containers.has(program)), executables };
    if (isWrittenServer(config) && config.start === undefined && mounts.has(program))
      throw new BundleError(`${program}: under_test does not use its Compose command; add start`);
    if (isServer(config)) {
      const made = await serverSpecs(program, config, { folder, programs, hosts, load });
      engines.add(made[0]?.role?.server?.title ?? program);
      specs.push(...made.map((spec) => ({ ...spec, ...choicesOf(config) })));
      continue;
    }
    if (config.under_test)
      throw new BundleError(
        `${program}: under_test needs a real server or an executable; remove it, or name the ` +
          'executable in run and its arguments in start',
      );
    const { file, args, engine } = runnable(config, { ...cluster, programs }, ids[0] ?? program);
    const command = steps.get(program);
    if (engine !== undefined) engines.add(engine);
    const versions: Executable[] = [];
    const mounted = mounts.get(program) ?? [];
    for (const version of [file, ...config.next.map((one) => resolve(folder, one))]) {
      // A later version replaces the command's last file.
      const own = command?.map((step) =>
        version !== file && step === command.at(-1) ? { ...step, file: version } : step,
      );
      const name = version === file ? config.run : version;
      const given = { program, config, file: version, name, steps: own, mounts: mounted };
      if (config.run === CLIENT) versions.push(asClient(await compileProgram(version)));
      else if (isFilePath(config.run) || isCommand(config.run))
        versions.push(await ownExecutable(given));
      else versions.push(await compileStandIn(version));
    }
    const restartMs = restartOf(config);
    const layout = versions[0]?.mountsItself
      ? []
      : layoutOf(mounted, versions[0]?.folders[0] ?? '');
    for (const id of ids) {
      const spec = {
        id,
        program,
        versions,
        restartMs,
        env: config.env,
        ...choicesOf(config),
        args,
        hosts,
        ...(layout.length > 0 && { layout }),
        stopSignal: stopSignals?.get(program),
        ...((hasClient || checks.length > 0) && versions[0]?.isOpaque && { watchesHttp: true }),
      };
      specs.push(cluster.hasPhases === true ? { ...spec, role: roleOf(config) } : spec);
    }
  }
  if (adjust !== undefined) specs.push(...specs.splice(0).map(adjust));
  for (const { id, versions } of specs) if (versions[0]?.isOpaque) executables.add(id);
  const obstacles = collectObstacles(specs);
  const cache = resultCache(
    [all, [...containers], cluster.hasPhases, specs.map(({ args, layout }) => [args, layout])],
    specs.flatMap(({ versions }) => versions),
  );
  const setupSpec = setup && specs.pop();
  if (cluster.arrange !== undefined) {
    const arranged = cluster.arrange(specs.splice(0));
    const hosts = hostsOf(arranged.map(({ id }) => id));
    specs.push(...arranged.map((spec) => ({ ...spec, hosts })));
  }
  const testsServers = specs.some(({ role }) => role?.server?.isUnderTest);
  // A search gives these long absences and disks that hang. `arrange` comes with its own faults.
  const testsExecutable =
    cluster.arrange === undefined &&
    specs.some((spec) => meetsKernel(spec) && programs[spec.program]?.runtime === undefined);
  const code = specs.flatMap(({ versions }) => versions);
  const maySendDatagrams = specs.some(meetsKernel) || code.some(({ importsUdp }) => importsUdp);
  const protocol = {
    ...withDescribe(withCoverage(programsProtocol(specs), specs), cluster.describe),
    ...(testsExecutable && { testsExecutable }),
    usualFaults: usualKindsOf(maySendDatagrams),
  };
  const expectsOperations = code.some(({ isClient }) => isClient);
  const expectsRaft = code.some(({ mayBeRaft }) => mayBeRaft);
  const last = cluster.finally && new FinalCheck(cluster.finally, programs);
  const { ruleModules: modules = {} } = cluster;
  const rules = [
    ...always(cluster.always, names, modules.always),
    ...eventually(cluster.eventually, names, modules.eventually).map((rule) =>
      namingHalfOpen(rule),
    ),
    ...sometimes(cluster.sometimes ?? {}, names, modules.sometimes),
  ];
  const raft = raftInvariants({
    isNamed: cluster.named?.some((id) => id.startsWith('raft/')) === true,
    hasOtherChecks: rules.length > 0 || last !== undefined || !expectsRaft,
  });
  const start: Pick<ProtocolEntry, 'configure' | 'awaitReady' | 'lateServers'> =
    cluster.hasPhases === true
      ? phasesOf(specs, setupSpec, cache)
      : cluster.arrange === undefined
        ? { lateServers: lateServersAmong(specs, cache) }
        : {};
  const kind = programsKind(
    [...engines],
    cache,
    start.lateServers,
    specs.some(meetsKernel),
    specs.some(({ role }) => role?.server !== undefined),
    testsServers,
  );
  return {
    name: PROGRAMS,
    description: 'ordinary programs, each on its own machine',
    nodeKind: { ...kind, maySendDatagrams, isCheckedByReplay: !allOwnHave(specs, 'checksItself') },
    create: () => protocol,
    optionsSchema: z.strictObject({}),
    options: () => ({}),
    consistency: 'nothing',
    obstacles,
    hosts: specs.map(({ id }) => id),
    ...start,
    ...(last && { settle: () => last.settle(), finalCheck: last }),
    invariants: [
      nothingRefused,
      ...rules,
      ...onDemandUnless(expectsRaft, raft.invariants),
      ...serviceChecks(checks),
      ...dataChecks(clientFilesOf(cluster, specs)),
      noUncaughtError,
      noMisuse,
      ...(testsServers ? [noCrash, serversComeBack] : [comesBack]),
      stopsInTime,
      ...onDemandUnless(expectsOperations, [cluster.histories, namingHalfOpen(operationsEnd)]),
      reportsAreRead,
      writesAreValid,
      noUnhandledException,
      ...(last ? [last.invariant] : []),
    ],
    unpromised: [...raft.unpromised, ...(hasClient ? otherServiceChecks(checks) : [])],
    observedChecks: (wanted) => ({ further: defaultServiceIds(wanted) }),
    mutants: [],
  };
}
