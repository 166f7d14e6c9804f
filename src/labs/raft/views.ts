import { plainLanes } from '../../scene/plainLanes.ts'
import { Checks } from '../../ui/Checks.tsx'
import { CodePane } from '../../ui/CodePane.tsx'
import type { LabViews } from '../lab.ts'
import { glossary } from './glossary.ts'
import { HistoryPane } from './panes/HistoryPane.tsx'
import { RulesPane } from './panes/RulesPane.tsx'
import { StatePane } from './panes/StatePane.tsx'
import { breachWords } from './picture/breach.ts'
import { RaftParameters } from './RaftParameters.tsx'
import { RaftStage } from './RaftStage.tsx'
import { raftSigns } from './signs.tsx'

/** The page of Raft. */
export const raftViews: LabViews = {
  Stage: RaftStage,
  Parameters: RaftParameters,
  panes: [
    { id: 'Code', label: 'Code', Content: CodePane, kind: 'code' },
    { id: 'State', label: 'State', Content: StatePane, kind: 'state', tabbed: true },
    { id: 'History', label: 'History', Content: HistoryPane, kind: 'state', tabbed: true },
    { id: 'Rules', label: 'Rules', Content: RulesPane, kind: 'state', tabbed: true },
    { id: 'Checks', label: 'Invariants', Content: Checks, kind: 'state', projected: true },
  ],
  breachWords,
  glossary,
  signs: raftSigns,
  ...plainLanes,
}
