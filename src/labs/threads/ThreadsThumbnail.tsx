import type { Frame } from '../../engine/record/frame.ts'
import type { ThreadsNodeState } from '../../protocols/threads/state.ts'
import { WithoutLabels } from '../../ui/ThumbnailParts.tsx'
import type { ElementSize } from '../../ui/useSize.ts'
import type { LabThumbnail } from '../lab.ts'
import { layOutThreads } from './drawing/plan.ts'
import { DiningPhilosophers } from './figure/Dinner.tsx'
import { SharedMemoryFigure } from './figure/Machine.tsx'
import { buildThreadsViewModel } from './picture.ts'

/** A small drawing of a frame, without text. */
function ThreadsThumbnail({ frame, width, height }: ElementSize & { frame: Frame<unknown> }) {
  const zoom = height / 320
  const model = buildThreadsViewModel(frame as Frame<ThreadsNodeState>)
  const area = { x: 12, y: 12, width: width / zoom - 24, height: height / zoom - 24 }
  const layout = layOutThreads(model.survey, area)
  return (
    <WithoutLabels>
      <g transform={`scale(${zoom})`}>
        {layout.table ? (
          <DiningPhilosophers picture={model} table={layout.table} />
        ) : (
          <SharedMemoryFigure picture={model} plan={layout} room={area} />
        )}
      </g>
    </WithoutLabels>
  )
}

export const thumbnail: LabThumbnail = {
  lab: 'threads',
  Drawing: ThreadsThumbnail,
}
