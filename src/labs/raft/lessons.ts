import texts from 'virtual:lessons/raft'
import { performAction } from '../../store/session/performAction.ts'
import { attachButtonHandlersToLessons } from '../builtInLessons.ts'
import type { LabLessons } from '../lesson.ts'
import { disableCodeLinesAndShowLastStep, editScenarioAndShowLastStep } from '../showOutcome.ts'

export const raftLessons: LabLessons = {
  byScenario: attachButtonHandlersToLessons(texts, {
    'raft-election': () => performAction({ do: 'crash', node: 'S5' }),
    'raft-split-vote': () =>
      editScenarioAndShowLastStep('the timeouts', (old) => ({
        ...old,
        actions: old.actions.filter((action) => action.do !== 'timeout'),
      })),
    'raft-request': () =>
      editScenarioAndShowLastStep('the crashed servers', (old) => ({
        ...old,
        actions: [{ do: 'crash', node: 'S4' }, { do: 'crash', node: 'S5' }, ...old.actions],
      })),
    'raft-figure-7': () => disableCodeLinesAndShowLastStep('append.match'),
    'raft-figure-8-kept': () => disableCodeLinesAndShowLastStep('vote.complete'),
    'raft-figure-8-lost': () => disableCodeLinesAndShowLastStep(),
    'raft-retry': () => disableCodeLinesAndShowLastStep('serve.known', 'commit.once'),
    'raft-read-index': () => disableCodeLinesAndShowLastStep('serve.confirm'),
  }),
  fallback: {
    suggestion: {
      question: 'Can a log entry be lost after a majority of the servers has stored it?',
      label: 'Open figure 8',
      answer:
        'Yes, if the entry is from an older term and is not committed yet. Here S5 overwrites entry 2, although three of five servers stored it.',
      path: '/raft/raft-figure-8',
    },
    next: { title: 'Concurrency', path: '/threads' },
  },
}
