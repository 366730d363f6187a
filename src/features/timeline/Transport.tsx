import type { ReactNode } from 'react';
import { TimelineStrip } from './TimelineStrip';

export default function Transport({ branch, undo }: { branch?: ReactNode; undo?: ReactNode }) {
  return (
    <div className="transport">
      <TimelineStrip layout="article" />
      {branch}
      {undo}
    </div>
  );
}
