import type { KubeObject } from '../../../kube/types';
import { isFields } from '../../apiserver/sim/patching';
import { refusedWith } from '../sim/complaints';
import { durationFlag, meant } from './altering';
import { follow } from './following';
import { Flaw, findAll, foundText, parseField } from './jsonPath';
import { attempt, fatal, type KubectlCommand, type Program, type Shell, sleep } from './program';
import { CHOOSING_FLAGS, OUTPUT_FLAGS, objectsOf, pathTo, printDone } from './resources';

/** `kubectl wait` (kubectl pkg/cmd/wait). */

const TIMED_OUT = 'timed out waiting for the condition';
const [SECOND, WEEK] = [1_000_000, 604_800_000_000];

function hasCondition(written: string): (object: KubeObject) => boolean {
  const [, type = '', wanted = 'true'] = /^([^=]*)(?:=(.*))?$/s.exec(written.toLowerCase()) ?? [];
  return (object) => {
    const { conditions, observedGeneration } = Object((object as { status?: unknown }).status);
    const found = (Array.isArray(conditions) ? conditions : [])
      .filter(isFields)
      .find((one) => String(one.type).toLowerCase() === type);
    // What was said of an older spec does not count.
    const seen = found?.observedGeneration ?? observedGeneration;
    if (found === undefined || seen < (object.metadata.generation ?? 0)) return false;
    return String(found.status).toLowerCase() === wanted;
  };
}

function hasValue(written: string): (object: KubeObject) => boolean {
  // `==` belongs to a filter.
  const [field = '', value, more] = written.split(/(?<!=)=(?!=)/);
  if (more !== undefined)
    fatal(
      "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or --for=jsonpath='{.status.readyReplicas}'",
    );
  if (value === '')
    fatal(
      "jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3",
    );
  if (field === '') fatal('jsonpath expression cannot be empty');
  const path = parseField(field);
  if (path instanceof Flaw) return fatal(path.text);
  return (object) => {
    const results = findAll(path, object);
    if (results instanceof Flaw) return fatal(results.text);
    const [found = []] = results;
    if (found.length > 1) fatal('given jsonpath expression matches more than one value');
    if (found.length === 0 || value === undefined) return found.length > 0;
    if (typeof found[0] === 'object' && found[0] !== null)
      fatal('jsonpath leads to a nested object or list which is not supported');
    return foundText(found).trim() === value.replace(/^['"]+|['"]+$/g, '').trim();
  };
}

function* wait(shell: Shell): Program {
  const wish = shell.text('for');
  const [isDeletion, isCreation] = ['delete', 'create'].map((one) => wish.toLowerCase() === one);
  let isMet = (_: KubeObject) => true;
  if (/^condition=/i.test(wish)) isMet = hasCondition(wish.slice('condition='.length));
  else if (wish.startsWith('jsonpath=')) isMet = hasValue(wish.slice('jsonpath='.length));
  else if (!isDeletion && !isCreation) fatal(`unrecognized condition: ${JSON.stringify(wish)}`);
  const timeout = durationFlag(shell, 'timeout', 30 * SECOND);
  const deadline = shell.now() + (timeout < 0 ? WEEK : timeout) / 1_000;
  const targets = yield* meant(shell, shell.args);
  for (const target of isCreation ? targets : [])
    for (;;) {
      const heard = yield* attempt(shell, { method: 'GET', path: pathTo(shell, target) });
      if (heard.error !== '' && heard.code !== 404) fatal(refusedWith(heard));
      if (heard.error === '' && (heard.body as { items?: [] }).items?.length !== 0) break;
      if (shell.now() >= deadline) fatal(TIMED_OUT);
      yield* sleep(SECOND / 2);
    }
  let isRefused = false;
  const fail: Shell['fail'] = (fault) => {
    if (isDeletion && typeof fault !== 'string' && fault.status?.code === 404) return;
    isRefused = true;
    shell.fail(fault);
  };
  const all = yield* objectsOf({ ...shell, fail }, targets);
  if (all.length === 0 && !isDeletion && !isRefused) fatal('no matching resources found');
  for (const found of all) {
    let last = found.object;
    const isOver = yield* follow(shell, found, deadline, (object) => {
      last = object ?? last;
      if (isDeletion) return object?.metadata.uid !== found.object.metadata.uid;
      return object !== null && isMet(object);
    });
    if (isOver) printDone(shell, found.kind, last, 'condition met');
    else if (timeout === 0) shell.fail(`condition not met for ${found.name}`);
    else shell.fail(`${TIMED_OUT} on ${found.kind.resource}/${found.name}`);
  }
}

export const WAIT: KubectlCommand = {
  name: 'wait',
  about: 'Wait until objects are as wanted, are there, or are gone',
  usage: "TYPE/NAME --for=condition=NAME[=VALUE]|jsonpath='{PATH}'[=VALUE]|create|delete",
  flags: {
    ...CHOOSING_FLAGS,
    ...OUTPUT_FLAGS,
    'all-namespaces,A': 'switch',
    'field-selector': 'text',
    for: 'text',
    timeout: 'text',
  },
  lacks: ['local', 'template', 'allow-missing-template-keys'],
  run: wait,
};
