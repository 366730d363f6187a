/**
 * The "Why?" checks for an etcd cluster that the user set up by hand: a member that was never
 * started, has another cluster ID, or cannot connect to its peers.
 */

import { diagnoseMember, listStrayMembers, type MemberFault } from '../../diagnosis/etcd/members';
import { getName } from '../../diagnosis/instances';
import { getSlotMachine } from '../../sim/kube/config/etcdSlots';
import { createStartSuspect, type Suspects, type WhyFinding } from './finding';
import { findLogLine } from './logs';
import { suspectByError, suspectInputs } from './processChanges';
import { suspectStart } from './programs';
import type { Scope } from './scope';
import { joinSentences } from './statusTexts';
import { WHY_TEXTS } from './texts';

export function checkMembership(scope: Scope, entity: string): WhyFinding | null {
  return scope.once(`peers:${entity}`, () => {
    const fault = diagnoseMember(scope, entity);
    return fault && describeMemberFault(scope, entity, fault);
  });
}

function describeMemberFault(scope: Scope, entity: string, fault: MemberFault): WhyFinding {
  const base = { id: `peers:${entity}`, subject: entity };
  switch (fault.kind) {
    case 'founderNotStarted': {
      const text = WHY_TEXTS.founderNotStarted(fault.name, fault.peerUrl);
      const listSuspects = () => ({ certain: [createStartSuspect(entity)] });
      return { id: `process:${entity}`, subject: entity, text, listSuspects };
    }
    case 'otherCluster': {
      const line = findLogLine(scope, entity, (text) => text.includes('cluster ID mismatch'));
      const text = joinSentences(
        WHY_TEXTS.otherClusterId(fault.name, fault.ownId, fault.peerId),
        fault.wasMeantToJoin ? WHY_TEXTS.foundedAnotherCluster() : WHY_TEXTS.otherFoundingFlags(),
      );
      const flags = fault.wasMeantToJoin
        ? '--initial-cluster --initial-cluster-state'
        : '--initial-cluster --initial-cluster-token';
      return { ...base, ...line, text, listSuspects: () => suspectMember(scope, entity, flags) };
    }
    case 'noPeerConnection': {
      const quote = fault.message;
      const text = WHY_TEXTS.noPeerConnection(fault.name, fault.peer);
      return { ...base, text, quote, listSuspects: () => suspectMember(scope, entity, quote) };
    }
  }
}

export function checkStrayMembers(scope: Scope): (WhyFinding | null)[] {
  return listStrayMembers(scope).map((member) => checkMembership(scope, member));
}

function findDaemon(scope: Scope, entity: string) {
  const machine = scope.getKubelet(getSlotMachine(getName(entity)));
  const daemon = machine?.os?.daemons.findLast((other) => other.entity === entity);
  return machine && daemon && { machine, daemon };
}

/** Suspects the command that started the member, or changes to the files that it reads. */
function suspectMember(scope: Scope, entity: string, error: string): Suspects {
  const found = findDaemon(scope, entity);
  return found?.daemon.owner.kind === 'shell'
    ? suspectStart(scope, found.machine, found.daemon, error)
    : suspectByError(suspectInputs(scope, entity), error);
}
