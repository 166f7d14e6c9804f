import type { RaftAction, RaftConfig } from '../../protocols/raft/config.ts'
import type { RaftNodeState } from '../../protocols/raft/state.ts'
import { defineLabViews } from '../lab.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../sidebarPanes.tsx'
import { RaftParameterControls } from './components/RaftParameterControls.tsx'
import { RaftStage } from './components/RaftStage.tsx'
import { raftGlossary } from './glossary.ts'
import { raftLegend } from './legend.tsx'
import { raftLessons } from './lessons.ts'
import { describeRaftViolation } from './model/describeViolation.ts'
import { RAFT_TOGGLES } from './model/toggles.ts'
import { RaftCodePane } from './panes/RaftCodePane.tsx'
import { RaftInvariantsPane } from './panes/RaftInvariantsPane.tsx'
import { RaftStatePane } from './panes/RaftStatePane.tsx'

export const raftViews = defineLabViews<RaftNodeState, RaftConfig, RaftAction>({
  Stage: RaftStage,
  listToggles: () => RAFT_TOGGLES,
  Parameters: RaftParameterControls,
  panes: [
    createCodePane(RaftCodePane),
    createSidebarPane('State', RaftStatePane),
    createInvariantsPane(RaftInvariantsPane),
  ],
  lessons: raftLessons,
  describeViolation: describeRaftViolation,
  glossary: raftGlossary,
  legend: raftLegend,
})
