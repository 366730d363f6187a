/** Figure that shows a namespace, its contents, and what delays its deletion. */

import type { FigureProps, PanelProps } from '../../../hooks/viewProps';
import { SECOND } from '../../../sim/base/kernel/time';
import type { NamespaceView } from '../../../sim/cluster/inspection/controller-manager/serviceViews';
import { connectAreas, getRow } from '../../../viz/arrange';
import { getFluidSize } from '../../../viz/fluidCanvas';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createComponentMark, createFrameMark } from '../../../viz/kit/component';
import { createArrowMark } from '../../../viz/kit/link';
import { createNoteMark, type Paragraph } from '../../../viz/kit/note';
import { createStoredObjectMark } from '../../../viz/kit/storedObject';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import { assignLayer, type Mark } from '../../../viz/marks';
import { SheetFigure, type SheetInput, SheetPanel, type SheetSpec } from '../../../viz/SheetFigure';
import { layoutService } from './serviceLayout';
import { type ServiceTexts, texts } from './serviceTexts';

export const sheets: SheetSpec = {
  name: 'namespace',
  caption: { en: 'A namespace and what is in it', ko: '네임스페이스와 그 안에 든 것' },
  empty: {
    en: ['You have not created a namespace yet.', 'Apply one, and it is drawn here.'],
    ko: ['아직 만든 네임스페이스가 없어요.', '네임스페이스를 적용하면 여기에 그려져요.'],
  },
  panelLayers: [
    'account',
    'service',
    'endpoints',
    'held',
    'apis',
    'backend',
    'conditions',
    'retry',
  ],

  layout: layoutNamespace,
};

export default function NamespaceFigure(props: FigureProps) {
  return <SheetFigure {...props} sheets={sheets} />;
}

export function NamespacePanel(props: PanelProps) {
  return <SheetPanel {...props} sheets={sheets} />;
}

interface LayoutContext extends SheetInput {
  readonly view: NamespaceView;
  readonly labels: ServiceTexts;
}

const tone = 'controller-manager';

/** The namespace fills the canvas until its Service is gone. Then the APIs appear beside it. */
function layoutNamespace(input: SheetInput): Mark[] {
  const { show, isNarrow } = input;
  const view = input.instant.objects.get('namespace');
  if (view?.kind !== 'namespace') return [];
  const { width, height } = getFluidSize(input);
  const labels = texts[input.lang];
  const ctx = { ...input, view, labels };
  const service = show.has('service') ? view.service : null;
  const showsApis = show.has('apis') && view.cause !== 'active' && service === null;
  const apiHeight = view.silent.length > 0 ? 186 : 136;
  const frame = !showsApis
    ? area(0, 0, width, height)
    : isNarrow
      ? area(0, 0, width, height - apiHeight - 6)
      : area(0, 0, 0.4 * width, height);
  const inside = area(10, 34, frame.width - 20, frame.height - 38);
  const apis = isNarrow
    ? area(0, height - apiHeight, width, apiHeight)
    : area(frame.width + 18, 0, width - frame.width - 18, height);
  // The explanation must not reveal the answer to the lesson's question.
  const isTerminating = view.deletedAt !== null;
  const label = isTerminating && !showsApis ? labels.terminating : labels.namespaceStatus(view);
  const phase = {
    id: 'phase',
    entity: view.id,
    label,
    text: isTerminating ? 'Terminating' : 'Active',
    isSolid: isTerminating,
  };
  const title = `Namespace ${view.name}`;
  const isGone = view.cause === 'gone';
  // Under a Service, a strip is left for the namespace's other objects.
  // The controller takes the right half of that strip.
  const stripHeight = isNarrow && !show.has('controller') ? 28 : 0;
  const serviceArea = { ...inside, height: inside.height - stripHeight };
  return [
    createFrameMark({ id: view.id, kind: isGone ? 'zone' : 'group', title, label }, frame),
    ...(isGone
      ? []
      : [createTagMark(phase, { x: frame.width - 10 - measureTag(phase).width, y: 8 })]),
    ...(showsApis ? assignLayer('apis', layoutApis(ctx, frame, apis)) : []),
    ...(service
      ? layoutService(service, serviceArea, {
          ...input,
          objects: input.instant.objects,
          showsController: show.has('controller'),
          isInNamespace: true,
        })
      : []
    ).map((mark) => (mark.layer === 'balancer' ? { ...mark, layer: 'endpoints' } : mark)),
    ...(service || view.cause === 'active'
      ? layoutContents(ctx, inside, service === null)
      : assignLayer('account', layoutRemains(ctx, inside, label))),
  ];
}

/** The ServiceAccount, which is large while it is alone, and any object with a finalizer. */
function layoutContents(
  { view, labels, isNarrow }: LayoutContext,
  inside: Area,
  isAlone: boolean,
): Mark[] {
  const held = view.held.find(({ finalizers }) => finalizers.length > 0);
  const corner = area(inside.x, inside.y + inside.height - 28, isNarrow ? 156 : 170, 24);
  const { x, y } = getCenter(inside);
  const item = { entity: 'account', layer: 'account', label: labels.accountHint };
  const paragraphs: Paragraph[] = [
    [labels.accountPurpose, 'middle'],
    [labels.accountCreator, 'middle quiet'],
  ];
  const account = isAlone
    ? [
        createStoredObjectMark(
          { ...item, id: 'account', kind: 'ServiceAccount', name: 'default', tone },
          area(x - 90, y - 66, 180, 66),
          18,
        ),
        createNoteMark(
          { ...item, id: 'purpose', paragraphs },
          { ...inside, y: y + 14, height: 64 },
        ),
      ]
    : [
        createBoxMark(
          { ...item, id: 'small account', variant: 'plain', text: 'ServiceAccount default' },
          corner,
        ),
      ];
  const marks = view.hasAccount ? account : [];
  if (held)
    marks.push(
      createBoxMark(
        {
          id: `early ${held.id}`,
          layer: 'held',
          variant: 'plain',
          tone,
          text: `${held.type} ${held.name}`,
          label: labels.finalizerHint,
        },
        isNarrow
          ? { ...corner, x: inside.x + inside.width - corner.width }
          : { ...corner, y: corner.y - 28 },
      ),
    );
  return marks;
}

/** What a terminating namespace still has: held objects, conditions, and the time that has passed. */
function layoutRemains(
  { view, show, labels, isNarrow }: LayoutContext,
  inside: Area,
  label: string,
): Mark[] {
  const marks: Mark[] = [];
  const bottom = inside.y + inside.height;
  let y = inside.y;
  const add = (mark: Mark) => {
    marks.push(mark);
    y += mark.height + 6;
  };
  const [held] = show.has('held') ? view.held : [];
  if (held?.finalizers.length) {
    const { id, type: kind, name, finalizers } = held;
    const lines = [`${labels.finalizer}: ${finalizers.join(', ')}`];
    const item = { id, tone, label: labels.finalizerHint } as const;
    add(
      isNarrow
        ? createBoxMark(
            {
              ...item,
              variant: 'plain',
              text: `${kind} ${name}`,
              details: [...lines, labels.finalizer],
            },
            { ...inside, height: 24 },
          )
        : createStoredObjectMark({ ...item, kind, name, lines }, { ...inside, height: 66 }),
    );
  }
  for (const { reason, message } of show.has('conditions') ? view.conditions : []) {
    const paragraphs: Paragraph[] = [[`${labels.condition}: ${reason}`, 'strong no'], [message]];
    const note = { id: reason, label: labels.conditionHint(view.name), paragraphs };
    if (bottom - y >= 32) add(createNoteMark(note, { ...inside, y, height: bottom - y }));
  }
  const seconds = Math.floor((view.now - (view.deletedAt ?? view.now)) / SECOND);
  const paragraphs: Paragraph[] =
    view.cause === 'gone'
      ? [[labels.gone, 'middle quiet', 2.4]]
      : [
          [labels.seconds(seconds), 'middle strong', 3],
          [labels.sinceDeletion, 'middle quiet'],
        ];
  if (bottom - y >= 64)
    marks.push(
      createNoteMark(
        { id: 'clock', label, paragraphs },
        { ...inside, y: (y + bottom) / 2 - 36, height: 64 },
      ),
    );
  return marks;
}

/** The controller asks three well-known APIs, all the others, and the first that does not respond. */
function layoutApis(
  { view, show, labels, isNarrow }: LayoutContext,
  frame: Area,
  bounds: Area,
): Mark[] {
  const others = view.apis.filter(({ group }) => !(group in labels.apiContents));
  const groups = [
    ...Object.entries(labels.apiContents).map(([group, holds]) => ({
      text: `${group}: ${holds}`,
      apis: view.apis.filter((api) => api.group === group),
    })),
    { text: labels.others(others.length), apis: others },
  ];
  const status =
    show.has('retry') && view.retryAt !== null
      ? labels.retry(Math.ceil((view.retryAt - view.now) / SECOND))
      : labels.apiQuery;
  const controller = { ...bounds, height: isNarrow ? 26 : 40 };
  const top = controller.y + controller.height + (isNarrow ? 4 : 10);
  const list = area(bounds.x + 30, top, bounds.width - 30, isNarrow ? 154 : bounds.height - top);
  const getPlace = (i: number) => getRow(list, i, 6, isNarrow ? 3 : 7);
  const layoutQuery = (i: number, response: Mark, isDashed = false): Mark[] => {
    const x = bounds.x + 12;
    const y = controller.y + controller.height;
    const route = [
      { x, y },
      { x, y: getCenter(response).y },
      { x: response.x, y: getCenter(response).y },
    ];
    return [createArrowMark({ id: `asks ${i}`, route, isDashed, tone }), response].map((mark) => ({
      ...mark,
      timeSpan: [0.5 + 0.08 * i, 0.68 + 0.08 * i],
    }));
  };
  const marks = [
    createComponentMark(
      { id: 'controller', name: labels.controller, status, tone, label: labels.controllerHint },
      controller,
    ),
    ...(isNarrow ? [] : [connectAreas(controller, frame, { tone })]),
    ...groups.flatMap(({ text, apis }, i) => {
      const left = apis.reduce((sum, api) => sum + api.left, 0);
      const label = labels.remainingObjects(apis.map(({ group }) => group).join(', '), left);
      const row = { id: `api ${i}`, text, label, details: [labels.remainingCount(left)] };
      return layoutQuery(
        i,
        createBoxMark(
          {
            ...row,
            variant: 'plain',
            tone: left > 0 ? 'fail' : 'apiserver',
            icon: left > 0 ? 'warning' : 'check',
          },
          getPlace(i),
        ),
      );
    }),
  ];
  const [silent] = view.silent;
  if (silent === undefined) return marks;
  const row = {
    id: 'silent',
    text: silent.group,
    details: [labels.noResponse],
    label: `APIService ${silent.name}, ${silent.message}`,
  };
  marks.push(
    ...layoutQuery(
      4,
      createBoxMark({ ...row, variant: 'empty', tone: 'fail', icon: 'cross' }, getPlace(4)),
      true,
    ),
  );
  const { service } = silent;
  if (service === null) return marks;
  const state = service.total === 0 ? labels.none : labels.readyCount(service.ready, service.total);
  const place = { ...getPlace(5), x: list.x + 24, width: list.width - 24 };
  const backend = {
    id: service.id,
    text: `Service ${service.name}`,
    details: [state],
    label: labels.conclusion(service),
  };
  const [x, y] = [list.x + 11, getCenter(place).y];
  return [
    ...marks,
    ...assignLayer('backend', [
      createArrowMark({
        id: 'backend',
        route: [
          { x, y: getPlace(4).y + place.height },
          { x, y },
          { x: place.x, y },
        ],
      }),
      createBoxMark({ ...backend, variant: 'plain', tone: 'fail' }, place),
    ]),
  ];
}
