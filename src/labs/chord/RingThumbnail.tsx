import type { ChordConfig } from '../../protocols/chord/config.ts'
import type { ChordState } from '../../protocols/chord/messages.ts'
import { getDisplayedStepDetails } from '../../scene/frameFocus.ts'
import { SvgGroupWithHiddenText, ThumbnailMessages } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail, LabThumbnailProps } from '../lab.ts'
import { RingFigure } from './components/ring/RingFigure.tsx'
import { layOutChordRing } from './layout/ringShapes.ts'

/**
 * The display options that are always off in a thumbnail. The other options (keys and key ranges) are on only if the
 * ring is small enough for the thumbnail to draw every node.
 */
const TOGGLES = { pointers: false, route: false } as const
const ZOOM = 0.55
/** For a larger ring, the thumbnail shows an evenly spaced sample of the nodes. */
const MAX_NODES = 64

/** A small drawing of the ring without text. */
function RingThumbnail({ frame, config, width, height }: LabThumbnailProps<ChordState, ChordConfig>) {
  const layout = {
    centre: { x: width / 2 + 6, y: height / 2 + 4 },
    radius: Math.min(width, height) / 2 - 26,
    size: 2 ** config.bits,
    zoom: ZOOM,
  }
  const stride = Math.ceil(frame.addresses.length / MAX_NODES)
  const isComplete = stride === 1
  const all = layOutChordRing(frame, getDisplayedStepDetails(frame), layout, undefined, {
    ...TOGGLES,
    keys: isComplete,
    ownership: isComplete,
  })
  const shapes = isComplete
    ? all
    : { ...all, nodes: all.nodes.filter(({ active }, i) => active || i % stride === 0), names: [] }
  return (
    <>
      <SvgGroupWithHiddenText>
        <RingFigure marks={shapes} />
      </SvgGroupWithHiddenText>
      <ThumbnailMessages messages={shapes.messages} />
    </>
  )
}

export default { lab: 'chord', Drawing: RingThumbnail } satisfies LabThumbnail<ChordState, ChordConfig>
