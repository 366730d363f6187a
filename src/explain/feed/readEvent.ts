/** Finds the feed items in an event: an action, or the decisions in its notes. */

import { getActionDefinition } from '../../actions/registry';
import type { ScriptBody } from '../../sim/base/kernel/script';
import { getFirstLine } from '../../sim/base/text/commandLine';
import type { ApiRequest } from '../../sim/kube/api/api';
import type { ActionBody } from '../../sim/kube/contract/contract';
import { getEntityKind } from '../../sim/kube/contract/entities';
import { ETCD_READERS, LANE_READERS } from './etcdReaders';
import { KUBEADM_READERS } from './kubeadmReaders';
import { KUBERNETES_READERS, readStoredObject, readWarningEvent } from './kubernetesReaders';
import { MACHINE_READERS } from './machineReaders';
import { MEMBER_NAMES_TOPIC } from './memberNames';
import type { ReaderContext, TrackedValue } from './types';

export function readEvent(ctx: ReaderContext): void {
  const { event, isKubernetes } = ctx;
  if (event.body.type === 'script') readAction(ctx);
  else if (event.body.type === 'ApiRequest' && event.kind === 'message') {
    readWarningEvent(ctx);
    const { client, method, path } = event.body as ApiRequest;
    if (client === 'kubectl/kubectl' && method !== 'GET' && path.includes('/kube-system/'))
      ctx.set('system changed', {});
  }
  if (event.notes.length === 0) return;
  const kind = getEntityKind(event.to);
  const readers =
    kind === 'lab'
      ? LANE_READERS
      : kind === 'etcd' || kind === 'client'
        ? ETCD_READERS
        : KUBERNETES_READERS;
  for (const { reason, data, about } of event.notes)
    if (reason === 'stored' && isKubernetes) readStoredObject(data, ctx);
    else if (reason === 'membersNamed')
      ctx.set(MEMBER_NAMES_TOPIC, { ...ctx.get(MEMBER_NAMES_TOPIC), ...(data as TrackedValue) });
    else
      (readers[reason] ?? MACHINE_READERS[reason] ?? KUBEADM_READERS[reason])?.(data, ctx, about);
}

function readAction(ctx: ReaderContext): void {
  const { action: body } = ctx.event.body as ScriptBody;
  if (body.type !== 'action') return;
  const { action } = body as ActionBody;
  const actor = ctx.isUserAction(action.do) ? 'you' : 'scenario';
  ctx.set('action', { event: ctx.event.id });
  const isKubectl =
    !('command' in action) || /^\s*(kubectl|k) [^|;&\n]*$/m.test(String(action.command));
  ctx.set('program', isKubectl ? {} : { actor: 'shell' });
  if ('command' in action && typeof action.command === 'string') {
    ctx.report({ kind: 'command', actor, values: { command: getFirstLine(action.command) } });
    return;
  }
  // A course counts its parts within each chapter, so the action's number would mean nothing.
  const part = action.do === 'openPart' && 'part' in action ? Number(action.part) : undefined;
  const title = part === undefined ? undefined : ctx.courseParts?.[part - 1]?.title;
  if (title) {
    ctx.report({
      kind: 'action',
      actor,
      values: { en: `open “${title.en}”`, did: `opened “${title.en}”`, ko: `“${title.ko}” 열기` },
    });
    return;
  }
  const { phrases } = getActionDefinition(action);
  ctx.report({
    kind: 'action',
    actor,
    values: { en: phrases.en(action), did: phrases.past(action), ko: phrases.ko(action) },
  });
}
