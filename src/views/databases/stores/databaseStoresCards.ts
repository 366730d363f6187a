/** The cards of a replicated store, which choose its product, and of its replicas. */

import type { Action } from '../../../actions/registry';
import { findStoreChoice, STORE_CHOICES, type StoreChoice } from '../../../actions/storeChoices';
import type { Lang } from '../../../i18n/text';
import type { LaneNodeView, LaneView } from '../../../sim/databases/laneView';
import { getStoreName } from '../../../sim/databases/settings';
import type { Thing, ThingChoice, ThingContext, ThingHandle } from '../../cards/thing';
import { thingTexts } from '../../cards/thingTexts';
import { readConsistencyObjects } from '../laneSummary';
import { STORE_FIGURE_TEXTS } from './figureTexts';
import { describeRequestHandle } from './storeHandles';
import { FORWARDING_SENTENCE, STORE_SENTENCES } from './storeSentences';

export function describeStore(id: string, context: ThingContext): Thing | null {
  const { lanes } = readConsistencyObjects(context.objects);
  for (const lane of lanes) {
    if (lane.id === id) return describeLane(lane, lanes, context);
    const node = lane.nodes.find((other) => other.id === id);
    if (node !== undefined) return describeReplica(node, lane, lanes, context);
  }
  return null;
}

function getChoiceId({ choice, preset }: LaneView): string {
  return choice ?? preset;
}

/** Only the picture of two sites tells the stories of all stores. */
function canChoose({ sites, nodes }: LaneView): boolean {
  return Boolean(sites?.length) && nodes.length >= 3;
}

function admitForwarding(job: string, { protocol }: LaneView, lang: Lang): string {
  return protocol.kind === 'primary' ? `${job} ${FORWARDING_SENTENCE[lang]}` : job;
}

function describeLane(lane: LaneView, lanes: readonly LaneView[], { lang }: ThingContext): Thing {
  const texts = thingTexts[lang];
  const current = findStoreChoice(getChoiceId(lane));
  const job = STORE_SENTENCES[current?.id ?? '']?.[lang] ?? texts.storeJob(lane.nodes.length);
  const sentence = admitForwarding(job, lane, lang);
  if (!canChoose(lane)) return { name: lane.title[lang], sentence };
  // Sentences could not tell two equal stores apart.
  const free = STORE_CHOICES.filter(
    ({ id }) => id === current?.id || lanes.every((other) => getChoiceId(other) !== id),
  );
  const toOption = (choice: StoreChoice, id: string, text: string, isCurrent: boolean) => ({
    id: `${id}/${lane.name}`,
    text,
    ...(!isCurrent && { action: { do: 'useStore', lane: lane.name, store: choice.id } as const }),
  });
  const products = free
    .filter(({ product }, i) => free.findIndex((other) => other.product === product) === i)
    .map((choice) => {
      const { product } = choice;
      return toOption(choice, `store/${product}`, product, product === current?.product);
    });
  const settings = free
    .filter(({ product }) => product === current?.product)
    .map((choice) =>
      toOption(choice, `setting/${choice.id}`, choice.setting?.[lang] ?? '', choice === current),
    );
  const choices: ThingChoice[] = [
    ...(settings.length > 1 ? [{ label: texts.setting, options: settings }] : []),
    { label: texts.replayOn, options: products },
  ];
  return { name: lane.title[lang], sentence, choices };
}

function describeReplica(
  { name, status, role, side }: LaneNodeView,
  lane: LaneView,
  lanes: readonly LaneView[],
  { lang }: ThingContext,
): Thing {
  const texts = thingTexts[lang];
  const job = role === 'gateway' ? texts.gatewayJob : texts.replicaJob;
  const requests = (['write', 'read'] as const).map((operation): ThingHandle => {
    const { action } = describeRequestHandle(operation, name, lane, STORE_FIGURE_TEXTS[lang]);
    return { id: `${operation}/${name}`, text: texts[operation], action: action as Action };
  });
  const others = lane.nodes.map((node) => node.name).filter((other) => other !== name);
  const cutOff: ThingHandle = {
    id: `isolate/${name}`,
    text: texts.cutOff,
    action: { do: 'partition', groups: [[name], others] },
  };
  const lead: ThingHandle = {
    id: `lead/${name}`,
    text: texts.lead,
    action: { do: 'useLeader', node: name },
  };
  const hasLeader = !['leaderless', 'multiMaster'].includes(lane.protocol.kind);
  const isFirstLeader = name === (lane.firstLeader ?? lane.nodes[0]?.name);
  return {
    name: texts.replica(name, getStoreName(lane, lanes, lang)),
    sentence: status === 'running' ? admitForwarding(job, lane, lang) : texts.roles[status],
    handles: [
      ...requests,
      ...(side === '' && others.length > 0 ? [cutOff] : []),
      ...(canChoose(lane) && hasLeader && !isFirstLeader ? [lead] : []),
    ],
  };
}
