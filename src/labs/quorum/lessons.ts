import texts from 'virtual:lessons/quorum'
import type { QuorumAction, QuorumConfig, QuorumScenario } from '../../protocols/quorum/config.ts'
import { withQuorumConfig } from '../../protocols/quorum/scenarioEdits.ts'
import { attachButtonHandlersToLessons } from '../builtInLessons.ts'
import type { LabLessons } from '../lesson.ts'
import { editScenarioAndShowLastStep } from '../showOutcome.ts'
import { playQuorumSliderRun, rerunWorstCaseWithQuorumSizes } from './sliders/sliderRun.ts'
import type { QuorumRun } from './typedRun.ts'

const rerun = (change: (scenario: QuorumScenario) => QuorumScenario) => () =>
  editScenarioAndShowLastStep('the scenario', change)

const setConfig = (change: Partial<QuorumConfig>) => rerun((old) => withQuorumConfig(old, change))

const setActions = (change: (actions: readonly QuorumAction[]) => QuorumAction[]) =>
  rerun((old) => ({ ...old, actions: change(old.actions) }))

export const quorumLessons: LabLessons<QuorumRun> = {
  byScenario: {
    ...attachButtonHandlersToLessons(texts, {
      'quorum-overlap': setConfig({ r: 1 }),
      'quorum-lost-copy': setConfig({ r: 3 }),
      'quorum-lost-copy-overlap': setActions((actions) => [
        ...actions,
        { do: 'wipe', node: 'N2' },
        { do: 'get', client: 'reader', key: 'x', from: ['N1', 'N2', 'N5'] },
      ]),
      'quorum-put-k14': setConfig({ w: 3 }),
      'quorum-n3-alone-nil': setConfig({ r: 2 }),
      'quorum-put-at-3-get-at-3': setConfig({ r: 2 }),
      'quorum-stale-read': setConfig({ r: 5 }),
      'quorum-read-repair': setConfig({ read: 'none' }),
      'quorum-new-then-old': setConfig({ read: 'blockingRepair' }),
      'quorum-write-back': setConfig({ read: 'none' }),
      'quorum-lost-update': setActions((actions) => actions.filter((action) => action.do !== 'clockSkew')),
      // The run ends with the first read, because carol cannot merge a value that she never receives.
      'quorum-siblings': rerun((old) => ({
        ...withQuorumConfig(old, { versions: 'timestamp' }),
        actions: old.actions.slice(0, old.actions.findIndex((action) => action.do === 'get') + 1),
      })),
      'quorum-sloppy': setConfig({ sloppy: false, hintedHandoff: false }),
      'quorum-merkle': setActions((actions) => [
        ...actions,
        { do: 'wipe', node: 'N3' },
        { do: 'antiEntropy', node: 'N1', with: 'N3' },
      ]),
      'quorum-order-lost': setActions((actions) => [...actions, { do: 'put', client: 'bob', key: 'x', value: 'c' }]),
      'quorum-order-kept': setActions((actions) => [{ do: 'clockSkew', node: 'bob', ms: -50, at_ms: 0 }, ...actions]),
      'quorum-leader-kept': setActions((actions) => [
        ...actions,
        { do: 'crash', node: 'N2' },
        { do: 'get', client: 'reader', key: 'x' },
      ]),
      'quorum-cap-stock': setConfig({ unreachable: 'answerLocal' }),
      'quorum-cap-views': setConfig({ unreachable: 'refuse' }),
    }),
    'quorum-sliders': {
      subject: 'Choosing N, W and R',
      source: 'slide 3',
      summary:
        'If W + R > N, every read quorum overlaps every write quorum, so a read finds the latest completed write if replicas keep their data and clocks are correct.',
      suggestion: {
        question: 'Does the read still return v2 with R = 1?',
        label: 'Set R = 1',
        answer: 'No. With W + R = N, the read can use only N3, which missed the write, so it returns v1.',
        measure: 'read',
        run: () => {
          rerunWorstCaseWithQuorumSizes({ r: 1 })
          playQuorumSliderRun()
        },
      },
      next: { title: 'All quorum pairs', path: '/quorum/quorum-overlap' },
    },
  },
  fallback: {
    suggestion: {
      question: 'For which values of N, W and R can a read be stale?',
      label: 'Open the sliders',
      answer: 'A read can be stale if W + R ≤ N, because its quorum can then miss every replica of the write quorum.',
      path: '/quorum/quorum-sliders',
    },
    next: { title: 'Chord', path: '/chord' },
  },
}
