import type { ThreadsConfig } from '../../protocols/threads/config.ts'
import { invariantsOfOtherPrograms } from '../../protocols/threads/properties.ts'
import { SHARED_MEMORY_ADDRESS } from '../../protocols/threads/state.ts'
import type { LabViews } from '../lab.ts'
import { codePane, invariantsPane, statePane } from '../sidebarPanes.tsx'
import { ThreadsStage } from './components/ThreadsStage.tsx'
import { threadsGlossary } from './glossary.ts'
import { threadsLegend } from './legend.tsx'
import { threadsLessons } from './lessons.ts'
import { InterleavingsPane, ThreadsCode, ThreadsInvariantsPane } from './panes/ThreadsPanes.tsx'
import { ThreadsParameters } from './panes/ThreadsParameters.tsx'
import { hasInterleavingPathGrid, ThreadsStatePane } from './panes/ThreadsStatePane.tsx'

export const threadsViews: LabViews = {
  Stage: ThreadsStage,
  Parameters: ThreadsParameters,
  compareView: { layers: { orders: false, trace: false } },
  loadQuestions: () => import('./questions.ts'),
  panes: [
    codePane(ThreadsCode),
    statePane('State', ThreadsStatePane, { appliesTo: hasInterleavingPathGrid }),
    // On a wide screen, the code needs the height, and the figure and the code already show the same information.
    statePane('State', ThreadsStatePane, {
      onlyNarrow: true,
      appliesTo: (scenario) => !hasInterleavingPathGrid(scenario),
    }),
    statePane('Orders', InterleavingsPane, {
      label: 'Interleavings',
      onlyNarrow: true,
      appliesTo: ({ goal }) => goal === undefined,
    }),
    invariantsPane(ThreadsInvariantsPane),
  ],
  lessons: threadsLessons,
  tryIt: { crashLabel: 'Kill thread', hasNoNetwork: true, examples: { disable: 'threads-counter-lock' } },
  glossary: threadsGlossary,
  legend: threadsLegend,
  lanes: (recording, length) => recording.addressesAt(length).filter((name) => name !== SHARED_MEMORY_ADDRESS),
  laneState: (frame, name) => (frame.status(name) === 'up' ? 'member' : 'down'),
  hiddenProperties: (config) => invariantsOfOtherPrograms((config as ThreadsConfig).program),
}
