import { defaultLaneSource } from '../../scene/plainLanes.ts'
import type { LabViews } from '../lab.ts'
import { raftGlossary } from './glossary.ts'
import { raftLessons } from './lessons.ts'
import { RaftCode } from './panes/RaftCode.tsx'
import { RaftInvariants } from './panes/RaftInvariants.tsx'
import { RaftStatePane } from './panes/StatePane.tsx'
import { describeRaftViolation } from './picture/breach.ts'
import { RaftParameters } from './RaftParameters.tsx'
import { RaftStage } from './RaftStage.tsx'
import { raftLegend } from './signs.tsx'

export const raftViews: LabViews = {
  Stage: RaftStage,
  Parameters: RaftParameters,
  panes: [
    { id: 'Code', label: 'Code', Content: RaftCode, kind: 'code' },
    { id: 'State', label: 'State', Content: RaftStatePane, kind: 'state' },
    { id: 'Checks', label: 'Invariants', Content: RaftInvariants, kind: 'state', showsInPresenterMode: true },
  ],
  lessons: raftLessons,
  describeViolation: describeRaftViolation,
  glossary: raftGlossary,
  legend: raftLegend,
  ...defaultLaneSource,
}
