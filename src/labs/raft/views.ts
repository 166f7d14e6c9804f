import { defaultLaneSource } from '../../scene/plainLanes.ts'
import type { LabViews } from '../lab.ts'
import { glossary } from './glossary.ts'
import { lessons } from './lessons.ts'
import { RaftCode } from './panes/RaftCode.tsx'
import { RaftInvariants } from './panes/RaftInvariants.tsx'
import { StatePane } from './panes/StatePane.tsx'
import { breachWords } from './picture/breach.ts'
import { RaftParameters } from './RaftParameters.tsx'
import { RaftStage } from './RaftStage.tsx'
import { raftSigns } from './signs.tsx'

export const raftViews: LabViews = {
  Stage: RaftStage,
  Parameters: RaftParameters,
  panes: [
    { id: 'Code', label: 'Code', Content: RaftCode, kind: 'code' },
    { id: 'State', label: 'State', Content: StatePane, kind: 'state' },
    { id: 'Checks', label: 'Invariants', Content: RaftInvariants, kind: 'state', showsInPresenterMode: true },
  ],
  lessons,
  describeViolation: breachWords,
  glossary,
  legend: raftSigns,
  ...defaultLaneSource,
}
