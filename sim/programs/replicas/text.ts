/** The sentences about symptoms, and about the entries of a journal. */
import { HALF_OPEN } from '../../scenario/index.ts';
import type { Edit, Entry } from './journal.ts';
import type { Symptom } from './symptoms.ts';

const LONGEST_ELEMENT = 60;

const editText = ({ type, element }: Edit): string =>
  type === 'add' ? element : `the removal of ${element}`;

/** `waited`: the time that the replicas had without faults. */
export function symptomText(symptom: Symptom, waited: string): string {
  const { host } = symptom;
  const after = `after ${waited} without faults`;
  switch (symptom.key) {
    case 'lost': {
      const { element, saved } = symptom.edit;
      const promise = saved
        ? `${host}'s saved() has confirmed it`
        : `${host} added it and is still open`;
      return `${element} is lost: no replica has it, although ${promise}`;
    }
    case 'duplicate':
      return `${symptom.element} is a duplicate: ${host} has it more than once`;
    case 'returned after its removal': {
      const { element, begins } = symptom.edit;
      return `${element} has returned after ${begins.host} removed it: ${host} has it`;
    }
    case 'does not arrive': {
      const { edit, other } = symptom;
      const state =
        edit.type === 'add'
          ? `${other} has it, but ${host} still lacks it`
          : `${other} has removed it, but ${host} still has it`;
      return `${editText(edit)} does not arrive: ${state} ${after}`;
    }
    case 'diverged':
      return `the replicas have diverged: ${divergenceText(symptom)}`;
    case 'never opens':
      return `${host} never opens: ${callText(symptom.call)} ${after}`;
    case 'never saves': {
      const edit = symptom.edit ? ` ${editText(symptom.edit)}` : '';
      return `${host} never saves${edit}: ${callText(symptom.call)} ${after}`;
    }
    case HALF_OPEN: {
      const effect = symptomText(symptom.effect, waited);
      const stuck = `${host} is ${HALF_OPEN} to ${symptom.peer}`;
      return `${stuck}, which a heartbeat would detect. So ${effect}`;
    }
  }
}

function divergenceText({ host, element, other, later }: Symptom & { key: 'diverged' }): string {
  if (other === null) {
    const shown = JSON.stringify(element.slice(0, LONGEST_ELEMENT));
    return `${host} has ${shown}, which no replica added`;
  }
  if (later === undefined) return `${host} has ${element}, and ${other} does not`;
  return `${host} has ${element} before ${later}, and ${other} has it after`;
}

function callText(entry: Entry | null): string {
  if (entry === null) return 'it cannot be read';
  const { call, error } = entry;
  return error === undefined ? `${call}() has not returned` : `${call}() still throws ${error}`;
}

/** Null for an entry that says nothing without the next one. */
export function entryText({ host, step, call, element, error }: Entry): string | null {
  if (step === 'gains') return `${host} has ${element}`;
  if (step === 'repeats') return `${host} has ${element} a second time`;
  if (step === 'loses') return `${host} no longer has ${element}`;
  if (step === 'reconnects') return `${host} is online again, with ${element} unsaved`;
  if (step === 'throws') return `${host} gets an error from ${call}(${element ?? ''}): ${error}`;
  if (step === 'returns') {
    if (call === 'saved') return `${host} returns from saved()`;
    return call === 'open' ? `${host} is open` : null;
  }
  if (call === 'add' || call === 'remove') return `${host} ${call}s ${element}`;
  return call === 'saved' ? `${host} calls saved()` : `${host} ${call}s`;
}
