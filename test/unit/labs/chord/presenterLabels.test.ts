import { expect, test } from 'vitest'
import { fingerLabelRects } from '../../../../src/labs/chord/layout/fingerArrows.ts'
import { rectsAlongCurve } from '../../../../src/labs/chord/layout/fingerLabelPositions.ts'
import { layOutLookupKeyLabel } from '../../../../src/labs/chord/layout/lookupKeyLabel.ts'
import { layOutChordRing } from '../../../../src/labs/chord/layout/ringShapes.ts'
import { layOutRingWithSidePanel } from '../../../../src/labs/chord/layout/sidePanelLayout.ts'
import { getDisplayedStepDetails } from '../../../../src/scene/frameFocus.ts'
import { distance, isRectClearOfObstacles, rectCenteredAt } from '../../../../src/scene/graphics/geometry.ts'
import { getMessageRectBetweenSteps } from '../../../../src/scene/graphics/messagePlacement.ts'
import { publicScenario, recordedChord } from '../../../support/scenarios.ts'

/** The stage in a window of 1366 x 768, and in presenter mode at 1920 x 1080. */
const STAGES = [
  { width: 966, height: 456, zoom: 1, presenting: false },
  { width: 1871, height: 740, zoom: 2.078, presenting: true },
]
const TOGGLES = { keys: true, ownership: true, pointers: false, route: true, fingers: true }

function layOutStep(name: string, step: number | 'end', selected: number | undefined, stage: (typeof STAGES)[number]) {
  const scenario = publicScenario(name)
  const recording = recordedChord(scenario)
  const frame = recording.frame(step === 'end' ? recording.length : step)
  const { ring } = layOutRingWithSidePanel(stage, 2 ** scenario.config.bits, stage.zoom, stage.presenting)
  return layOutChordRing(frame, getDisplayedStepDetails(frame), ring, selected, TOGGLES)
}

test.each(STAGES)('the label of a short hop leaves its arrowhead visible, at $width px', (stage) => {
  const [message] = layOutStep('chord-lookup-54', 3, 51, stage).messages
  expect(message.to).toBe(56)
  const arrowhead = rectCenteredAt(message.curve.to, 10 * stage.zoom)
  expect(isRectClearOfObstacles(arrowhead, [getMessageRectBetweenSteps(message, stage.zoom)])).toBe(true)
})

test.each(STAGES)('C4: no finger label of node 80 covers another finger, at $width px', (stage) => {
  const { fingers } = layOutStep('chord-fingers-80', 'end', 80, stage)
  expect(fingers.map(({ to }) => to)).toEqual([96, 112, 20])
  for (const finger of fingers) {
    const others = fingers.flatMap((other) => (other === finger ? [] : rectsAlongCurve(other.curve, stage.zoom)))
    expect(isRectClearOfObstacles(fingerLabelRects([finger], stage.zoom)[0], others)).toBe(true)
  }
})

test.each(STAGES)('C1: the key of a lookup has its number beside it, at $width px', (stage) => {
  const shapes = layOutStep('chord-lookup-37', 1, undefined, stage)
  const label = layOutLookupKeyLabel(shapes)
  expect(label.key).toBe(37)
  expect(distance(label.at, shapes.keys.find(({ key }) => key === 37).at)).toBeLessThan(40 * stage.zoom)
})
