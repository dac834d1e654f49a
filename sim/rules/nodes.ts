/** How a rule sees the nodes of a protocol or class. */
import { hasOverdueLease, protocolKey, type World, type WorldView } from '../engine/index.ts';
import { violationsIn, type KeyedMessage, type RuleResult } from './result.ts';
import type { AnyRule, Fields, RuleArgument, RuleTime, RuleView, UserRule } from './view.ts';

/** What a rule gets of a class's node, until the node's next observation. */
interface Shown {
  readonly observation: object;
  readonly fields: Fields;
}

export class NodesView implements RuleView {
  readonly aimsFaults = false;
  private readonly rule: UserRule;
  /** By node. An event changes at most one, and an object is faster to copy than to make. */
  private readonly shown = new Map<string, Shown>();

  constructor(rule: UserRule) {
    this.rule = rule;
  }

  update(world: WorldView): boolean {
    return this.rule.kind !== 'sometimes' || (world as Partial<World>).isBeyondBounds !== true;
  }

  argument(world: WorldView): Fields[] {
    const { correctNodes, protocol } = world;
    const hasTerms = (protocol.epochName ?? (protocol.name === 'raft' && 'term')) === 'term';
    const nodes: Fields[] = [];
    for (const node of correctNodes) {
      const { id, state } = node;
      // The rule would take a paused node for the holder of an expired lease.
      if (state === null || hasOverdueLease(world, node)) continue;
      const seen = protocol.observe(state);
      if (protocol.isClass !== true) {
        nodes.push(
          hasTerms ? { id, term: seen.epoch, ...seen, ...state } : { id, ...seen, ...state },
        );
      } else if (seen.isBlank !== true) {
        // A class shows nothing until it has started.
        nodes.push({ ...this.fieldsOfClass(id, state as Fields, seen) });
      }
    }
    return nodes;
  }

  /** Without Schism's two fields, so that a rule can compare or print whole nodes. */
  private fieldsOfClass(id: string, state: Fields, observation: object): Fields {
    const known = this.shown.get(id);
    if (known?.observation === observation) return known.fields;
    const { $disk: _disk, $inputs: _inputs, ...observed } = state;
    const fields = { id, ...observed };
    this.shown.set(id, { observation, fields });
    return fields;
  }

  call(rule: AnyRule, nodes: RuleArgument, time: RuleTime): unknown {
    // `every` is true of no nodes.
    if (this.rule.kind !== 'always' && nodes.length === 0) return false;
    return rule(nodes as never, time);
  }

  violationsIn(result: RuleResult): KeyedMessage[] {
    if (typeof result === 'object' || result === true) return violationsIn(result, '');
    const message = result || `"${this.rule.title}" does not hold`;
    return [{ key: protocolKey({ message }), message }];
  }

  /** A scenario's rule that counts a majority may fail only because it does not get every node. */
  evidence(world: WorldView): ReturnType<RuleView['evidence']> {
    return { facts: [], remark: this.rule.module?.reload ? this.errorHint(world) : '' };
  }

  errorHint(world: WorldView): string {
    const given = this.argument(world).map(({ id }) => id);
    const absent = world.nodes
      .filter(({ id }) => !given.includes(id))
      .map(
        (node) =>
          `${node.id} is ${world.correctNodes.includes(node) ? 'not running' : 'Byzantine'}`,
      );
    if (absent.length === 0) return '';
    const all = world.nodes.length;
    return ` (a rule must not rely on getting all ${all} nodes: ${absent.join(', ')})`;
  }

  fork(): this {
    return this;
  }
}
