import type { ThreadsNodeState } from '../../protocols/threads/state.ts'
import { SvgGroupWithHiddenText } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail, LabThumbnailProps } from '../lab.ts'
import { ThreadsFigure } from './components/ThreadsFigure.tsx'
import { layOutThreads } from './layout/threadsLayout.ts'
import { buildThreadsViewModel } from './model/threadsViewModel.ts'

/** A small drawing of a frame, without text. */
function ThreadsThumbnail({ frame, width, height }: LabThumbnailProps<ThreadsNodeState>) {
  const zoom = height / 320
  const model = buildThreadsViewModel(frame)
  const area = { x: 12, y: 12, width: width / zoom - 24, height: height / zoom - 24 }

  return (
    <SvgGroupWithHiddenText>
      <g transform={`scale(${zoom})`}>
        <ThreadsFigure picture={model} plan={layOutThreads(model.survey, area)} />
      </g>
    </SvgGroupWithHiddenText>
  )
}

export default { lab: 'threads', Drawing: ThreadsThumbnail } satisfies LabThumbnail<ThreadsNodeState>
