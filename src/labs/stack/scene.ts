import type { Recording } from '../../engine/record/recording.ts'
import type { CombinedSystemsConfig } from '../../protocols/stack/config.ts'
import { fitFigureIntoBox, getDefaultMargin, isNarrowBox } from '../../scene/graphics/figureSpace.ts'
import { memoizeLast } from '../../scene/memoizeLast.ts'
import type { SceneInput } from '../../scene/sceneInput.ts'
import { layOutCombinedSystemsMessages } from './layout/messages.ts'
import { layOutCombinedSystems } from './layout/stackLayout.ts'
import { findMaxTasksAndBlocksPerMachine } from './layout/tiles.ts'
import { buildStackViewModelForKeyStep } from './model/stackViewModel.ts'

export type StackScene = ReturnType<typeof buildStackScene>

export const STACK_VIEW_TOGGLES = [{ name: 'upkeep', label: 'Heartbeats', on: false }] as const

const measureRun = memoizeLast(({ steps }: Recording, length: number) =>
  findMaxTasksAndBlocksPerMachine(steps.slice(0, length)),
)

/** Lays out the machines as columns and the layers as rows. */
export function buildStackScene(input: SceneInput<unknown, CombinedSystemsConfig, 'upkeep'>) {
  const { recording, config, box, maxTextScale, toggles, chosen } = input
  const left = isNarrowBox(box) ? 10 : getDefaultMargin(box)
  const space = fitFigureIntoBox(input, {
    size: { width: 1010, height: 570 },
    maxZoom: 1.4,
    compactSize: { width: 570, height: 345 },
    // This enlarges the smallest text from 13 px to 27 px. Larger text would crowd the cells.
    largeTextZoom: 2.08,
    // The band of the active layer reaches into the margin, and grows with the text.
    margins: { left, right: maxTextScale > 1 && !isNarrowBox(box) ? 2 * left : left, top: 2 },
    minSize: { width: 280, height: 132 },
  })
  const picture = buildStackViewModelForKeyStep(input)
  const plan = layOutCombinedSystems(config, space.width, space.height)
  const messages = layOutCombinedSystemsMessages(picture, plan, toggles.upkeep)
  return { space, picture, plan, extent: measureRun(recording, recording.length), chosen, messages }
}
