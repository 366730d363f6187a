/** Compares tolerations with taints in descriptions that are too short to be read as objects. */

import { cleanProse, isPromptOrFence } from '../../../sim/base/text/cleanup';
import { toleratesTaint } from '../../../sim/kube/api/helpers/taints';
import type { Taint, Toleration } from '../../../sim/kube/api/types';
import { parseTaint, parseToleration } from './describedObjects';
import { type EventRow, toObjectName } from './eventRow';
import { DESCRIBED_BY_COMMAND, isDescriptionStart } from './eventRows';

interface DescribedList {
  readonly field: string;
  /** '' if the text does not name the object. */
  readonly name: string;
  readonly line: number;
  readonly items: string[];
}

const LIST_ITEM = /^(?:[\w./-]+(?:=\S*|:\w+)?|:\w+|op=Exists)(?: op=\w+)?(?: for \d+s)?$/;

/** Returns the `Taints` of nodes and the `Tolerations` of pods that have no node. */
function readLists(text: string): DescribedList[] {
  const lists: DescribedList[] = [];
  const lines = cleanProse(text).split('\n');
  let [name, hasNode, isInList] = ['', false, false];
  for (const [i, line] of lines.entries()) {
    const [, field = '', value = ''] = /^\s*([A-Z][\w-]*):(?:\s+|$)(.*)/.exec(line) ?? [];
    const continues: boolean = isInList && field === '' && /^\s+\S/.test(line);
    isInList = continues || field === 'Taints' || (field === 'Tolerations' && !hasNode);
    if (isInList) {
      if (!continues) lists.push({ field, name, line: i + 1, items: [] });
      const item = (continues ? line : value).trim();
      if (/\w/.test(item) && LIST_ITEM.test(item)) lists.at(-1)?.items.push(item);
    } else if (field === 'Name' && isDescriptionStart(lines[i + 1] ?? ''))
      [name, hasNode] = [value.trim(), false];
    else if (field === 'Node') hasNode = /^\w/.test(value);
    else if (!line.startsWith('```') && isPromptOrFence(line))
      [name, hasNode] = [DESCRIBED_BY_COMMAND.exec(line)?.[2] ?? '', false];
  }
  return lists;
}

/** Returns one row for each pod, with the result of the comparison as its reason. */
export function compareTrimmedTaints(text: string): EventRow[] {
  if (!text.includes('Tolerations:') || !text.includes('Taints:')) return [];
  const lists = readLists(text);
  const nodes = lists.filter(({ field }) => field === 'Taints');
  // A pod without a name could not be told from the one that the scheduler's message is about.
  const hasMessage = /FailedScheduling|nodes are/.test(text);
  const pods = lists.filter(({ field, name }) => field === 'Tolerations' && (name || !hasMessage));
  return (nodes.length === 0 ? [] : pods).map(({ name, line, items }) => {
    // The patterns of both parsers yield the fields of these types.
    const tolerations = items.map(parseToleration) as Toleration[];
    const isObstacle = (item: string) => {
      const taint = parseTaint(item) as Taint;
      const isTolerated = tolerations.some((toleration) => toleratesTaint(toleration, taint));
      return taint.effect !== 'PreferNoSchedule' && !isTolerated;
    };
    const obstacles = nodes.map((node) => node.items.filter(isObstacle));
    const all = obstacles.flat();
    const shared = all.find((item) => obstacles.every((list) => list.includes(item)));
    const isRejected = obstacles.every((list) => list.length > 0);
    const perNode = nodes.map(
      (node, i) => `${node.name || `#${i + 1}`}: ${obstacles[i]?.join(', ') || '<none>'}`,
    );
    const main = shared ?? all.find((item) => !item.startsWith('node-role.')) ?? all[0] ?? '';
    return {
      ...toObjectName('pod', '', name),
      line,
      // The comparison is older than any event of the pod.
      batch: name === '' ? line : -1,
      format: 'status',
      type: '',
      reason: isRejected ? 'Untolerated taints' : 'Tolerated on some nodes',
      source: '',
      age: '',
      time: null,
      message: `${isRejected ? `${parseTaint(main).key} ` : ''}(${perNode.join('; ')})`,
    };
  });
}
