import type { Recording } from '../../engine/record/recording.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import { loadProtocolModule } from '../../protocols/custom/runtime/protocolSandbox.ts'
import type { CustomConfig, CustomNodeState } from '../../protocols/custom/state.ts'
import { fitFigureIntoBox } from '../../scene/graphics/figureSpace.ts'
import { memoizeLast } from '../../scene/memoizeLast.ts'
import type { SceneInput } from '../../scene/sceneInput.ts'
import { layOutCustomProtocolFigure } from './layout/customLayout.ts'
import { layOutCustomProtocolMessages } from './layout/messageLayout.ts'
import { layOutNetworkPartitionBorder } from './layout/partitionLayout.ts'
import { layOutCustomStepMarks } from './layout/stepMarks.ts'
import { collectNodeCardContents } from './model/cardSamples.ts'
import { describeCustomMessage } from './model/messageText.ts'
import { buildNodeCards, type NodeCard } from './model/nodeCards.ts'

export type CustomProtocolScene = ReturnType<typeof buildCustomProtocolScene>

const createRunCache = () => ({
  load: memoizeLast(loadProtocolModule),
  collect: memoizeLast(collectNodeCardContents),
  layOut: memoizeLast(layOutCustomProtocolFigure),
})

/** Sizing the cards runs the user's code for hundreds of steps, so two runs side by side each keep their own result. */
const runCaches = new WeakMap<Recording, ReturnType<typeof createRunCache>>()

/**
 * Lays out the nodes of a user's protocol with their state, and the messages between them.
 *
 * @param violatedInvariants the labels of the violated invariants that the user should see.
 */
export function buildCustomProtocolScene(
  input: SceneInput<CustomNodeState, CustomConfig>,
  violatedInvariants: readonly string[] = [],
) {
  const { frame, recording, config, chosen, selected, keySteps, keyStep } = input
  const space = fitFigureIntoBox(input, {
    size: { width: 830, height: 480 },
    maxZoom: 1.4,
    compactSize: { width: 820, height: 340 },
    largeTextZoom: 2.2,
    margins: { top: 14, bottom: 4 },
    minSize: { height: 150 },
  })
  const { load, collect, layOut } = getOrCompute(runCaches, recording, createRunCache)
  const module = load(config.source)
  const samples = collect(recording, recording.length, module)
  const layout = layOut(samples, space.width, space.height, module.view.sets !== undefined)
  const cards = buildNodeCards(frame, module)
  const cardOf = (name: unknown) => cards.find(({ node }) => node === name)
  // Between key steps, the messages travel. Only a key step draws the messages that caused it.
  const isKeyStep = keySteps !== undefined && (!input.isAnimating || keyStep?.step === frame.cursor)
  const marks = layOutCustomStepMarks(frame, module, cards, layout, isKeyStep)
  const isViolated = violatedInvariants.length > 0
  const groups = frame.networkPartition?.map((group) => group.join(', ')).join(' | ')
  const fault = isViolated ? `✕ Violated: ${violatedInvariants.join(', ')}` : groups && `Partition: ${groups}`
  const hasCards = (layout.selectedCard ?? layout.nodes[0]?.card) !== undefined
  return {
    space,
    layout,
    marks,
    colors: module.view.colors,
    nodes: layout.nodes.map((box) => ({ box, card: cardOf(box.node) as NodeCard, isChosen: box.node === chosen })),
    selectedCard: cardOf(selected) ?? cards[0],
    border: layOutNetworkPartitionBorder(frame.networkPartition, layout),
    isViolated,
    warning: marks.viewError ? `Error in the view: ${marks.viewError}` : fault,
    hasDurableIcons: hasCards && cards.some(({ fields }) => fields.some(({ isDurable }) => isDurable)),
    messages: layOutCustomProtocolMessages(
      frame,
      layout,
      (record) => describeCustomMessage(module, record),
      marks.arrivals,
    ),
  }
}
