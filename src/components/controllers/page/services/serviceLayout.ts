import {
  type Area,
  area,
  cut,
  heightOf,
  type Line,
  line,
  type Mark,
  sheet,
  widthOf,
  within,
  wrapped,
} from '../../../../ui/marks';
import type { Backend, ServiceView } from '../../views/serviceViews';
import type { ServiceTexts } from './serviceTexts';

/** Selector → pods → endpoints → load balancer, in any room. On narrow paper the two ends stand above and below. */

export interface Hand {
  readonly say: ServiceTexts;
  /** Sizes of names, and of what is said about them. */
  readonly type: number;
  readonly small: number;
  readonly isNarrow: boolean;
}

/** From the right side of one to the left side of the other. */
export function tie(key: string, from: Area, to: Area, look = ''): Mark {
  const [x, y] = [from.x + from.width, from.y + from.height / 2];
  return line(key, area(x, y, to.x - x, to.y + to.height / 2 - y), look);
}

export function layoutService(view: ServiceView, room: Area, hand: Hand): Mark[] {
  const { say, type, small, isNarrow } = hand;
  const { balancer, selector, total } = view;
  const columns = isNarrow ? 2 : balancer ? 4 : 3;
  const gap = isNarrow ? 14 : room.width * (balancer ? 0.03 : 0.07);
  const indent = isNarrow ? 14 : 0;
  const width = (room.width - indent - gap * (columns - 1)) / columns;
  const xOf = (column: number) => room.x + indent + (column - (isNarrow ? 1 : 0)) * (width + gap);
  const [first, last] = [
    serviceLines(view, hand),
    balancerLines(view, isNarrow ? room.width : width, hand),
  ];
  const tall = (lines: readonly Line[]) => heightOf(lines) + (isNarrow ? 10 : 1.6 * type);
  const top = room.y + (isNarrow ? tall(first) + 4 : 0) + 1.7 * type;
  const pitch = (isNarrow ? 3.4 : 3.7) * type;
  const free =
    room.y + room.height - top - 1.4 * small - (isNarrow && balancer ? tall(last) + 12 : 0);
  const places = Math.max(2, Math.floor(free / pitch));
  const misses = view.misses.slice(0, Math.max(1, places - Math.max(1, total)));
  const rows = view.rows.slice(0, places - misses.length);
  // Beside pods that match, another label is no fault.
  const amiss = total === 0 ? 'mono no' : 'mono strong';
  const used = Math.max(1, rows.length);
  const cell = (column: number, row: number) =>
    area(xOf(column), top + row * pitch, width, pitch - type / 2);
  const listEnd = top + used * pitch - type / 2;
  const bottom = top + (used + misses.length) * pitch;
  const beside = (column: number, lines: readonly Line[]) =>
    area(
      xOf(column),
      top + Math.max(0, (used * pitch - type / 2 - tall(lines)) / 2),
      width,
      tall(lines),
    );
  const service = isNarrow ? { ...room, height: tall(first) } : beside(0, first);
  const outside = isNarrow
    ? { ...room, y: bottom + 1.4 * small + 10, height: tall(last) }
    : beside(3, last);
  const heading = (column: number, text: string, why: string) =>
    sheet(
      `heading ${column}`,
      'plain',
      area(xOf(column), top - 1.7 * type, width, 1.5 * type),
      why,
      [[text, small, 'quiet']],
    );
  const vacancy = (column: number, text: string) =>
    rows.length > 0
      ? []
      : [
          sheet(`vacancy ${column}`, 'vacant', cell(column, 0), say.verdict(view), [
            [text, small, 'middle quiet'],
          ]),
        ];
  function picking(id: string, to: Area): Mark[] {
    if (!isNarrow) return [tie(`picks ${id}`, service, to)];
    const [x, y] = [room.x + 5, service.y + service.height];
    return [
      line(`trunk ${id}`, area(x, y, 0, to.y + to.height / 2 - y)),
      tie(`picks ${id}`, { ...to, x, width: 0 }, to),
    ];
  }
  const keeper = wrapped(say.keeper, small, width).map((text): Line => [text, small, 'quiet']);
  const foot: Line[] =
    total > rows.length
      ? [[say.share(view.ready, total), small, 'strong']]
      : selector.length > 0 && !(isNarrow && balancer)
        ? keeper
        : [];
  return [
    ...within('service', [
      sheet(view.id, 'leaf', service, say.verdict(view), first),
      ...(selector.length > 0
        ? [
            heading(
              1,
              total > rows.length ? `${say.pods} (${say.more(total - rows.length)})` : say.pods,
              say.choosing,
            ),
            ...vacancy(1, say.noPod),
          ]
        : []),
      ...rows.flatMap((row, i) => [
        ...(row.pod ? picking(row.id, cell(1, i)) : []),
        ...(row.name ? [podMark(row, view, cell(1, i), hand)] : picking(row.id, cell(2, i))),
      ]),
      ...misses.map(({ id, name, wanted, has }, i) =>
        // A pod that has just lost its label is still in the list, too.
        ({
          ...sheet(id, 'vacant', cell(1, used + i), say.miss(name, wanted, has), [
            [name, type, 'mono quiet'],
            labelled(has || say.lacks(wanted), amiss, say.notChosen, width, small) ?? [
              has || say.lacks(wanted),
              small,
              amiss,
            ],
          ]),
          key: `miss ${id}`,
        }),
      ),
    ]),
    ...within('endpoints', [
      heading(2, say.endpoints, say.list),
      ...vacancy(2, say.none),
      ...rows.flatMap((row, i) => [
        ...(row.pod && row.endpoint
          ? [
              tie(
                `lists ${row.id}`,
                cell(1, i),
                cell(2, i),
                row.endpoint.ready ? 'kept' : 'waiting',
              ),
            ]
          : []),
        endpointMark(row, view, cell(2, i), hand),
        ...(balancer?.address && row.endpoint?.ready && !isNarrow
          ? [tie(`feeds ${row.id}`, cell(2, i), outside, 'kept')]
          : []),
      ]),
      ...(isNarrow && balancer?.address && view.ready > 0
        ? [line('feeds', area(xOf(2) + width - 12, listEnd, 0, outside.y - listEnd), 'kept')]
        : []),
      ...(foot.length > 0
        ? [sheet('keeper', 'plain', { ...cell(2, used), height: heightOf(foot) }, say.list, foot)]
        : []),
      ...(balancer
        ? [
            sheet(
              'balancer',
              balancer.warning ? 'leaf denied' : balancer.address ? 'leaf kept' : 'vacant',
              outside,
              balancer.warning || say.balancing[balancer.state],
              last,
            ),
          ]
        : []),
    ]),
  ];
}

/** Before there is a Service: the places of what one will have. */
export function layoutNone(room: Area, { say, small }: Hand): Mark[] {
  const place = (i: number) =>
    area(room.x + i * room.width * 0.36, room.y, room.width * 0.28, 4 * small);
  const steps = [
    [say.service, say.empty],
    [say.pods, say.choosing],
    [say.endpoints, say.list],
  ] as const;
  return steps.flatMap(([name, why], i) => [
    ...(i > 0 ? [tie(`to ${i}`, place(i - 1), place(i), 'waiting')] : []),
    sheet(`place ${i}`, 'vacant', place(i), why, [[name, small, 'middle quiet']]),
  ]);
}

/** A label with a state beside it; null = there is no room for both. */
function labelled(
  label: string,
  look: string,
  state: string,
  width: number,
  size: number,
): Line | null {
  return widthOf(label, size, look) + widthOf(state, size) + (size > 14 ? 40 : 22) <= width
    ? [label, size, look, state, 'quiet']
    : null;
}

function serviceLines(
  { name, address, selector }: ServiceView,
  { say, type, small, isNarrow }: Hand,
): Line[] {
  const title = `${say.service} ${name}`;
  const labels =
    selector.length === 0
      ? ['<none>']
      : selector.length > 4
        ? [...selector.slice(0, 3), say.more(selector.length - 3)]
        : selector;
  return isNarrow
    ? [
        [title, type, 'strong'],
        [say.selector, small, 'quiet', cut(labels.join(), small, 240, 'mono'), 'mono own'],
      ]
    : [
        [title, type, 'strong'],
        [address, small, 'mono quiet'],
        ['', small / 2, ''],
        [say.selector, small, 'quiet'],
        ...labels.map((one): Line => [one, one.length > 14 ? small : type, 'mono own']),
      ];
}

function balancerLines(
  { balancer }: ServiceView,
  width: number,
  { say, type, small, isNarrow }: Hand,
): Line[] {
  if (balancer === null) return [];
  const { address, hosts, state, warning } = balancer;
  const named = hosts.length > 3 ? [...hosts.slice(0, 2), '…'] : hosts;
  const text =
    warning.replace(/.*load balancer: /, '') ||
    (state === 'there' || state === 'local'
      ? [say.hosts(hosts.length), named.join(', ')].filter(Boolean).join(': ')
      : say.balancing[state]);
  const lines = wrapped(text, small, width - 2 * type);
  const most = isNarrow ? 3 : 7;
  return [
    [say.balancer, type, 'strong'],
    [address || '<pending>', type, address ? 'mono own' : 'mono'],
    ...(lines.length > most ? [...lines.slice(0, most - 1), '…'] : lines).map(
      (one): Line => [one, small, warning ? 'no' : 'quiet'],
    ),
  ];
}

function podMark(
  { id, name, pod }: Backend,
  { selector }: ServiceView,
  at: Area,
  { say, type, small }: Hand,
): Mark {
  if (pod === null)
    return sheet(id, 'vacant', at, say.left(name), [
      [name, type, 'mono quiet'],
      [say.notChosen, small, 'quiet'],
    ]);
  const state = pod.status !== 'Running' ? pod.status : pod.isReady ? say.ready : say.notReady;
  return sheet(id, 'leaf', at, say.chosen(name), [
    [name, type, 'mono strong'],
    labelled(selector.join(), 'mono own', state, at.width, small) ?? [state, small, 'quiet'],
  ]);
}

function endpointMark(
  { id, endpoint, lags }: Backend,
  view: ServiceView,
  at: Area,
  { say, type, small }: Hand,
): Mark {
  const key = `endpoint ${id}`;
  if (endpoint === null)
    return sheet(
      key,
      lags ? 'vacant denied' : 'vacant',
      at,
      lags ? say.verdict(view) : say.entry.absent,
      [[say.unlisted, small, lags ? 'middle no' : 'middle quiet']],
    );
  const { address, ready, serving, terminating } = endpoint;
  const state = terminating
    ? `terminating${serving ? ', serving' : ''}`
    : ready
      ? say.ready
      : say.notReady;
  const isPortless = view.cause === 'noPort';
  const why =
    lags || isPortless
      ? say.verdict(view)
      : say.entry[ready ? 'ready' : serving ? 'serving' : 'idle'];
  return sheet(
    key,
    lags || isPortless ? 'leaf denied' : ready ? 'barrier' : 'vacant',
    at,
    `${why} (ready: ${ready}, serving: ${serving}, terminating: ${terminating})`,
    [
      [address, type, 'mono strong'],
      [state, small, '', lags ? say.stale : isPortless ? say.portless : '', 'no'],
    ],
  );
}
