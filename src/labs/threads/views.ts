import type { ThreadsConfig } from '../../protocols/threads/config.ts'
import { invariantsOfOtherPrograms } from '../../protocols/threads/properties.ts'
import { SHARED_MEMORY_ADDRESS } from '../../protocols/threads/state.ts'
import type { LabViews } from '../lab.ts'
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
    { id: 'Code', label: 'Code', Content: ThreadsCode, kind: 'code' },
    { id: 'State', label: 'State', Content: ThreadsStatePane, kind: 'state', appliesTo: hasInterleavingPathGrid },
    // On a wide screen, the code needs the height, and the figure and the code already show the same information.
    {
      id: 'State',
      label: 'State',
      Content: ThreadsStatePane,
      kind: 'state',
      onlyNarrow: true,
      appliesTo: (scenario) => !hasInterleavingPathGrid(scenario),
    },
    {
      id: 'Orders',
      label: 'Interleavings',
      Content: InterleavingsPane,
      kind: 'state',
      onlyNarrow: true,
      appliesTo: ({ goal }) => goal === undefined,
    },
    { id: 'Checks', label: 'Invariants', Content: ThreadsInvariantsPane, kind: 'state', showsInPresenterMode: true },
  ],
  lessons: threadsLessons,
  tryIt: { crashLabel: 'Kill thread', hasNoNetwork: true, examples: { disable: 'threads-counter-lock' } },
  glossary: threadsGlossary,
  legend: threadsLegend,
  lanes: (recording, length) => recording.addressesAt(length).filter((name) => name !== SHARED_MEMORY_ADDRESS),
  laneState: (frame, name) => (frame.status(name) === 'up' ? 'member' : 'down'),
  hiddenProperties: (config) => invariantsOfOtherPrograms((config as ThreadsConfig).program),
}
