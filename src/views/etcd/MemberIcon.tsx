import { useLayoutEffect, useRef } from 'react';
import type { MemberAppearance } from '../../sim/control-plane/etcd/viewTypes';
import { drawMarks } from '../../viz/drawMarks';
import { area } from '../../viz/geometry';
import { createCylinder } from './cylinder';

/** A member's cylinder as an inline picture. It is decorative: the role is written beside it. */
export function MemberIcon({
  name,
  appearance,
}: {
  readonly name: string;
  readonly appearance: MemberAppearance;
}) {
  const svg = useRef<SVGSVGElement>(null);
  useLayoutEffect(() => {
    const mark = createCylinder({ id: 'icon', name }, appearance, area(1, 5, 36, 38), 12);
    if (svg.current !== null) drawMarks(svg.current, { marks: [mark] });
  }, [name, appearance]);
  return <svg ref={svg} width={46} height={46} aria-hidden="true" />;
}
