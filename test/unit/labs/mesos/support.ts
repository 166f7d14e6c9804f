import type { World } from '../../../../src/engine/kernel/world.ts'
import type { Recording } from '../../../../src/engine/record/recording.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { buildMesosShapes } from '../../../../src/labs/mesos/layout/shapes.ts'
import { layOutMesosStage } from '../../../../src/labs/mesos/layout/stageLayout.ts'
import { getMesosAgentsAndFrameworks } from '../../../../src/labs/mesos/model/participants.ts'
import { narratedMesosProtocol } from '../../../../src/narration/mesos/protocol.ts'
import type { MesosNodeState } from '../../../../src/protocols/mesos/state.ts'
import { getDisplayedStepDetails } from '../../../../src/scene/frameFocus.ts'
import type { PixelRect } from '../../../../src/scene/graphics/geometry.ts'
import { publicScenario, recorded } from '../../../support/scenarios.ts'

export const recordedMesos = (scenario: Scenario) =>
  recorded(narratedMesosProtocol, scenario) as unknown as Recording<unknown>

/** Records the built-in scenario with this name. */
export const publicRun = (name: string) => recordedMesos(publicScenario(name))

export const WIDE_STAGE = { width: 1008, height: 564 }

/** Returns the layout and shapes of a frame on a stage of the given size. */
export function layOutMesosFrame(recording: Recording<unknown>, cursor: number, size = WIDE_STAGE, zoom = 1) {
  const frame = recording.frame(cursor)
  const layout = layOutMesosStage(
    getMesosAgentsAndFrameworks(frame as World<MesosNodeState>),
    size,
    zoom,
    size.width < 560 ? 8 : 76,
  )
  return {
    frame,
    layout,
    marks: buildMesosShapes(frame, getDisplayedStepDetails(frame), layout, undefined, { files: true }),
  }
}

export const overlap = (a: PixelRect, b: PixelRect) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
