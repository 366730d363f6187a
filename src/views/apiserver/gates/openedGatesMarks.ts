/**
 * What only the opened API server adds to the gates: each gate's switch, the entrance, which is the
 * server's TLS port, an error response and the watchers.
 */

import { createRuleAction, type Gate } from '../../../actions/gateActions';
import type { PanelProps } from '../../../hooks/viewProps';
import type { Lang } from '../../../i18n/text';
import type { Size } from '../../../scenario/format/size';
import { chooseFitting } from '../../../viz/chooseFitting';
import { type Area, clamp, type Point } from '../../../viz/geometry';
import { createSwitchHandle } from '../../../viz/kit/handle';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createArrowMark } from '../../../viz/kit/link';
import { buildPolyline } from '../../../viz/kit/paths';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import { type Mark, markText } from '../../../viz/marks';
import { wrapText } from '../../../viz/text';
import { isWide } from '../../map/opened/frameInsets';
import { openedTexts } from '../../map/opened/openedTexts';
import { LINE, TRACK_WIDTH } from './gatesGeometry';
import { isRuleOn } from './gatesModel';
import type { GatesRequest } from './gatesRequest';
import { gatesTexts } from './gatesTexts';

export interface GatesContent {
  readonly size: Size;
  readonly lang: Lang;
  /** The request to show, and how far its latest move has got, from 0 to 1. */
  readonly request: GatesRequest | undefined;
  readonly progress: number;
}

/**
 * The input when the API server is opened on the cluster map, where each gate has a rule that the
 * user can switch.
 */
export interface GatesInput extends GatesContent {
  readonly objects: PanelProps['instant']['objects'];
  /** The user who is selected to send the next request. */
  readonly sender: string;
  readonly hasRules: boolean;
}

/** The width of the entrance's wide part, which has its name. The rest narrows to the track. */
export const ENTRANCE_LABEL_WIDTH = 56;
const OUTLINE_WIDTH = 2;

export function layoutRule(
  input: GatesInput,
  gate: Gate,
  center: Point,
  box: Area,
  align: string,
): Mark[] {
  const isOn = input.hasRules ? isRuleOn(gate, input.objects) : null;
  if (isOn === null) return [];
  const { rules, shortRules } = gatesTexts[input.lang];
  const label = rules[gate];
  const lines =
    box.height > LINE
      ? wrapText(label, 12, box.width)
      : [chooseFitting([label, shortRules[gate]], box.width + 2)];
  const top = align ? 0 : (box.height - lines.length * LINE) / 2;
  const texts = lines.map((text, i) =>
    markText(text, align ? box.width / 2 : 0, top + (i + 0.5) * LINE, 12, align),
  );
  return [
    createSwitchHandle(
      { id: `rule/${gate}`, label, action: createRuleAction(gate, !isOn) },
      isOn,
      center,
    ),
    createKitMark('label', { id: `rule ${gate}` }, 'muted', box, { texts }),
  ];
}

/** Draws the entrance as a labeled funnel that narrows to the track. */
export function createEntrance(
  { lang, request }: GatesContent,
  box: Area,
  opensTo: 'left' | 'right',
): Mark {
  const { entrance: text, jobs } = gatesTexts[lang];
  const { width, height } = box;
  const getX = (depth: number) => (opensTo === 'left' ? depth : width - depth);
  const getOutline = (side: number) => [
    ...[0, ENTRANCE_LABEL_WIDTH].map((depth) => ({
      x: getX(depth),
      y: (height + side * height) / 2,
    })),
    { x: getX(width), y: (height + side * TRACK_WIDTH) / 2 },
  ];
  const outlines = [getOutline(-1), getOutline(1).reverse()];
  return createKitMark(
    'stage',
    { id: 'gate/entrance', label: `${text}: ${jobs.entrance}` },
    request?.refusal && request.passed < 0 ? 'fail' : 'apiserver',
    box,
    {
      parts: [
        { path: `${buildPolyline(outlines.flat())}z`, fill: request ? 'tint' : 'rule' },
        {
          path: outlines.map((outline) => buildPolyline(outline)).join(''),
          stroke: 'tone',
          strokeWidth: OUTLINE_WIDTH,
        },
      ],
      texts: [markText(text, getX(ENTRANCE_LABEL_WIDTH / 2), height / 2, 12, 'middle')],
    },
  );
}

/** An arrow from etcd to the names of the components whose watches report the change. */
export function layoutWatchers(
  { request, lang, size }: GatesContent,
  route: readonly Point[],
): Mark[] {
  const tip = route.at(-1);
  if (!request?.watchers.length || tip === undefined) return [];
  const shortNames: Readonly<Record<string, string>> = openedTexts[lang].shortNames;
  const text = gatesTexts[lang].toWatchers(
    request.watchers.map((name) => shortNames[name]).join(', '),
  );
  const tag = { id: 'watchers', text, tone: 'apiserver', icon: 'eye' } as const;
  const { width, height } = measureTag(tag);
  const x = isWide(size) ? tip.x - width - 3 : tip.x + 3;
  return [
    createArrowMark({ id: 'to watchers', route, tone: 'apiserver', cornerRadius: 8 }),
    createTagMark(tag, { x, y: tip.y - height / 2 }, 12, size.width - x),
  ];
}

/**
 * Draws the error response at the bottom of `room`, as near to `x` as possible. With little room it
 * shows only the status code.
 */
export function layoutRefusal({ request }: GatesContent, room: Area, x: number): Mark[] {
  if (!request?.refusal) return [];
  const whole = { id: 'refusal', text: request.refusal, tone: 'fail', isSolid: true } as const;
  const tag =
    measureTag(whole).width <= room.width
      ? whole
      : { ...whole, text: whole.text.replace(/ .*/, '') };
  const { width, height } = measureTag(tag);
  const left = clamp(x - width / 2, room.x, room.x + room.width - width);
  return [createTagMark(tag, { x: left, y: room.y + room.height - height })];
}
