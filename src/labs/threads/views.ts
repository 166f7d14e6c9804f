import type { ThreadsConfig } from '../../protocols/threads/config.ts'
import { invariantsOfOtherPrograms } from '../../protocols/threads/properties.ts'
import { SHARED_MEMORY_ADDRESS } from '../../protocols/threads/state.ts'
import type { LabViews } from '../lab.ts'
import { glossary } from './glossary.ts'
import { lessons } from './lessons.ts'
import { OrdersPane, ThreadsChecks, ThreadsCode } from './panes.tsx'
import { hasPathGrid, StatePane } from './StatePane.tsx'
import { threadsSigns } from './signs.tsx'
import { ThreadsParameters } from './ThreadsParameters.tsx'
import { ThreadsStage } from './ThreadsStage.tsx'

export const threadsViews: LabViews = {
  Stage: ThreadsStage,
  Parameters: ThreadsParameters,
  compareView: { layers: { orders: false, trace: false } },
  loadQuestions: () => import('./questions.ts'),
  panes: [
    { id: 'Code', label: 'Code', Content: ThreadsCode, kind: 'code' },
    { id: 'State', label: 'State', Content: StatePane, kind: 'state', appliesTo: hasPathGrid },
    // On a wide screen, the code needs the height, and the figure and the code already show the same information.
    {
      id: 'State',
      label: 'State',
      Content: StatePane,
      kind: 'state',
      onlyNarrow: true,
      appliesTo: (scenario) => !hasPathGrid(scenario),
    },
    {
      id: 'Orders',
      label: 'Interleavings',
      Content: OrdersPane,
      kind: 'state',
      onlyNarrow: true,
      appliesTo: ({ goal }) => goal === undefined,
    },
    { id: 'Checks', label: 'Invariants', Content: ThreadsChecks, kind: 'state', showsInPresenterMode: true },
  ],
  lessons,
  tryIt: { crashLabel: 'Kill thread', hasNoNetwork: true, examples: { disable: 'threads-counter-lock' } },
  glossary,
  legend: threadsSigns,
  lanes: (recording, length) => recording.addressesAt(length).filter((name) => name !== SHARED_MEMORY_ADDRESS),
  laneState: (frame, name) => (frame.status(name) === 'up' ? 'member' : 'down'),
  hiddenProperties: (config) => invariantsOfOtherPrograms((config as ThreadsConfig).program),
}
