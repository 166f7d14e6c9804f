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
    const model = buildRaftViewModel(frame, config)
    const zoom = height / HEIGHT

    // A thumbnail has no text, so the logs also use the 70 px that their row headers would need.
    const layout = layOutRaftStage(config, { entries: model.longestLogLength, term: 1 }, width / zoom + 70, HEIGHT)
    return (
      <g transform={`scale(${zoom})`}>
        <SvgGroupWithHiddenText>
          <g transform="translate(-70 0)">
            <RaftLogs model={model} layout={layout} />
          </g>
          <RaftNodes model={{ ...model, config: { ...config, clients: [] } }} layout={layout} />
        </SvgGroupWithHiddenText>
        <ThumbnailMessages messages={layOutRaftMessages(model, layout, false)} />
      </g>
    )
  },
} satisfies LabThumbnail<RaftNodeState, RaftConfig>
