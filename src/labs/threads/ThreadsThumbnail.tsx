import type { ThreadsNodeState } from '../../protocols/threads/state.ts'
import { SvgGroupWithHiddenText } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail, LabThumbnailProps } from '../lab.ts'
import { DiningPhilosophers } from './components/DiningPhilosophers.tsx'
import { SharedMemoryFigure } from './components/SharedMemoryFigure.tsx'
import { layOutThreads } from './layout/threadsLayout.ts'
import { buildThreadsViewModel } from './model/threadsViewModel.ts'

/** A small drawing of a frame, without text. */
function ThreadsThumbnail({ frame, width, height }: LabThumbnailProps<ThreadsNodeState>) {
  const zoom = height / 320
  const model = buildThreadsViewModel(frame)
  const area = { x: 12, y: 12, width: width / zoom - 24, height: height / zoom - 24 }
  const layout = layOutThreads(model.survey, area)
  return (
    <SvgGroupWithHiddenText>
      <g transform={`scale(${zoom})`}>
        {layout.table ? (
          <DiningPhilosophers picture={model} table={layout.table} />
        ) : (
          <SharedMemoryFigure picture={model} plan={layout} room={area} />
        )}
      </g>
    </SvgGroupWithHiddenText>
  )
}

export default { lab: 'threads', Drawing: ThreadsThumbnail } satisfies LabThumbnail<ThreadsNodeState>
