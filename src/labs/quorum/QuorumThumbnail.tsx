import type { QuorumConfig } from '../../protocols/quorum/config.ts'
import { getDisplayedStepDetails } from '../../scene/frameFocus.ts'
import { SvgGroupWithHiddenText, ThumbnailMessages } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail, LabThumbnailProps } from '../lab.ts'
import { QuorumFigure } from './components/QuorumFigure.tsx'
import { layOutQuorumShapes } from './layout/quorumShapes.ts'
import { layOutQuorumStage } from './layout/stageLayout.ts'
import { displayedOperationsAt } from './model/displayedOperations.ts'
import { quorumParticipantsOf } from './model/participants.ts'

const TOGGLES = { sets: true, ways: false } as const
const ZOOM = 0.42

/** A small drawing of the replicas and the two quorums, without text. */
function QuorumThumbnail({ frame, config, width, height }: LabThumbnailProps<unknown, QuorumConfig>) {
  const shown = displayedOperationsAt(frame)
  // Nodes that do not store the key are omitted.
  const allParticipants = quorumParticipantsOf(frame, config, [], shown.key)
  const participants = { ...allParticipants, others: [], order: allParticipants.replicas }
  const layout = layOutQuorumStage(participants, width, height, ZOOM)
  const focus = getDisplayedStepDetails(frame)
  const shapes = layOutQuorumShapes({ frame, focus, shown, cast: participants, layout }, TOGGLES)
  return (
    <>
      <SvgGroupWithHiddenText>
        <QuorumFigure marks={shapes} zoom={ZOOM} />
      </SvgGroupWithHiddenText>
      <ThumbnailMessages messages={shapes.messages} />
    </>
  )
}

export default { lab: 'quorum', Drawing: QuorumThumbnail } satisfies LabThumbnail<unknown, QuorumConfig>
