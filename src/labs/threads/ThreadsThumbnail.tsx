import type { Frame } from '../../engine/record/frame.ts'
import type { ThreadsNodeState } from '../../protocols/threads/state.ts'
import { WithoutLabels } from '../../ui/ThumbnailParts.tsx'
import type { ElementSize } from '../../ui/useSize.ts'
import type { Thumbnail } from '../lab.ts'
import { planOf } from './drawing/plan.ts'
import { Dinner } from './figure/Dinner.tsx'
import { Machine } from './figure/Machine.tsx'
import { pictureOf } from './picture.ts'

/** A small drawing of a frame, without text. */
function ThreadsThumbnail({ frame, width, height }: ElementSize & { frame: Frame<unknown> }) {
  const zoom = height / 320
  const picture = pictureOf(frame as Frame<ThreadsNodeState>)
  const room = { x: 12, y: 12, width: width / zoom - 24, height: height / zoom - 24 }
  const plan = planOf(picture.survey, room)
  return (
    <WithoutLabels>
      <g transform={`scale(${zoom})`}>
        {plan.table ? (
          <Dinner picture={picture} table={plan.table} />
        ) : (
          <Machine picture={picture} plan={plan} room={room} />
        )}
      </g>
    </WithoutLabels>
  )
}

export const thumbnail: Thumbnail = {
  lab: 'threads',
  Drawing: ThreadsThumbnail,
}
