import { defaultLaneSource } from '../../scene/timeline/defaultLanes.ts'
import type { LabViews } from '../lab.ts'
import { RaftParameters } from './components/RaftParameters.tsx'
import { RaftStage } from './components/RaftStage.tsx'
import { raftGlossary } from './glossary.ts'
import { raftLegend } from './legend.tsx'
import { raftLessons } from './lessons.ts'
import { describeRaftViolation } from './model/describeViolation.ts'
import { RaftCode } from './panes/RaftCode.tsx'
import { RaftInvariants } from './panes/RaftInvariants.tsx'
import { RaftStatePane } from './panes/RaftStatePane.tsx'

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
