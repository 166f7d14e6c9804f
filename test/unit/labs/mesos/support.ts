import type { World } from '../../../../src/engine/kernel/world.ts'
import type { Recording } from '../../../../src/engine/record/recording.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { getMesosTogglesOfWorld } from '../../../../src/labs/mesos/model/participants.ts'
import { buildMesosScene } from '../../../../src/labs/mesos/scene.ts'
import { narratedMesosProtocol } from '../../../../src/narration/mesos/protocol.ts'
import { findSubjectsOfHeadline } from '../../../../src/narration/story/subjectsOfHeadline.ts'
import type { MesosNodeState } from '../../../../src/protocols/mesos/state.ts'
import { createStillSceneInput, type SceneKeyStep } from '../../../../src/scene/sceneInput.ts'

import { publicScenario, recorded } from '../../../support/scenarios.ts'

export const recordedMesos = (scenario: Scenario) =>
  recorded(narratedMesosProtocol, scenario) as unknown as Recording<unknown>

/** Records the built-in scenario with this name. */
export const publicRun = (name: string) => recordedMesos(publicScenario(name))

const WIDE_STAGE = { width: 1366, height: 552 }

/** Returns a written key step whose subjects come from its headline. */
export const writtenKeyStep = (step: number, claim: string, isQuestion = false): SceneKeyStep => ({
  step,
  subjects: findSubjectsOfHeadline('mesos', claim),
  isDerived: false,
  isConclusion: false,
  isQuestion,
  checkedPaths: [],
})

/** Returns the layout and shapes of a frame on a stage of the given size. */
export function layOutMesosFrame(
  recording: Recording<unknown>,
  cursor: number,
  size = WIDE_STAGE,
  show = {},
  keyStep?: SceneKeyStep,
) {
  const frame = recording.frame(cursor)
  const world = frame as World<MesosNodeState>
  const defaults = Object.fromEntries(getMesosTogglesOfWorld(world).map(({ name, on }) => [name, on]))
  const marks = buildMesosScene({ ...createStillSceneInput(frame, undefined, size, { ...defaults, ...show }), keyStep })
  return { frame, layout: marks.layout, marks }
}

/** Returns the text of each line in a framework's card, such as "H1 running on S1". */
export const taskLinesOf = ({ lines }) => lines.map(({ task, texts }) => [task, texts[0]].filter(Boolean).join(' '))
