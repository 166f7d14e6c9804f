import { useMemo } from 'react'
import type { Frame } from '../../engine/record/frame.ts'
import type { QuorumConfig } from '../../protocols/quorum/config.ts'
import { frameFocus } from '../../scene/focus.ts'
import { ThumbnailMessages, WithoutLabels } from '../../ui/ThumbnailParts.tsx'
import type { Thumbnail } from '../lab.ts'
import { layOut } from './drawing/layout.ts'
import { quorumMarks } from './drawing/marks.ts'
import { QuorumFigure } from './figure/QuorumFigure.tsx'
import { castOf } from './picture/cast.ts'
import { shownOf } from './picture/shown.ts'

const LAYERS = { sets: true, ways: false } as const
const ZOOM = 0.42

/** A small drawing of the replicas and the two quorums, without text. */
function QuorumThumbnail({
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
  const marks = useMemo(() => {
    const shown = shownOf(frame)
    // Nodes that do not store the key are omitted.
    const whole = castOf(frame, config as QuorumConfig, [], shown.key)
    const cast = { ...whole, others: [], order: whole.replicas }
    const layout = layOut(cast, width, height, ZOOM)
    const focus = frameFocus(frame)
    return quorumMarks({ frame, focus, shown, cast, layout, selected: undefined }, LAYERS)
  }, [frame, config, width, height])
  return (
    <>
      <WithoutLabels>
        <QuorumFigure marks={marks} zoom={ZOOM} />
      </WithoutLabels>
      <ThumbnailMessages messages={marks.messages} />
    </>
  )
}

export const thumbnail: Thumbnail = {
  lab: 'quorum',
  Drawing: QuorumThumbnail,
}
