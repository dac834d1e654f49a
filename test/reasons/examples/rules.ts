/** Mistaken rules. */
import { RAFT, run, type Example, type Examples } from '../example.ts';

function never(condition: string, before = ''): Example {
  const rule = `(nodes) => !nodes.some((n) => ${condition})`;
  const text = `${before}\nexport const always = { rule: ${rule} };`;
  return run({ ...RAFT, always: './rules.mjs' }, { 'rules.mjs': text });
}

export const ofRules: Examples = {
  'rule-field-missing': never('n.isLeader'),
  'rule-value-unknown': never("n.role === 'primary'"),
  'rule-field-misused': never('n.log[0]'),
  'rule-keeps-state': never('++calls > 9', 'let calls = 0;'),
  'rule-node-unknown': never("n.id === 'S1'"),
  'rule-may-be-wrong': never('false', 'export const helper = () => true;'),
  'rule-not-checked': never('false', 'export const sometimes = { other: () => true };'),
};
