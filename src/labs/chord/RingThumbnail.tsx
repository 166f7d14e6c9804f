import { useMemo } from 'react'
import type { Frame } from '../../engine/record/frame.ts'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import { frameFocus } from '../../scene/frameFocus.ts'
import { ThumbnailMessages, WithoutLabels } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { RingFigure } from './components/ring/RingFigure.tsx'
import { layOutChordRing } from './layout/ringShapes.ts'

/** A thumbnail shows only the keys and key ranges. */
const LAYERS = { keys: true, ownership: true, pointers: false, route: false, table: false } as const
const ZOOM = 0.55
/** For a larger ring, the thumbnail shows an evenly spaced sample of the nodes. */
const MAX_NODES = 64

/** A small drawing of the ring without text. */
function RingThumbnail({
  frame,
  config,
  width,
  height,
}: {
  frame: Frame<unknown>
  config: unknown
  width: number
  height: number
}) {
  const { bits } = config as ChordConfig
  const shapes = useMemo(() => {
    const layout = {
      centre: { x: width / 2 + 6, y: height / 2 + 4 },
      radius: Math.min(width, height) / 2 - 26,
      size: 2 ** bits,
      zoom: ZOOM,
    }
    const stride = Math.ceil(frame.addresses.length / MAX_NODES)
    if (stride === 1) return layOutChordRing(frame, frameFocus(frame), layout, undefined, LAYERS)
    const all = layOutChordRing(frame, frameFocus(frame), layout, undefined, {
      ...LAYERS,
      keys: false,
      ownership: false,
    })
    return { ...all, nodes: all.nodes.filter(({ active }, i) => active || i % stride === 0), names: [] }
  }, [frame, bits, width, height])
  return (
    <>
      <WithoutLabels>
        <RingFigure marks={shapes} />
      </WithoutLabels>
      <ThumbnailMessages messages={shapes.messages} />
    </>
  )
}

export default {
  lab: 'chord',
  Drawing: RingThumbnail,
} satisfies LabThumbnail
