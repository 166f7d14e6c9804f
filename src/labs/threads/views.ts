import type { ThreadsAction, ThreadsConfig } from '../../protocols/threads/config.ts'
import { inapplicableThreadInvariantNames } from '../../protocols/threads/properties.ts'
import { ThreadsSnapshot } from '../../protocols/threads/snapshot.ts'
import type { ThreadsNodeState } from '../../protocols/threads/state.ts'
import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import { concurrencyGlossaryTerms } from '../../scene/glossary/concurrency.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'
import { defineLabViews } from '../lab.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../sidebarPanes.tsx'
import { ThreadsStage } from './components/ThreadsStage.tsx'
import { threadsLegend } from './legend.tsx'
import { threadsLessons } from './lessons.ts'
import { InterleavingsPane, ThreadsCodePane } from './panes/ThreadsPanes.tsx'
import { ThreadsParameters } from './panes/ThreadsParameters.tsx'
import { ThreadsStatePane } from './panes/ThreadsStatePane.tsx'
import { listThreadsPanelToggles } from './toggles.ts'

const threadsGlossary: Glossary = { ...commonGlossaryTerms, ...concurrencyGlossaryTerms }

export const threadsViews = defineLabViews<ThreadsNodeState, ThreadsConfig, ThreadsAction>({
  Stage: ThreadsStage,
  listToggles: () => listThreadsPanelToggles(false),
  Parameters: ThreadsParameters,
  compareView: { toggles: { orders: false, trace: false } },
  loadQuestions: () => import('./questions.ts'),
  panes: [
    createCodePane(ThreadsCodePane, { opensByDefault: 'besideFigure' }),
    createSidebarPane('State', ThreadsStatePane),
    createSidebarPane('Orders', InterleavingsPane, {
      label: 'Interleavings',
      appliesTo: ({ goal }) => goal === undefined,
    }),
    createInvariantsPane(),
  ],
  lessons: threadsLessons,
  tryIt: { crashLabel: 'Kill thread', hasNoNetwork: true, examples: { disable: 'threads-counter-lock' } },
  glossary: threadsGlossary,
  legend: threadsLegend,
  formatViolation(property, frame) {
    const { deadlockCycle, race } = new ThreadsSnapshot(frame)
    if (property === 'NoRace') return `Data race on ${race?.on}`
    return property === 'NoDeadlock'
      ? `Deadlock: ${deadlockCycle.length > 1 ? 'circular wait' : 'no thread can run'}`
      : undefined
  },
  hiddenProperties: (config) => inapplicableThreadInvariantNames(config.program),
})
