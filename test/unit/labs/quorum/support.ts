import type { Frame } from '../../../../src/engine/record/frame.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { layOutQuorumShapes } from '../../../../src/labs/quorum/layout/quorumShapes.ts'
import { layOutQuorumStage } from '../../../../src/labs/quorum/layout/stageLayout.ts'
import { displayedOperationsAt } from '../../../../src/labs/quorum/model/displayedOperations.ts'
import { getInitiallyDisplayedKey, quorumParticipantsOf } from '../../../../src/labs/quorum/model/participants.ts'
import type { QuorumConfig } from '../../../../src/protocols/quorum/config.ts'
import { getDisplayedStepDetails } from '../../../../src/scene/frameFocus.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { recordedQuorum } from '../../protocols/quorum/support.ts'

/** Returns the shapes of a frame at the given stage size, computed as on the page. */
export function layOutQuorumFrame(scenario: Scenario, frame: Frame<unknown>, width = 1008, height = 390) {
  const config = scenario.config as QuorumConfig
  const found = displayedOperationsAt(frame)
  const shown = { ...found, key: found.key ?? getInitiallyDisplayedKey(config, scenario.actions) }
  const cast = quorumParticipantsOf(frame, config, scenario.actions, shown.key)
  const layout = layOutQuorumStage(cast, width, height, 1)
  const { read, scheme } = config
  const labelled = scenario.actions.some((action) => action.do === 'partition')
  const scene = {
    frame,
    focus: getDisplayedStepDetails(frame),
    shown,
    cast,
    layout,
    selected: undefined,
    read,
    scheme,
    labelled,
  }
  return layOutQuorumShapes(scene, { sets: true, ways: true })
}

/** Returns a built-in scenario with its complete recording. */
export function recordQuorumRun(name: string) {
  const scenario = publicScenario(name)
  const recording = recordedQuorum(scenario)
  return { scenario, recording, draw: (cursor: number) => layOutQuorumFrame(scenario, recording.frame(cursor)) }
}

/** Test options for a sweep over scenarios: only `quickName` runs in `npm test`. */
export const slowUnless = (name: string, quickName: string) => ({ tags: name === quickName ? [] : ['slow'] })
