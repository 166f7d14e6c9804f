import texts from 'virtual:lessons/quorum'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { QuorumConfig } from '../../protocols/quorum/config.ts'
import { usePlayer } from '../../store/player/player.ts'
import { whenRunIsFullyRecorded } from '../../store/player/steppingMode.ts'
import { attachButtonHandlersToLessons } from '../builtInLessons.ts'
import type { LabLessons } from '../lesson.ts'
import { editScenarioAndShowLastStep, LAST_STEP_CURSOR } from '../showOutcome.ts'
import { withQuorumConfig } from './actions/scenarioEdits.ts'
import { buildQuorumSliderLesson } from './sliders/sliderLesson.ts'
import { isWorstCaseQuorumRun } from './sliders/sliderRun.ts'
import type { QuorumRun, QuorumScenario } from './typedRun.ts'

/**
 * Runs a changed scenario, and shows the step that answers the lesson's question.
 *
 * @param operation The index of a read or write. The step in which it returns is shown. By default, the last step is
 * shown.
 */
function rerun(change: (scenario: QuorumScenario) => QuorumScenario, operation?: number): void {
  editScenarioAndShowLastStep('the scenario', change)
  if (operation === undefined) return
  void whenRunIsFullyRecorded(({ recording }) =>
    usePlayer.getState().seek(recording.operationRecords[operation]?.returnedStep ?? LAST_STEP_CURSOR),
  )
}

const setConfig = (change: Partial<QuorumConfig>, operation?: number) => () =>
  rerun((old) => withQuorumConfig(old, change), operation)

const setActions = (change: (actions: readonly ScenarioAction[]) => ScenarioAction[]) => () =>
  rerun((old) => ({ ...old, actions: change(old.actions) }))

export const quorumLessons: LabLessons<QuorumRun> = {
  byScenario: {
    ...attachButtonHandlersToLessons(texts, {
      'quorum-overlap': setConfig({ r: 1 }, 7),
      'quorum-lost-copy': setConfig({ r: 3 }, 1),
      'quorum-lost-copy-overlap': setActions((actions) => [
        ...actions,
        { do: 'wipe', node: 'N2' },
        { do: 'get', client: 'reader', key: 'x', from: ['N1', 'N2', 'N5'] },
      ]),
      'quorum-put-k14': setConfig({ w: 3 }, 0),
      'quorum-n3-alone-nil': setConfig({ r: 2 }, 1),
      'quorum-put-at-3-get-at-3': setConfig({ r: 2 }, 2),
      'quorum-stale-read': setConfig({ r: 5 }, 2),
      'quorum-read-repair': setConfig({ read: 'none' }),
      'quorum-new-then-old': setConfig({ read: 'blockingRepair' }, 2),
      'quorum-write-back': setConfig({ read: 'none' }, 2),
      'quorum-lost-update': () =>
        rerun((old) => ({ ...old, actions: old.actions.filter((action) => action.do !== 'clockSkew') }), 2),
      'quorum-siblings': setConfig({ versions: 'timestamp' }, 2),
      'quorum-sloppy': setConfig({ sloppy: false, hintedHandoff: false }, 0),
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
      'quorum-cap-stock': setConfig({ unreachable: 'answerLocal' }, 2),
      'quorum-cap-views': setConfig({ unreachable: 'refuse' }, 3),
    }),
    'quorum-sliders': buildQuorumSliderLesson({ n: 3, w: 2, r: 2 }),
  },
  forEdited: (opened) => (isWorstCaseQuorumRun(opened) ? buildQuorumSliderLesson(opened.scenario.config) : undefined),
  fallback: {
    suggestion: {
      question: 'For which values of N, W and R can a read be stale?',
      label: 'Open the sliders',
      path: '/quorum/quorum-sliders',
    },
    next: { title: 'Chord', path: '/chord' },
  },
}
