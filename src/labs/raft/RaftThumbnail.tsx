import type { RaftConfig } from '../../protocols/raft/config.ts'
import type { RaftNodeState } from '../../protocols/raft/state.ts'
import { SvgGroupWithHiddenText, ThumbnailMessages } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { RaftLogs } from './components/RaftLogs.tsx'
import { RaftNodes } from './components/RaftNodes.tsx'
import { layOutRaftMessages } from './layout/messageLayout.ts'
import { layOutRaftStage } from './layout/raftLayout.ts'
import { buildRaftViewModel } from './model/raftViewModel.ts'

const HEIGHT = 230

export default {
  lab: 'raft',
  Drawing({ frame, config, width, height }) {
    const picture = buildRaftViewModel(frame, config)
    const zoom = height / HEIGHT
    const entries = Math.max(...picture.servers.map(({ log }) => log.length))
    // A thumbnail has no text, so the logs also use the 70 px that their row headers would need.
    const plan = layOutRaftStage(picture.config, { entries, term: 1 }, width / zoom + 70, HEIGHT)
    return (
      <g transform={`scale(${zoom})`}>
        <SvgGroupWithHiddenText>
          <g transform="translate(-70 0)">
            <RaftLogs picture={picture} plan={plan} />
          </g>
          <RaftNodes picture={{ ...picture, config: { ...picture.config, clients: [] } }} plan={plan} />
        </SvgGroupWithHiddenText>
        <ThumbnailMessages messages={layOutRaftMessages(picture, plan, false)} />
      </g>
    )
  },
} satisfies LabThumbnail<RaftNodeState, RaftConfig>
