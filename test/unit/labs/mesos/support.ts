import type { World } from '../../../../src/engine/kernel/world.ts'
import type { Recording } from '../../../../src/engine/record/recording.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { buildMesosShapes } from '../../../../src/labs/mesos/layout/shapes.ts'
import { layOutMesosStage } from '../../../../src/labs/mesos/layout/stageLayout.ts'
import { getMesosAgentsAndFrameworks, getMesosTogglesOfWorld } from '../../../../src/labs/mesos/model/participants.ts'
import { getMesosStepFocus } from '../../../../src/labs/mesos/model/stepFocus.ts'
import { narratedMesosProtocol } from '../../../../src/narration/mesos/protocol.ts'
import type { MesosNodeState } from '../../../../src/protocols/mesos/state.ts'

import { publicScenario, recorded } from '../../../support/scenarios.ts'

export const recordedMesos = (scenario: Scenario) =>
  recorded(narratedMesosProtocol, scenario) as unknown as Recording<unknown>

/** Records the built-in scenario with this name. */
export const publicRun = (name: string) => recordedMesos(publicScenario(name))

const WIDE_STAGE = { width: 1366, height: 552 }

/** Returns the layout and shapes of a frame on a stage of the given size. */
export function layOutMesosFrame(
  recording: Recording<unknown>,
  cursor: number,
  size = WIDE_STAGE,
  show = {},
  claim?: string,
) {
  const frame = recording.frame(cursor)
  const world = frame as World<MesosNodeState>
  const layout = layOutMesosStage(getMesosAgentsAndFrameworks(world), size, 1)
  const keyStep = claim === undefined ? undefined : { step: cursor, definition: { at: 'end', claim, check: [] } }
  const defaults = Object.fromEntries(getMesosTogglesOfWorld(world).map(({ name, on }) => [name, on]))
  return {
    frame,
    layout,
    marks: buildMesosShapes(frame, getMesosStepFocus(frame, keyStep), layout, undefined, { ...defaults, ...show }),
  }
}

/** Returns the text of each line in a framework's card, such as "H1 running on S1". */
export const taskLinesOf = ({ lines }) => lines.map(({ task, texts }) => [task, texts[0]].filter(Boolean).join(' '))
