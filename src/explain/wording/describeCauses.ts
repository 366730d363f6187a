/** Puts the causes of blocked work into clauses, such as "the scheduler is off". */

import { nameController } from '../../actions/controllerSwitches';
import type { Cause, Obstacle, ProcessName } from '../../diagnosis/work-stops/types';
import type { LocalizedText } from '../../i18n/text';
import { buildCause } from './causeTexts';
import { COMPONENT_NAMES } from './describeActor';
import type { Sentence } from './sentences';
import { shortenQuote } from './shortenQuote';

const MAX_NAMED_NODES = 3;
/** Quotes are cut to this length, so that a caption still has room to say which work is blocked. */
const MAX_QUOTE_CHARS = 56;
const NODE_LOSS_KEYS = { off: 'isOff', cut: 'isCut', deleted: 'isDeleted' } as const;

export function describeCauses(causes: readonly Cause[]): Sentence {
  const clauses = causes.map(({ obstacle }) => describeObstacle(obstacle));
  const [first, second] = clauses;
  return first && !second ? first : buildCause('several', { causes: clauses });
}

export function describeObstacle(obstacle: Obstacle): Sentence {
  switch (obstacle.kind) {
    case 'outage':
      return buildCause(obstacle.outage);
    case 'componentDown':
      return buildCause(obstacle.isCut ? 'isCut' : 'isOff', {
        name: COMPONENT_NAMES[obstacle.name],
      });
    case 'isAnonymous':
    case 'isRefused':
    case 'cannotConnect':
    case 'staleCache':
      return buildCause(obstacle.kind, { name: nameProcess(obstacle.process) });
    case 'controllerDisabled': {
      const name = nameController(obstacle.controller);
      return buildCause('isLeftOut', { name });
    }
    case 'nodeLost':
      return buildCause(NODE_LOSS_KEYS[obstacle.state], { name: obstacle.name });
    case 'cordoned':
    case 'tainted': {
      const { kind, nodes } = obstacle;
      return nodes.length > MAX_NAMED_NODES
        ? buildCause(`${kind}Many`, { count: nodes.length })
        : buildCause(kind, { node: nodes });
    }
    case 'quotaFull':
      return buildCause('quotaFull');
    case 'quotaHeld': {
      const { nodes, count } = obstacle;
      return buildCause(nodes.length > 1 ? 'quotaHeldByNodes' : 'quotaHeld', {
        node: nodes.join(),
        count,
      });
    }
    case 'quoted':
    case 'unschedulable':
    case 'noNodePasses':
    case 'podRejected':
      return buildCause(obstacle.kind === 'noNodePasses' ? 'unschedulable' : obstacle.kind, {
        message: shortenQuote(obstacle.message, MAX_QUOTE_CHARS),
      });
    case 'conditionFails':
      return buildCause(obstacle.kind, {
        name: obstacle.name,
        message: shortenQuote(obstacle.message, MAX_QUOTE_CHARS),
      });
    case 'objectMissing':
    case 'sharedTarget':
      return buildCause(obstacle.kind, obstacle);
    case 'workloadRejected':
      return obstacle.field === ''
        ? buildCause('workloadRejected', obstacle)
        : buildCause('fieldRejected', obstacle);
    case 'keyMissing':
      return buildCause(obstacle.kind, obstacle);
    case 'portMissing':
      return buildCause(obstacle.kind, obstacle);
    case 'requestMissing':
      return buildCause(obstacle.kind, obstacle);
    case 'volumeAttached':
      return buildCause(obstacle.kind, obstacle);
    case 'tooLittle':
      return buildCause(obstacle.kind, obstacle);
    case 'exited':
      return buildCause(obstacle.kind, obstacle);
    default:
      return 'name' in obstacle ? buildCause(obstacle.kind, obstacle) : buildCause(obstacle.kind);
  }
}

function nameProcess(process: ProcessName): LocalizedText {
  return typeof process === 'string'
    ? COMPONENT_NAMES[process]
    : { en: `the kubelet on ${process.node}`, ko: `${process.node}의 kubelet` };
}
