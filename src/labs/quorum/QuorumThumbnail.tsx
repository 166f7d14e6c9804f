import type { QuorumConfig } from '../../protocols/quorum/config.ts'
import { convertMessagesToScreenPixels } from '../../scene/graphics/messagePlacement.ts'
import { SvgGroupWithHiddenText, ThumbnailMessages } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail, LabThumbnailProps } from '../lab.ts'
import { QuorumFigure } from './components/QuorumFigure.tsx'
import { layOutQuorumShapes } from './layout/quorumShapes.ts'
import { layOutQuorumStage } from './layout/stageLayout.ts'
import { displayedOperationsAt } from './model/displayedOperations.ts'
import { quorumParticipantsOf } from './model/participants.ts'
import { DEFAULT_QUORUM_TOGGLES } from './toggles.ts'

const TOGGLES = { ...DEFAULT_QUORUM_TOGGLES, ways: false }
const ZOOM = 0.4

/** A small drawing of the replicas and the two quorums, without text. */
function QuorumThumbnail({ frame, config, width, height }: LabThumbnailProps<unknown, QuorumConfig>) {
  const shown = displayedOperationsAt(frame)
  const participants = quorumParticipantsOf(frame, config, [], shown.key)
  const layout = layOutQuorumStage(participants, { width: width / ZOOM, height: height / ZOOM })
  const shapes = layOutQuorumShapes({ ...config, frame, shown, participants, layout, toggles: TOGGLES })
  return (
    <>
      <SvgGroupWithHiddenText>
        <QuorumFigure shapes={shapes} zoom={ZOOM} />
      </SvgGroupWithHiddenText>
      <ThumbnailMessages messages={convertMessagesToScreenPixels(shapes.messages, ZOOM)} />
    </>
  )
}

export default { lab: 'quorum', Drawing: QuorumThumbnail } satisfies LabThumbnail<unknown, QuorumConfig>
