import type { OverlayNodeState } from '../../protocols/overlays/peer.ts'
import { fitFigureIntoBox } from '../../scene/graphics/figureSpace.ts'
import type { PixelRect } from '../../scene/graphics/geometry.ts'
import { getMessageRectBetweenSteps } from '../../scene/graphics/messagePlacement.ts'
import type { SceneInput } from '../../scene/sceneInput.ts'
import { layOutCanKeyMarkers } from './layout/canKeys.ts'
import { layOutCanFigure } from './layout/canLayout.ts'
import { layOutKademlia } from './layout/kademliaLayout.ts'
import { layOutOverlayHops, layOutOverlayMessages, listRectsOfNodesAndHops } from './layout/messageLayout.ts'
import { layOutPrefixRoutingRing } from './layout/prefixLayout.ts'
import { buildOverlayViewModel } from './model/overlayViewModel.ts'

export type OverlayScene = ReturnType<typeof buildOverlayScene>

const LAYOUTS = {
  can: layOutCanFigure,
  pastry: layOutPrefixRoutingRing,
  tapestry: layOutPrefixRoutingRing,
  kademlia: layOutKademlia,
}

/** The space above the figure. */
const TOP = 8

/** Lays out CAN's square, the ring of Pastry or Tapestry, or Kademlia's tree, with the route of the current request. */
export function buildOverlayScene(input: SceneInput<OverlayNodeState>) {
  const { frame, toggles, keyStep } = input
  // The panels beside the figure need width, so the figure grows no more than the page's text.
  const space = fitFigureIntoBox(
    { ...input, maxTextScale: Math.min(input.textScale, input.maxTextScale) },
    {
      size: { width: 930, height: 520 },
      maxZoom: 1.3,
      compactSize: { width: 600, height: 340 },
      minSize: { height: 88 },
    },
  )
  const picture = buildOverlayViewModel(frame, input.chosen)
  const bounds: PixelRect = { x: 0, y: TOP, width: space.width, height: space.height - TOP }
  const plan = LAYOUTS[picture.rules.overlay](picture, bounds)
  const hops = toggles.route ? layOutOverlayHops(picture, plan) : []
  // An outcome may show an earlier frame than that of its key step.
  const isKeyStep =
    frame.featuredMessages !== undefined || (keyStep && (input.isOutcome || keyStep.step === frame.cursor))
  const messages = toggles.messages ? layOutOverlayMessages(picture, plan, hops, isKeyStep) : []
  const covered = [...listRectsOfNodesAndHops(plan, hops), ...messages.map((one) => getMessageRectBetweenSteps(one))]
  return {
    space,
    picture,
    plan,
    toggles,
    hops,
    messages,
    /** The request that the panel beside the figure explains. */
    explained: toggles.route ? picture.request : undefined,
    keys: plan.kind === 'can' ? layOutCanKeyMarkers(picture, plan, toggles.keys, covered) : [],
  }
}
