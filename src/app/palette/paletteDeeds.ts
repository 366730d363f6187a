import type { Offer, Scene } from '../../actions/definition';
import { offersOf } from '../../actions/registry';
import { PRESETS, presetActions } from '../../components/network/page/presets';
import { texts as networkTexts } from '../../components/network/page/texts';
import type { Entry } from './entry';

/** What can be done to the run at this moment, one line for each deed; what makes no sense now is absent. */
export function deedEntries(scene: Scene): Entry[] {
  const possible = offersOf(scene).filter(({ tool }) => (tool?.because ?? null) === null);
  return [...possible.map(entryOf), ...presetEntries(scene)];
}

export function entryOf({ id, line, find, action }: Offer): Entry {
  return {
    id: `deed/${id}`,
    group: 'deeds',
    title: line,
    words: find,
    run: ({ session }) => void session.act([action]),
  };
}

/** Ready-made networks: several deeds at once. */
function presetEntries({ members, network, leader }: Scene): Entry[] {
  if (network === null) return [];
  const names = members.flatMap(({ name, membership }) => (membership === 'none' ? [] : name));
  const isBroken = network.cuts.length > 0 || network.flapping.length > 0;
  const target = leader?.name ?? names[0] ?? '';
  const place = { members: names, target, isBroken, isRaw: network.isRaw };
  const { en, ko } = networkTexts;
  return PRESETS.map((name) => ({
    id: `deed/preset/${name}`,
    group: 'deeds',
    title: { en: `Network preset: ${en.preset[name]}`, ko: `네트워크 프리셋: ${ko.preset[name]}` },
    words: name,
    run: ({ session }) => void session.act(presetActions(name, place)),
  }));
}
