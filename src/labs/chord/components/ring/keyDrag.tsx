import { memo, useLayoutEffect } from 'react'
import { create } from 'zustand'
import { areEqualAsJson } from '../../../../engine/record/difference.ts'
import type { ChordScenario } from '../../../../protocols/chord/config.ts'
import { chordSettingsOf } from '../../../../protocols/chord/settings.ts'
import { getOrCompute } from '../../../../protocols/collections.ts'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import type { Point } from '../../../../scene/graphics/geometry.ts'
import { createDiamondSvgPath } from '../../../../scene/graphics/ringGeometry.ts'
import { paintShape } from '../../../../scene/graphics/tones.ts'
import { memoizeLast } from '../../../../scene/memoizeLast.ts'
import { mainView } from '../../../../store/view.ts'
import { useNotation } from '../../../../ui/narration/useNotation.ts'
import type { DragBehavior, DropPreview } from '../../../../ui/stage/drag/dragBehavior.ts'
import { CircleAtPoint } from '../../../dht/CircleAtPoint.tsx'
import {
  findAdjacentId,
  findIdNearPoint,
  KEY_HANDLE_RADIUS,
  type KeyHandleShape,
  layOutDraggedKey,
  layOutPreviewedRoute,
  type PreviewedRoute,
} from '../../layout/gestureShapes.ts'
import { layOutOwnerRange } from '../../layout/lookupRouteShapes.ts'
import type { ChordRingShapes } from '../../layout/ringShapes.ts'
import { createLookupPreviewer, type LookupPreview, narrateLookupPreview } from '../../model/lookupPreview.ts'
import type { VariedLookup } from '../../model/ringGestures.ts'
import type { ChordFrame } from '../../typedRun.ts'
import { RingCaptions, RingRoute } from './RingAnnotations.tsx'
import { KeyRangeArcs } from './RingFigure.tsx'
import { KEY_PAINT } from './ringAnimations.tsx'

export const KEY_GRIP = 'lookup-key'

/** The lookup of the dragged key. The finger table subscribes to it, so that a move does not render the whole figure. */
export const useDraggedLookup = create<LookupPreview | undefined>()(() => undefined)

function KeyMark({ at }: { at: Point }) {
  return (
    <>
      <CircleAtPoint {...paintShape('key', 1.25)} strokeDasharray="3 3" at={at} r={KEY_HANDLE_RADIUS} />
      <path {...KEY_PAINT} d={createDiamondSvgPath(at, 0.6 * KEY_HANDLE_RADIUS)} />
    </>
  )
}

interface KeyHandleProps {
  handle: KeyHandleShape
  headingSize: number
  isDragged: boolean
}

/** The key at rest. It stays mounted during its drag, because a touch ends when its element is removed. */
export function KeyHandle({ handle: { key, at, captions }, headingSize, isDragged }: KeyHandleProps) {
  const { formatKey } = useNotation()
  return (
    <g className="screen-only" opacity={isDragged ? 0 : undefined} data-control>
      <g data-grip={KEY_GRIP}>
        <title>{`Drag key ${formatKey(key)} along the ring to look up another key`}</title>
        <CircleAtPoint fill="transparent" at={at} r={KEY_HANDLE_RADIUS + 4} />
        <KeyMark at={at} />
      </g>
      <RingCaptions captions={captions} headingSize={headingSize} />
    </g>
  )
}

interface DraggedKeyProps {
  shapes: ChordRingShapes
  frame: ChordFrame
  lookup: LookupPreview
  route: PreviewedRoute
}

/** The finger table and the key range change only when the key passes a node. */
function hasSameOwnerAndFirstHop(a: LookupPreview, b: LookupPreview): boolean {
  const summarize = ({ from, key, owner, hops: [hop] }: LookupPreview) => [
    from,
    owner,
    key === owner,
    hop?.next,
    hop?.tested,
  ]
  return areEqualAsJson(summarize(a), summarize(b))
}

const DraggedRoute = memo(function DraggedRoute({ shapes, route }: Pick<DraggedKeyProps, 'shapes' | 'route'>) {
  return (
    <>
      <RingRoute route={route.route} />
      <RingCaptions captions={route.captions} headingSize={shapes.viewport.layout.sizes.text} />
    </>
  )
})

function DraggedKey({ shapes, lookup, route }: Omit<DraggedKeyProps, 'frame'>) {
  // A layout effect updates the finger table before this frame is painted.
  useLayoutEffect(() => {
    useDraggedLookup.setState((shown) => (shown && hasSameOwnerAndFirstHop(shown, lookup) ? shown : lookup), true)
  }, [lookup])
  useLayoutEffect(() => () => useDraggedLookup.setState(undefined, true), [])
  const { at, captions } = layOutDraggedKey(shapes, lookup.key, route)
  return (
    <g data-dragged-key={lookup.key}>
      <DraggedRoute shapes={shapes} route={route} />
      <KeyMark at={at} />
      <RingCaptions captions={captions} headingSize={shapes.viewport.layout.sizes.text} />
    </g>
  )
}

/** The key range that the dragged key is in. It belongs below the nodes, so it is not part of the drag's preview. */
export function DraggedKeyRange({ shapes, frame }: Pick<DraggedKeyProps, 'shapes' | 'frame'>) {
  const lookup = useDraggedLookup()
  return (
    lookup && <KeyRangeArcs arcs={layOutOwnerRange(shapes, frame, lookup)} center={shapes.viewport.layout.centre} />
  )
}

/** Returns the behavior for dragging a lookup's key along the ring. The preview shows the route, and a drop takes it. */
export function createKeyDragBehavior(
  shapes: ChordRingShapes,
  frame: ChordFrame,
  scenario: ChordScenario,
  lookup: VariedLookup,
): DragBehavior<DhtId> {
  const { layout } = shapes.viewport
  const previewLookup = createLookupPreviewer(frame, chordSettingsOf(scenario), lookup.routing)
  const routes = new Map<string, PreviewedRoute>()
  // Most moves of the pointer stay on one identifier, and React skips a preview that is the same element.
  const previewKey = memoizeLast((key: DhtId): DropPreview => {
    const previewed = previewLookup(lookup.from, key)
    const route = getOrCompute(routes, JSON.stringify(previewed.hops), () =>
      layOutPreviewedRoute(shapes, frame, previewed, scenario.config.mode),
    )
    const action: VariedLookup = { ...lookup, key }
    return {
      description: narrateLookupPreview(previewed),
      actions: [action],
      ghost: <DraggedKey shapes={shapes} lookup={previewed} route={route} />,
      // A selected node would keep its own fingers in the figure, in place of the route.
      onDrop: () => mainView.getState().select(undefined),
    }
  })
  return {
    title: 'Move the key along the ring',
    start: lookup.key,
    // A hand rarely follows the circle, so only the direction from the center counts.
    targetAt: ({ to }) => findIdNearPoint(layout, to, Number.POSITIVE_INFINITY) as DhtId,
    adjacentTarget: (key, direction) => findAdjacentId(layout, key, direction),
    preview: (key) => previewKey(key),
  }
}
